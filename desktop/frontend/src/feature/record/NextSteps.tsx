// The steps that a record can take as it stands. A step asks for what it needs, and no more.
import { useMutation } from '@tanstack/react-query'
import { useState, type ComponentProps, type MouseEvent } from 'react'
import { asProblem } from '../../base/api/problem'
import { useAcceptRecord, useApi, useRecord, useWithReason } from '../../base/api/queries'
import type { Collection, Field, Move, Rec, Schema, Values } from '../../base/api/types'
import { paths } from '../../base/ui/router'
import { useKeptDraft } from '../../base/drafts/useKeptDraft'
import { useNotice } from '../../base/ui/notices'
import { CodeOwner } from '../../office/dossiers/portal/CodeOwner'
import { officialField } from '../../office/dossiers/portal/entry'
import { StepCaution, useCaution } from '../../office/dossiers/dossier/StepCaution'
import { useStepMoney } from '../../office/dossiers/dossier/useStepMoney'
import { FieldInput } from '../fields/FieldInput'
import { useWords, type Translate } from '../../base/i18n'
import { useNow } from '../../base/api/useNow'
import { lacksText, outgoing } from '../../office/documents/outgoing/proposals'
import { answerField, useWrittenAnswer } from '../../office/documents/outgoing/useWrittenAnswer'
import { printHtml } from '../../base/ui/print'
import { fields as known, receives } from '../../office/dossiers/reception/state'
import { completeDraft, typeIn, type Draft } from '../../base/schema/draft'
import { findField, fromTyped, isTemporary, isUrgency, listOf, toTyped, worthAsking } from '../../base/schema/fields'
import { FormDialog } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { complaintTexts, placeErrors } from './complaints'
import { MissingPapers } from './MissingPapers'
import { nameWithRole, namingOf, type Named } from './naming'
import { doubtsAboutStep } from './stepDoubts'
import { useSecondLook } from './useSecondLook'
import { dotted, lowerFirst, shortened } from '../../base/format/text'
import { slipsCalls } from '../../office/dossiers/slips/calls'
import { outgoingTexts } from '../../office/documents/outgoing/texts'
import { receptionTexts } from '../../office/dossiers/reception/texts'
import { recordTexts } from './texts'

/** What a step is taken with: a record, or a row that stands for one. */
type Stepping = Pick<Rec, 'collection' | 'id' | 'version'>
type Props = { schema: Schema; collection: Collection; record: Stepping }

/** A step's button gives way to that of the next step, which the second half of a double click must not take. */
export const singleClick = (act: () => void) => (event: MouseEvent) => {
  if (event.detail <= 1) act()
}

const submitsDraft = ({ collection }: Stepping, { id }: Move) => collection === outgoing && id === 'submit'

/** Returns the few words by which a confirmation tells its row. */
function nameOf(task: Named, t: Translate<typeof recordTexts>): string {
  const naming = namingOf(task, t)
  return task.secret === true ? task.code : naming.name || shortened(naming.about, 60) || task.code
}

/** Takes a step: at once, or after asking for what it needs. `asking` is the question, or why it wasn't done. */
export function useTakeStep({
  schema,
  collection,
  record,
  task,
  onDone,
}: Props & { task?: Named | undefined; onDone?: () => void }) {
  const { t } = useWords()
  const [chosen, setChosen] = useState<Move | null>(null)
  const step = useStep(record, task, () => {
    setChosen(null)
    onDone?.()
  })
  const api = useApi()
  // A row of a list doesn't say whether a draft has a text: the record does.
  const look = useMutation<Rec, Error, Move>({
    mutationFn: () => api.record(record.collection, record.id),
    onSettled: (draft, _error, move) =>
      draft !== undefined && lacksText(draft) ? setChosen(move) : step.mutate({ move, values: {} }),
  })
  const take = (move: Move) => {
    if (step.isPending || look.isPending) return
    step.reset()
    const warns = move.warnings !== undefined
    if (warns || move.asks.length + move.offers.length > 0 || move.reopening !== undefined) setChosen(move)
    else if (submitsDraft(record, move)) look.mutate(move)
    else step.mutate({ move, values: {} })
  }
  const asking = (
    <>
      {step.isError && chosen === null && <ProblemNote error={step.error} title={t('problem.notSaved')} />}
      {chosen !== null && (
        <StepDialog
          key={chosen.id}
          record={record}
          schema={schema}
          collection={collection}
          move={chosen}
          task={task}
          error={step.error}
          saving={step.isPending}
          go={(values, onSaved) => step.mutate({ move: chosen, values, onSaved })}
          close={() => setChosen(null)}
        />
      )}
    </>
  )
  return { take, asking }
}

