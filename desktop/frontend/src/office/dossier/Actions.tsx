// The buttons in a dossier's heading: its slips, editing, one button for the next step, and a menu with the rest.
import { Button, Menu } from '@mantine/core'
import { useEffect, useState } from 'react'
import type { Move, Rec } from '../../base/api/types'
import { navigate, paths } from '../../base/ui/router'
import { useShortcuts } from '../../base/ui/shortcuts'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { useDeletion } from '../../feature/record/Deletion'
import { singleClick } from '../../feature/record/NextSteps'
import { receipt, usePrintSlip } from '../slips/SlipsCard'
import { useTakeBack } from '../../feature/record/TakeBack'
import { focusHeading, whenUncovered } from '../../base/ui/focus'
import { Icon } from '../../base/ui/icons'
import { MoreMenu } from '../../base/ui/MoreMenu'
import { useRecordWord } from '../templates/WordDialog'
import { ControlSlip } from './ControlSlip'
import { awaitsPapers, isUnsigned, movesOf, type DossierProps } from './dossier'
import { recordTexts } from '../../feature/record/texts'
import { templatesFirstTexts } from '../templates/texts.first'
import { dossierTexts } from './texts'

/** The steps that few dossiers take. They stand last in the menu. */
const rareMoves = ['assign-by-field', 'extend', 'request-extension', 'refuse', 'withdraw', 'stop']

const down = <Icon name="down" size={12} />

export function Actions({ record, take }: { record: Rec; take: (move: Move) => void }) {
  const { t, label } = useWords(recordTexts)
  const deletion = useDeletion(record)
  const takeBack = useTakeBack(record)
  const edit = () => navigate(paths.edit(record.collection, record.id))
  useShortcuts({ e: edit })
  const next = movesOf(record).find((move) => move.next === true)
  const ended = next === undefined
  // After the last step its button is gone, and the focus with it.
  useEffect(
    () => (ended ? whenUncovered(() => document.activeElement === document.body && focusHeading()) : undefined),
    [ended],
  )
  const others = movesOf(record).filter((move) => move !== next)
  const step = (move: Move) => ({ label: label(move.label), run: () => take(move), move: move.id })
  const more = [
    ...(takeBack.title === null ? [] : [{ label: takeBack.title, run: takeBack.ask }]),
    ...others.filter(({ id }) => !rareMoves.includes(id)).map(step),
    ...others.filter(({ id }) => rareMoves.includes(id)).map(step),
    ...(deletion.allowed ? [{ label: t('deleted.delete'), run: deletion.ask }] : []),
  ]
  return (
    <>
      <Button variant="default" onClick={edit} aria-keyshortcuts="e">
        {t('record.edit')}
      </Button>
      <MoreMenu actions={more} />
      {next !== undefined && (
        <Button data-move={next.id} onClick={singleClick(() => take(next))}>
          {label(next.label)}
        </Button>
      )}
      {takeBack.dialog}
      {deletion.dialog}
    </>
  )
}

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
          <Button variant="default" rightSection={down}>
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
