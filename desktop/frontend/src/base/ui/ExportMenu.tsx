// The one menu by which a list goes to the printer or into a file.
import { Button, Menu } from '@mantine/core'
import { useState, type ReactNode } from 'react'
import { useWithheld } from '../api/queries'
import type { Format, Made, Watch, Written } from '../api/sheets'
import { useNotice } from './notices'
import { showCount } from '../format/number'
import { useWords } from '../i18n'
import { fileName } from '../format/fileName'
import { Meter } from './Meter'
import { useWork } from './useWork'
import { Dialog } from './Dialog'
import { Icon } from './icons'
import { ProblemNote } from './ProblemNote'
import { saveFile } from './saveFile'

/** One thing that can be exported. `cut` reports that the file lacks the end of a list that was too long. */
export type Offer = {
  name: string
  make: (format: Format, watch: Watch, restricted: boolean) => Promise<Made<Written> & { cut?: boolean }>
}

type Props = {
  title: string
  offers: Offer[]
  /** Says which rows go out, where they aren't all. */
  scope?: string | undefined
  /** The list may have restricted records, so the officer can ask for them. That holds for one print or file. */
  hasRestricted?: boolean | undefined
  onPrint?: ((restricted: boolean) => void) | undefined
  /** Makes its button a plain one, for a line of tabs. */
  quiet?: boolean
  /** Further items of the menu. */
  children?: ReactNode
}

type Request = { offer: Offer; format: Format; restricted: boolean }

const formats: Format[] = ['xlsx', 'csv']

export function ExportMenu({ title, offers, scope, hasRestricted = false, onPrint, quiet, children }: Props) {
  const { t, language } = useWords()
  const notice = useNotice()
  const mayExport = !useWithheld(null, 'export')
  const [asked, setAsked] = useState(false)
  const work = useWork(async ({ offer, format, restricted }: Request, watch) => {
    const { result, file, cut = false } = await offer.make(format, watch, restricted)
    saveFile(file, fileName(title, format))
    const outcome =
      result.damaged > 0
        ? t('sheets.damaged', { n: result.damaged })
        : t(cut ? 'sheets.cut' : 'sheets.exported', { n: showCount(result.rows, language) })
    notice(result.secret ? `${outcome} ${t('sheets.withoutRestricted', { n: result.secret })}` : outcome)
  })
  if (!mayExport && onPrint === undefined && !children) return null
  const name = onPrint === undefined ? 'sheets.export' : 'table.printOrExport'
  return (
    <>
      {work.isPending && work.progress.done < work.progress.total && (
        <Meter progress={work.progress} stop={work.stop} />
      )}
      <Menu position="bottom-end" onOpen={() => setAsked(false)}>
        <Menu.Target>
          <Button variant={quiet === true ? 'subtle' : 'default'} rightSection={<Icon name="down" size={12} />}>
            {t(mayExport || children ? name : 'table.print')}
          </Button>
        </Menu.Target>
        <Menu.Dropdown>
          {scope !== undefined && (
            <Menu.Label c="var(--ink)" maw={260}>
              {scope}
            </Menu.Label>
          )}
          {hasRestricted && (
            <>
              <Menu.CheckboxItem checked={asked} onChange={setAsked}>
                {t('sheets.withRestricted')}
              </Menu.CheckboxItem>
              <Menu.Divider />
            </>
          )}
          {onPrint !== undefined && <Menu.Item onClick={() => onPrint(asked)}>{t('table.print')}</Menu.Item>}
          {(mayExport ? offers : []).map((offer) => (
            <div key={offer.name} role="group" aria-label={offer.name}>
              <Menu.Label c="var(--ink-soft)">{offer.name}</Menu.Label>
              {formats.map((format) => (
                <Menu.Item
                  key={format}
                  disabled={work.isPending}
                  onClick={() => work.mutate({ offer, format, restricted: asked })}
                >
                  {t(`sheets.${format}`)}
                </Menu.Item>
              ))}
            </div>
          ))}
          {children}
        </Menu.Dropdown>
      </Menu>
      {work.isError && (
        <Dialog title={title} onClose={work.reset}>
          <ProblemNote error={work.error} title={t('sheets.notExported')}>
            <Button mt="sm" data-autofocus onClick={() => work.mutate(work.variables)}>
              {t('app.retry')}
            </Button>
          </ProblemNote>
        </Dialog>
      )}
    </>
  )
}
