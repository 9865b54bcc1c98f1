// The procedure of a dossier, chosen as at the reception. Correcting it brings the right one's term and papers.
import { useQuery } from '@tanstack/react-query'
import { useEffect, useEffectEvent, useState } from 'react'
import { useApi } from '../../base/api/queries'
import type { Collection, Procedure, Rec, Values } from '../../base/api/types'
import { inputId } from '../fields/FieldInput'
import { parseDateTime } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { ProcedureFinder } from '../../office/dossiers/reception/ProcedureFinder'
import { emptyDraft, fields, missingPapers, papersToKeep, unlisted } from '../../office/dossiers/reception/state'
import { openDraft, typeIn, type Draft } from '../../base/schema/draft'
import { splitLines } from '../../base/schema/fields'
import { Note } from '../../base/ui/Note'
import { likelyCase, useProcedure } from './MissingPapers'
import css from './record.module.css'
import type { FormState } from './useRecordForm'
import { receptionCalls } from '../../office/dossiers/reception/calls'
import { recordTexts } from './texts'

type Props = { collection: Collection; form: FormState; record: Rec | null }

export function ProcedureInput(props: Props) {
  const { collection, form, record } = props
  const { t } = useWords(recordTexts)
  // This input may appear only when a draft has changed the procedure, so a record's own values count.
  const [opened] = useState(() => {
    const stored = openDraft(collection, record)
    return typedIn(record === null ? form : { typed: (name) => stored[name] ?? '' }, [fields.code, ...following])
  })
  const [picked, setPicked] = useState(false)
  const [asked, setAsked] = useState<string | null>(null)
  const code = form.typed(fields.code)
  const name = form.typed(fields.what)
  const corrected = ![code, ''].includes(opened[fields.code] ?? '') && form.typed('NgayKetThucXuLy') === ''
  return (
    // What was typed and not chosen is no procedure: once the field is left, the one that holds stands there.
    <div onBlur={() => setAsked(null)}>
      <ProcedureFinder
        id={inputId(fields.code)}
        label={t('reception.procedure')}
        description={code === unlisted || code === '' ? undefined : t('reception.procedureCode', { code })}
        text={asked ?? (name === '' ? code : name)}
        onText={setAsked}
        onPick={(choice) => {
          setAsked(null)
          setPicked(true)
          form.type(fields.code, choice.code === '' ? unlisted : choice.code)
          form.type(fields.what, choice.name)
        }}
        error={form.errors[fields.code] ?? form.errors[fields.what]}
      />
      {corrected && <OtherTerms {...props} opened={opened} fromDraft={!picked} />}
    </div>
  )
}

/** The fields that follow from the procedure. */
const following = [fields.due, 'ThoiHan', 'CachTinhHan', fields.missing]

const typedIn = (form: Pick<FormState, 'typed'>, names: string[]): Draft =>
  Object.fromEntries(names.map((name) => [name, form.typed(name)]))

/** The required papers that the office keeps and doesn't hold yet. */
function stillNeeded(procedure: Procedure, held: string[]): string[] {
  const variant = likelyCase(procedure, held)
  const required = missingPapers(procedure, { ...emptyDraft, variant, here: held })
  return papersToKeep(procedure, variant).filter((name) => required.includes(name))
}

const allPapers = (procedure: Procedure | null) =>
  procedure?.cases.flatMap(({ papers }) => papers.map(({ name }) => name)) ?? []

/** A paper that was missing stays so, unless the lists show that only the wrong procedure needs it. */
function stillAskedFor(missing: string[], wrong: Procedure | null, right: Procedure | null): string[] {
  const [ofWrong, ofRight] = [allPapers(wrong), allPapers(right)]
  return missing.filter((name) => ofRight.length === 0 || ofRight.includes(name) || !ofWrong.includes(name))
}

/** Fills in the new procedure's due date and papers, and puts the earlier ones back with the old procedure. */
function OtherTerms(props: Props & { opened: Draft; fromDraft: boolean }) {
  const { collection, form, record, opened, fromDraft } = props
  const [reopened, overdue] = [record?.reopened === true, record?.due?.late === true]
  const { t } = useWords(recordTexts)
  const api = useApi(receptionCalls)
  const code = form.typed(fields.code)
  const procedure = useProcedure(code)
  const wrong = useProcedure(opened[fields.code] ?? '')
  const received = parseDateTime(form.typed(fields.received))
  const extended = form.typed('HenTraLanDau') !== ''
  // The node allows for a missed deadline, a reopening, a wait or another office's reception when it saves.
  const leftToNode =
    overdue || reopened || form.typed('NgayYeuCauBoSung') !== '' || form.typed('NgayDenCoQuanGiaiQuyet') !== ''
  const due = useQuery({
    queryKey: ['due', code, null, received],
    queryFn: () => api.due({ procedure: code, received_ms: Date.parse(received ?? '') }),
    enabled: code !== unlisted && received !== null && !extended && !leftToNode,
  }).data
  const dates = extended || leftToNode ? {} : typeIn(collection, (due?.values ?? {}) as Values)
  const held = splitLines(form.typed(fields.papers))
  const needed = procedure === null ? [] : stillNeeded(procedure, held)
  const askedFor = stillAskedFor(splitLines(opened[fields.missing] ?? ''), wrong, procedure)
  const missing = [...new Set([...needed, ...askedFor])].filter((name) => !held.includes(name))
  // She may have corrected a draft's date and papers, so they stay until something changes that they follow from.
  const basis = JSON.stringify([code, received, held])
  const [first] = useState(() => ({ basis, values: typedIn(form, following) }))
  const stays = fromDraft && basis === first.basis
  const filled = JSON.stringify(stays ? first.values : { ...opened, ...dates, [fields.missing]: missing.join('\n') })
  // `form.type` is another function at each render, and calling it renders. An effect that depended on it would loop.
  const write = useEffectEvent((values: Draft) => following.forEach((name) => form.type(name, values[name] ?? '')))
  useEffect(() => {
    write(JSON.parse(filled) as Draft)
    return () => write(opened)
  }, [filled, opened])
  const until = dates[fields.due] ?? ''
  return (
    <div className={css.offers}>
      <Note tone="wait" title={t('dossier.corrected.title')}>
        <p data-follows="due">
          {extended
            ? t('dossier.corrected.extended')
            : leftToNode
              ? t(overdue ? 'dossier.corrected.overdue' : 'dossier.corrected.onSave')
              : until === ''
                ? t('dossier.corrected.noTerm')
                : t('dossier.corrected.due', { at: until })}
        </p>
        {missing.length > 0 && (
          <p data-follows="papers">{t('dossier.corrected.papers', { papers: missing.join('; ') })}</p>
        )}
        <p>{t('dossier.corrected.fee')}</p>
      </Note>
    </div>
  )
}