function useStep(record: Stepping, task: Named | undefined, done: () => void) {
  const { t, label } = useWords(recordTexts, receptionTexts)
  const api = useApi(slipsCalls)
  const accept = useAcceptRecord()
  const notice = useNotice()
  const withReason = useWithReason()
  return useMutation({
    mutationFn: async ({ move, values }: { move: Move; values: Values; onSaved?: () => void }) => {
      const saved = await withReason((more) => {
        const said = { version: record.version, values, ...more }
        return move.id === ''
          ? api.change(record.collection, record.id, { ...said, values: { ...move.values, ...values } })
          : api.move(record.collection, record.id, move.id, said)
      })
      // It is saved: a printer that fails takes nothing back.
      const slip =
        move.slip === '' ? null : await api.printSlip(record.collection, record.id, move.slip).catch(() => null)
      return { saved, move, slip }
    },
    onSuccess: ({ saved, move, slip }, { onSaved }) => {
      onSaved?.()
      accept(saved)
      done()
      // The number comes later, from the machine that holds the series.
      const waits = record.collection === outgoing && move.id === 'issue'
      const what = waits ? t('outgoing.numberAsked') : t('record.done', { action: label(move.label) })
      notice(
        dotted(what, task && nameOf(task, t)),
        move.slip !== '' && slip === null ? t('reception.notPrinted') : t('record.saved'),
      )
      if (slip !== null) printHtml(slip.html)
    },
  })
}

const [forwardedField, endedField] = ['NgayChuyen', 'NgayGiaiQuyet']

type DialogProps = Props & {
  move: Move
  task: Named | undefined
  error: unknown
  saving: boolean
  go: (values: Values, onSaved: () => void) => void
  close: () => void
}

