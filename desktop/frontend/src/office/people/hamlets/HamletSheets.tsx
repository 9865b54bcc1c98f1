// Prints a list of people with one sheet for each hamlet. The sheets leave the office, so they have no place for an
// identity number, and they are always in Vietnamese.
import { Button, Menu, type ButtonProps } from '@mantine/core'
import { useState } from 'react'
import type { Schema } from '../../../base/api/types'
import { showDay } from '../../../base/format/time'
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { useNow } from '../../../base/api/useNow'
import { OnPaper, Sheet, usePrintOnce } from '../../../base/ui/Paper'
import { byHamlet } from './byHamlet'
import css from './hamlets.module.css'
import { hamletsFirstTexts } from './texts.first'

export type SheetRow = {
  /** The hamlet's code, or empty. */
  hamlet: string
  name: string
  /** The year of birth, which tells namesakes apart. */
  born: string
  /** The name of her household's head, which tells apart those of one year. */
  head?: string | undefined
  /** What to ask or to tell her, in Vietnamese. */
  note: string
}

/** What the empty last column is for: the answers that the hamlet's head collects, or signatures. */
export type Purpose = 'answer' | 'signature'

type Props = {
  schema: Schema
  /** In Vietnamese. */
  title: string
  /** A sentence below the title, such as the date of the list. In Vietnamese. */
  remark?: string
  rows: readonly SheetRow[]
}

/** A button that offers both kinds of sheet. */
export function HamletSheets({ button, ...sheets }: Props & { button?: ButtonProps }) {
  const { t } = useWords(hamletsFirstTexts)
  const [purpose, setPurpose] = useState<Purpose | null>(null)
  const count = byHamlet(sheets.schema, sheets.rows).length
  return (
    <>
      <Menu>
        <Menu.Target>
          <Button variant="default" disabled={count === 0} {...button}>
            {count === 0 ? t('hamlets.printNone') : t('hamlets.print', { count })}
          </Button>
        </Menu.Target>
        <Menu.Dropdown>
          <PurposeItems choose={setPurpose} />
        </Menu.Dropdown>
      </Menu>
      {purpose !== null && <PrintedSheets {...sheets} purpose={purpose} onPrinted={() => setPurpose(null)} />}
    </>
  )
}

export function PurposeItems({ choose }: { choose: (purpose: Purpose) => void }) {
  const { t } = useWords(hamletsFirstTexts)
  return (['answer', 'signature'] as const).map((purpose) => (
    <Menu.Item key={purpose} onClick={() => choose(purpose)}>
      {t(`hamlets.for.${purpose}`)}
    </Menu.Item>
  ))
}

const lastColumns: Record<Purpose, string> = { answer: 'Trưởng thôn ghi', signature: 'Ký tên hoặc điểm chỉ' }

/** Prints as soon as it is drawn. */
export function PrintedSheets(props: Props & { purpose: Purpose; onPrinted: () => void }) {
  const { schema, title, remark, rows, purpose, onPrinted } = props
  const now = useNow()
  usePrintOnce(onPrinted)
  return (
    <OnPaper upright>
      {byHamlet(schema, rows).map((hamlet) => {
        const name = hamlet.name || 'Chưa rõ thôn'
        const facts = [name, `${hamlet.rows.length} dòng`, now !== null && `in ngày ${showDay(now)}`]
        return (
          <section key={hamlet.code} className={css.sheet} data-hamlet={hamlet.code}>
            <Sheet title={title} below={dotted(...facts)}>
              {remark !== undefined && <p className={css.remark}>{remark}</p>}
              <table>
                <thead>
                  <tr>
                    <th>STT</th>
                    {/* The heading is repeated on every page, so a second page still names its hamlet. */}
                    <th>Họ và tên ({name})</th>
                    <th>Năm sinh</th>
                    <th>Nội dung</th>
                    <th className={css.blank}>{lastColumns[purpose]}</th>
                  </tr>
                </thead>
                <tbody>
                  {hamlet.rows.map((row, index) => (
                    <tr key={index}>
                      <td>{index + 1}</td>
                      <td>
                        {row.name}
                        {row.head !== undefined && <div>(hộ {row.head})</div>}
                      </td>
                      <td>{row.born}</td>
                      <td>{row.note}</td>
                      <td />
                    </tr>
                  ))}
                </tbody>
              </table>
              <p className={css.remark}>Tờ này có thông tin cá nhân. Xin đừng dán nơi công cộng hay đọc trên loa.</p>
            </Sheet>
          </section>
        )
      })}
    </OnPaper>
  )
}
