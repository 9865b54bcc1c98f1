// The menu of a dossier's slips.
import { Button, Menu } from '@mantine/core'
import { useState } from 'react'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { receipt, usePrintSlip } from '../slips/SlipsCard'
import { Icon } from '../../base/ui/icons'
import { useRecordWord } from '../templates/WordDialog'
import { ControlSlip } from './ControlSlip'
import { awaitsPapers, isUnsigned, type DossierProps } from './dossier'
import { templatesFirstTexts } from '../templates/texts.first'
import { dossierTexts } from './texts'

/** New slips say what the dossier says now. Those that were printed come out again just as the citizen has them. */
export function PrintMenu({ readOnly, ...dossier }: DossierProps & { readOnly: boolean }) {
  const { t, label } = useWords(dossierTexts, templatesFirstTexts)
  const { record } = dossier
  const print = usePrintSlip(record)
  const word = useRecordWord(dossier.collection, record)
  const [controlSlips, setControlSlips] = useState(0)
  const printed = readOnly ? [] : (record.printed ?? [])
  return (
    <>
      <Menu position="bottom-end">
        <Menu.Target>
          <Button variant="default" rightSection={<Icon name="down" size={12} />}>
            {t('dossier.print')}
          </Button>
        </Menu.Target>
        <Menu.Dropdown maw={360}>
          {!readOnly && !isUnsigned(record) && (
            <Menu.Item data-print={receipt} onClick={() => print.mutate({ form: receipt, anew: true })}>
              {t('dossier.printReceipt')}
            </Menu.Item>
          )}
          {!readOnly && awaitsPapers(record) && (
            <Menu.Item onClick={() => print.mutate({ form: 'missing', anew: true })}>
              {t('dossier.printMissing')}
            </Menu.Item>
          )}
          <Menu.Item onClick={() => setControlSlips(controlSlips + 1)}>{t('dossier.control.title')}</Menu.Item>
          {word.open !== null && <Menu.Item onClick={word.open}>{t('word.export')}</Menu.Item>}
          {printed.length > 0 && <Menu.Label c="var(--ink-soft)">{t('dossier.printAgain')}</Menu.Label>}
          {printed.map(({ form, title, at_ms }) => (
            <Menu.Item key={`${form} ${at_ms}`} onClick={() => print.mutate({ form, printed_ms: at_ms })}>
              {label(title)} · {showMoment(at_ms)}
            </Menu.Item>
          ))}
        </Menu.Dropdown>
      </Menu>
      {word.dialog}
      {controlSlips > 0 && <ControlSlip key={controlSlips} {...dossier} onPrinted={() => setControlSlips(0)} />}
    </>
  )
}