function StepDialog({ schema, collection, record, move, task, error, saving, go, close }: DialogProps) {
  const { t, label, language } = useWords(recordTexts, outgoingTexts)
  const api = useApi()
  const now = useNow()
  const look = useSecondLook()
  const naming = task && namingOf(task, t)
  const name = naming && nameWithRole(naming)
  // A petition that goes elsewhere ends on the day on which it is forwarded, so she is asked for that day once.
  const endsAtOnce = move.offers.includes(forwardedField) && move.offers.includes(endedField)
  const fields = [...move.asks, ...worthAsking(schema, collection, move.offers)]
    .filter((name) => !endsAtOnce || name !== forwardedField)
    .map((name) => findField(collection, name))
    .filter((field) => field !== undefined)
    // An officer is chosen from the list, because a mistyped name would give the work to nobody.
    .map((field): Field => (field.name === collection.assigned && field.list ? { ...field, type: 'code' } : field))
  const [proposed] = useState<Draft>(() => typeIn(collection, move.values))
  const [edits, setEdits, kept] = useKeptDraft<Draft>(
    {},
    {
      name: `step.${record.id}.${move.id}`,
      register: collection.id,
      title: dotted(label(move.label), name || label(collection.label)),
      address: paths.record(collection.id, record.id),
    },
  )
  const entered = { ...proposed, ...edits }
  const written = useWrittenAnswer(schema, record, move.asks.includes(answerField))
  const draft = written === '' ? entered : { [answerField]: written, ...entered }
  const caution = useCaution(record, move)
  const money = useStepMoney(collection, record, move)
  const [wrong, setWrong] = useState<Record<string, string>>({})
  const type = (name: string, text: string) => setEdits((last) => ({ ...last, [name]: text }))
  const problem = error === null ? null : asProblem(error)
  const said = problem === null ? { fields: {}, others: [] } : placeErrors(collection, problem)
  const submit = () => {
    const typed = now === null ? draft : completeDraft(collection, draft, now)
    setEdits(Object.fromEntries(Object.keys(edits).map((name) => [name, typed[name] ?? ''])))
    // What stands there as proposed isn't said: the node knows the time by then, and dates follow from what is said.
    const isAsked = (name: string) => move.asks.includes(name) || isUrgency(collection, name)
    const answered = fields.filter(({ name }) => isAsked(name) || (typed[name] ?? '') !== (proposed[name] ?? ''))
    const read = answered.map(
      (field) => [field, readField(schema, { ...field, required: isAsked(field.name) }, typed)] as const,
    )
    const complaints = Object.fromEntries(
      read.flatMap(([{ name }, { complaint }]) => (complaint === undefined ? [] : [[name, complaint]])),
    )
    setWrong(complaintTexts(complaints, t))
    if (Object.keys(complaints).length > 0 || saving) return
    const values = Object.fromEntries(read.map(([{ name }, { value }]) => [name, value ?? null]))
    if (endsAtOnce && endedField in values) values[forwardedField] = values[endedField] ?? null
    void look
      .passes(() => doubtsAboutStep(api, { t, label }, record, values))
      .then((passes) => passes && money.before(() => go(values, kept.saved)))
  }
  const errors: Record<string, string> = { ...said.fields, ...wrong }
  const codeField = findField(collection, collection.code ?? '')
  const code = codeField !== undefined && isTemporary(codeField, task?.code) ? '' : task?.code
  return (
    <FormDialog
      title={dotted(label(move.label), name || code)}
      onClose={close}
      draft={kept}
      data-step={move.id}
      doubts={look.doubts}
      onSubmit={submit}
      busy={saving || money.busy}
      error={Object.keys(said.fields).length === 0 ? (problem ?? money.error) : null}
      errorTitle={t('problem.notSaved')}
      submitLabel={
        caution.warnings.length > 0
          ? t('dossier.anyway', { step: language === 'vi' ? lowerFirst(move.label.vi) : move.label.en })
          : label(move.label)
      }
      busyLabel={saving ? t('record.saving') : label(move.label)}
      submitProps={{ 'data-autofocus': move.asks.length === 0 || undefined }}
    >
      {Boolean(naming?.about) && <p>{naming?.about}</p>}
      <StepCaution {...caution} />
      {move.reopening !== undefined && <Note tone="plain">{label(move.reopening)}</Note>}
      {submitsDraft(record, move) && <Note tone="wait">{t('outgoing.empty')}</Note>}
      {fields.map((field) => {
        const common = { field, typed: draft[field.name] ?? '', onType: type, error: errors[field.name] }
        if (receives(collection) && field.name === known.missing)
          return <PapersToBring key={field.name} {...common} record={record} />
        if (field.name === collection.due)
          return <NewDeadline key={field.name} collection={collection} list={null} {...common} record={record} />
        // These hints say when the field is needed, and she has already chosen her step.
        if (field.name === 'LyDo' && !receives(collection)) common.field = { ...field, hint: null }
        if (field.name === collection.copies?.signer) {
          const asked = t('record.signedBy')
          common.field = { ...field, label: { vi: asked, en: asked }, hint: null }
        }
        // Work that is passed on keeps where it went as its reason or answer, and the day as its ending.
        if (move.id === 'pass' || endsAtOnce) {
          const asked = t(move.asks.includes(field.name) ? 'links.passedTo' : 'links.passedAt')
          common.field = {
            ...common.field,
            label: { vi: asked, en: asked },
            ...(field.name === endedField && { hint: null }),
          }
        }
        return <FieldInput key={field.name} collection={collection} list={listOf(schema, field)} {...common} />
      })}
      {officialField in said.fields && <CodeOwner record={record} typed={draft[officialField] ?? ''} />}
      {money.inputs}
    </FormDialog>
  )
}

/** A row of a list doesn't say which papers there are: the record does. */
function PapersToBring({
  record,
  ...rest
}: Omit<ComponentProps<typeof MissingPapers>, 'code' | 'held'> & { record: Stepping }) {
  const values = useRecord(record.collection, record.id).data?.values
  const [code, held] = [values?.[known.code], values?.[known.papers]]
  return <MissingPapers {...rest} code={typeof code === 'string' ? code : ''} held={Array.isArray(held) ? held : []} />
}

/** Shows the deadline in force instead of the field's hint, which is about new records. */
function NewDeadline({ record, field, ...rest }: ComponentProps<typeof FieldInput> & { record: Stepping }) {
  const { t } = useWords(recordTexts)
  const due = useRecord(record.collection, record.id).data?.values[field.name]
  const hint = typeof due === 'string' ? t('links.currentDue', { at: toTyped(field, due) }) : ''
  return <FieldInput {...rest} field={{ ...field, hint: { vi: hint, en: hint } }} />
}

function readField(schema: Schema, field: Field, draft: Draft) {
  return fromTyped(field, listOf(schema, field), draft[field.name] ?? '')
}
