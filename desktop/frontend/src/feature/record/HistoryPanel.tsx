// What was ever saved of a record, Save by Save: whose it was, when, on which device, and what each value replaced.
import { Button } from '@mantine/core'
import { useEffect, useRef, useState } from 'react'
import { useHistory } from '../../base/api/queries'
import type { CollectionProps, Past, Rec, Saved, Wrote } from '../../base/api/types'
import { useShortcuts } from '../../base/ui/shortcuts'
import { showCount } from '../../base/format/number'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { procedureText } from '../../base/i18n/procedures'
import { states } from '../../office/dossiers/submit/state'
import { Pager } from '../list/Pager'
import { findField } from '../../base/schema/fields'
import { Icon } from '../../base/ui/icons'
import { Note } from '../../base/ui/Note'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { TickMark } from '../../base/ui/Tick'
import { correctionSentence } from './corrections'
import css from './history.module.css'
import { readsFiles, saidText, stepSentence } from './said'
import { UncertainTime } from './UncertainTime'
import { fieldsTexts } from '../fields/texts'
import { dossierTexts } from '../../office/dossiers/dossier/texts'
import { outgoingTexts } from '../../office/documents/outgoing/texts'
import { submitFirstTexts } from '../../office/dossiers/submit/texts.first'
import { recordTexts } from './texts'

/** As many as the node gives of one page. */
const pageSize = 20
/** A first save writes every field of a form: so many are shown, the others by a button. */
const fieldsShown = 6

export function HistoryPanel({ schema, collection, record }: CollectionProps & { record: Rec }) {
  const { t } = useWords(recordTexts)
  const [open, setOpen] = useState(false)
  const toggle = () => setOpen(!open)
  const button = useRef<HTMLButtonElement>(null)
  useShortcuts({
    h: () => {
      toggle()
      button.current?.focus()
    },
  })
  return (
    <section aria-label={t('history.title')} data-history={open}>
      <button
        ref={button}
        type="button"
        className={css.toggle}
        aria-expanded={open}
        aria-keyshortcuts="h"
        onClick={toggle}
      >
        <Icon name={open ? 'down' : 'right'} /> {t('history.title')} <kbd>h</kbd>
      </button>
      {open && <Saves schema={schema} collection={collection} record={record} />}
    </section>
  )
}

function Saves({ schema, collection, record }: CollectionProps & { record: Rec }) {
  const { t, language } = useWords(recordTexts)
  const [cursors, setCursors] = useState<string[]>([])
  const history = useHistory(record.collection, record.id, cursors.at(-1))
  const panel = useRef<HTMLDivElement>(null)
  const read = history.data !== undefined
  useEffect(() => {
    panel.current?.scrollIntoView({ block: 'start' }) // some browsers give a promise back, which is no clean-up
  }, [cursors, read])
  if (history.isError) return <ProblemNote error={history.error} />
  if (history.data === undefined) return <Reading />
  const { saves, total, next, older, damaged } = history.data
  const turn = (to: string[] | null) => {
    if (to !== null) setCursors(to)
  }
  return (
    <div ref={panel} className={css.panel}>
      <p className={css.total}>{t('history.total', { total: showCount(total, language) })}</p>
      <ol className={css.saves}>
        {saves.map((save) => (
          <SaveItem key={save.id} schema={schema} collection={collection} save={save} />
        ))}
      </ol>
      {damaged > 0 && <Note tone="bad">{t('history.damaged', { count: damaged })}</Note>}
      {older && next === null && <Note tone="plain">{t('history.older')}</Note>}
      {(next !== null || cursors.length > 0) && (
        <Pager
          from={cursors.length * pageSize}
          count={saves.length}
          total={total}
          back={cursors.length === 0 ? null : cursors.slice(0, -1)}
          forth={next === null ? null : [...cursors, next]}
          turn={turn}
        />
      )}
    </div>
  )
}

function SaveItem({ schema, collection, save }: CollectionProps & { save: Saved }) {
  const { t, language } = useWords(fieldsTexts, recordTexts, dossierTexts, outgoingTexts)
  const [whole, setWhole] = useState(false)
  // What the program notes for itself, such as the time of the first save, is in no form. A field that this machine
  // doesn't know comes as "unread", and is shown.
  const told = save.wrote.filter(({ what, field }) => what !== 'written' || findField(collection, field ?? ''))
  const correction = correctionSentence({ schema, collection, t, language }, save)
  const many = told.length > fieldsShown
  const shown = whole || !many ? told : told.slice(0, fieldsShown)
  return (
    <li className={css.save} data-save={save.id}>
      <div className={css.head}>
        <strong>{showMoment(save.corrected_ms ?? save.at_ms)}</strong>
        <UncertainTime uncertain={save.uncertain} />
        <span>{save.officer === '' ? t('history.nobody') : save.officer}</span>
        <span className={css.device} title={save.device}>
          {save.device_name === '' ? save.device.slice(0, 8) : save.device_name}
        </span>
        <TickMark tick={save.tick} />
      </div>
      {save.redates === true && <p>{t('redating.inHistory')}</p>}
      {save.step !== undefined && <p data-taken={save.step.move}>{stepSentence(save.step, t, language)}</p>}
      {correction !== null && <p>{correction}</p>}
      {save.repeated === true && <p>{t('history.repeated')}</p>}
      {save.overruled === true && <p>{t('history.overruled')}</p>}
      {readsFiles(save.wrote) && <p>{t('reading.inHistory')}</p>}
      <TimeRemark save={save} />
      <ul className={css.wrote}>
        {shown.map((wrote, i) => (
          <WroteItem key={i} schema={schema} collection={collection} wrote={wrote} />
        ))}
      </ul>
      {many && (
        <Button variant="subtle" size="compact-sm" aria-expanded={whole} onClick={() => setWhole(!whole)}>
          {whole ? t('history.fewer') : t('history.more', { count: told.length - fieldsShown })}
        </Button>
      )}
    </li>
  )
}

