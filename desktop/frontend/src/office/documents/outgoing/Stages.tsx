// How far an outgoing document has got, and what that means for its number.
import type { ReactNode } from 'react'
import type { Rec } from '../../../base/api/types'
import { showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { textIn } from '../../../base/schema/fields'
import { StageBar } from '../../../feature/record/StageBar'
import css from './outgoing.module.css'
import { outgoingTexts } from './texts'

const names = ['draft', 'sign', 'issue'] as const
const stageOf: Record<string, number> = { '': 0, draft: 0, submitted: 1 }

/** `children` are the buttons that take no step. `record` is null for a document that isn't saved yet. */
export function Stages({ record, children }: { record: Rec | null; children: ReactNode }) {
  const { t } = useWords(outgoingTexts)
  const value = (name: string) => textIn(record?.values, name)
  const current = stageOf[value('TrangThai')] ?? 2
  const signed = current === 2 ? record?.steps?.findLast(({ move }) => move === 'sign') : undefined
  const issued = { number: value('SoDi'), day: showDate(value('NgayBanHanh')) }
  const stages = names.map((name) => ({
    name: name === 'sign' && signed ? t('outgoing.signedBy', { who: signed.officer }) : t(`outgoing.stage.${name}`),
  }))
  return (
    <StageBar record={record} stages={stages} current={current}>
      <div className={css.state}>
        <p className={css.says}>
          <strong>{issued.number === '' ? t('outgoing.noNumber') : t('outgoing.issued', issued)}</strong>
          {value('TrangThai') === 'withdrawn' && <em>{t('outgoing.withdrawn', { why: value('LyDo') })}</em>}
        </p>
        <div className={css.buttons}>{children}</div>
      </div>
    </StageBar>
  )
}
