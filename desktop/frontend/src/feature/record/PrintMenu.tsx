// Everything that can be printed of a record.
import { Button, Menu } from '@mantine/core'
import type { Collection, Rec } from '../../base/api/types'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Icon } from '../../base/ui/icons'
import { MoreMenu, type Action } from '../../base/ui/MoreMenu'
import { dossierTexts } from '../../office/dossiers/dossier/texts'
import { usePrintSlip } from '../../office/dossiers/slips/usePrintSlip'
import { templatesFirstTexts } from '../../office/documents/templates/texts.first'
import { useRecordWord } from '../../office/documents/templates/WordDialog'

type Props = { collection: Collection; record: Rec; readOnly: boolean; papers?: Action[] }

/** `papers` say what the record says now. Slips that were printed come out again just as the citizen has them. */
export function PrintMenu({ collection, record, readOnly, papers = [] }: Props) {
  const { t, label } = useWords(dossierTexts, templatesFirstTexts)
  const print = usePrintSlip(record)
  const word = useRecordWord(collection, record)
  const actions = word.open === null ? papers : [...papers, { label: t('word.export'), run: word.open }]
  const printed = readOnly ? [] : (record.printed ?? [])
  return (
    <>
      {actions.length <= 1 && printed.length === 0 ? (
        <MoreMenu actions={actions} />
      ) : (
        <Menu position="bottom-end">
          <Menu.Target>
            <Button variant="default" rightSection={<Icon name="down" size={12} />}>
              {t('dossier.print')}
            </Button>
          </Menu.Target>
          <Menu.Dropdown maw={360}>
            {actions.map((action) => (
              <Menu.Item key={action.label} onClick={action.run}>
                {action.label}
              </Menu.Item>
            ))}
            {printed.length > 0 && <Menu.Label c="var(--ink-soft)">{t('dossier.printAgain')}</Menu.Label>}
            {printed.map(({ form, title, at_ms }) => (
              <Menu.Item key={`${form} ${at_ms}`} onClick={() => print.mutate({ form, printed_ms: at_ms })}>
                {label(title)} · {showMoment(at_ms)}
              </Menu.Item>
            ))}
          </Menu.Dropdown>
        </Menu>
      )}
      {word.dialog}
    </>
  )
}