/** The claimed time is the device's own; what the province makes of it stands beside it where that is known. */
function TimeRemark({ save }: { save: Saved }) {
  const { t } = useWords(recordTexts)
  if (save.corrected_ms !== undefined)
    return <p className={css.remark}>({t('redating.corrected', { at: showMoment(save.at_ms) })})</p>
  const isVouchedFor = save.witnessed && (save.uncertain !== true || save.effective_ms !== save.at_ms)
  const remarks = [
    isVouchedFor && save.effective_ms > 0 ? t('history.effective', { at: showMoment(save.effective_ms) }) : null,
    save.effective_ms === 0 ? t('history.notBelieved') : null,
    save.suspect ? t('history.suspect') : null,
  ].filter((remark) => remark !== null)
  return remarks.length === 0 ? null : <p className={css.remark}>{remarks.join(' ')}</p>
}

function WroteItem({ schema, collection, wrote }: CollectionProps & { wrote: Wrote }) {
  const { t, label, language } = useWords(fieldsTexts, recordTexts, outgoingTexts, submitFirstTexts)
  const field = wrote.field === undefined ? undefined : findField(collection, wrote.field)
  if (wrote.what === 'created' || wrote.what === 'restored' || wrote.what === 'deleted')
    return (
      <li data-what={wrote.what}>
        <b>{t(`history.${wrote.what}`)}</b> <Marks wrote={wrote} />
      </li>
    )
  if (wrote.what === 'attached' || wrote.what === 'detached')
    return (
      <li data-what={wrote.what}>
        <b>{t(`history.${wrote.what}`)}</b> {String(wrote.value ?? '')}
      </li>
    )
  if (wrote.what === 'submitted')
    return (
      <li data-what="submitted">
        <b>{t('submit.title')}</b> {states.map((state) => state === wrote.value && t(`submit.state.${state}`))}
      </li>
    )
  const text = saidText(schema, collection, wrote, language, t)
  if (wrote.what === 'printed')
    return (
      <li data-what="printed">
        <b>{t('history.printed')}</b> {typeof wrote.value === 'string' && procedureText(wrote.value)}
      </li>
    )
  return (
    <li data-wrote={wrote.field}>
      <span className={css.field}>{field === undefined ? t('history.otherField') : label(field.label)}</span>
      <span className={css.value}>
        {wrote.what === 'removed' ? (
          <del>{text}</del>
        ) : wrote.what === 'added' ? (
          `+ ${text ?? ''}`
        ) : (
          (text ?? t('conflict.emptyValue'))
        )}{' '}
        <Marks wrote={wrote} waits={field?.review === true} />
      </span>
      <span className={css.before}>
        {wrote.replaced.map((past, i) => (
          <Before
            key={i}
            past={past}
            text={saidText(schema, collection, past, language, t) ?? t('conflict.emptyValue')}
          />
        ))}
        {wrote.lost > 0 && <span>{t('history.lost', { count: wrote.lost })}</span>}
      </span>
    </li>
  )
}

function Before({ past, text }: { past: Past; text: string }) {
  const { t } = useWords(recordTexts)
  return (
    <span data-replaced title={`${past.officer}, ${past.device_name}, ${showMoment(past.at_ms)}`}>
      {t('history.instead')} <del>{text}</del> <small>({past.officer})</small>
    </span>
  )
}

/** `waits`: a person has to choose between the values of the field; of others a rule has chosen. */
function Marks({ wrote, waits = false }: { wrote: Wrote; waits?: boolean }) {
  const { t } = useWords(recordTexts)
  return (
    <>
      {wrote.conflict && (
        <span className={css.mark}>
          <Icon name="conflict" /> {t(waits ? 'history.beside' : 'history.besideChosen')}
        </span>
      )}
      {wrote.hidden !== undefined && (
        <span className={css.mark}>
          <Icon name="locked" /> {t(`history.hidden.${wrote.hidden}`)}
        </span>
      )}
    </>
  )
}
