// The form of each step that is taken with a sheet.
import { Checkbox, NativeSelect, Select, Textarea, TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Fragment, useState } from 'react'
import { useApi, useWrite } from '../../base/api/queries'
import { useKeptDraft } from '../../base/drafts/useKeptDraft'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { readQuantity } from '../../base/schema/numbers'
import { FormDialog } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { ShortNote } from '../dossiers/portal/ShortLists'
import { ownHandovers, type Step } from './Lines'
import { isYear, monthOf, periodName, usePoints, useThisMonth } from './periods'
import { PreviewedTotal } from './PreviewedTotal'
import css from './scores.module.css'
import { type ScoreProduct, type ScoreRequest, type ScoreSheet, scoresCalls } from './calls'
import { scoresPaths } from './paths'
import { scoresTexts } from './texts'

/** A head's terms d, đ and e. */
export const headsTerms = ['unit', 'organising', 'unity'] as const

export const grades = ['excellent', 'good', 'complete', 'failed'] as const

export const productOptions = (products: ScoreProduct[]) =>
  products.map(({ code, name, factor }) => ({ value: code, label: `${code} ${name} (×${factor})` }))

/** What a form starts with. A confirmation is tied to the numbers that were on show when it was opened. */
function firstRequest(sheet: ScoreSheet, { kind, line }: Step): ScoreRequest {
  const { errors = 0, errors_excused = false, delays_excused = false, omitted = false, key = '' } = line ?? {}
  const refused = line?.handover_refused === true
  const canRefuse = refused || line?.outcome === 'handed_over' || line?.handovers?.some(({ own }) => own) === true
  const handover = canRefuse && { handover_refused: refused }
  const more: Partial<Record<Step['kind'], Partial<ScoreRequest>>> = {
    state: { statement: { text: '', product: '', quantity: 1 } },
    retract: { line: key },
    mark: { line: key, mark: { errors, errors_excused, delays_excused, omitted, ...handover } },
    split: { line: key, to: sheet.officer, percent: 0 },
    submit: { assessment: sheet.own },
    confirm: { assessment: sheet.own, version: sheet.version },
  }
  return { kind, ...more[kind] }
}

/** Stands for an amount that is empty, out of range or no number. */
const mistyped = -1

type Props = { period: string; sheet: ScoreSheet; step: Step; onClose: () => void }

export function StepDialog({ period, sheet, step, onClose }: Props) {
  const { t } = useWords(scoresTexts)
  const api = useApi(scoresCalls)
  const { kind } = step
  const [first] = useState(() => firstRequest(sheet, step))
  const [edits, setEdits, draft] = useKeptDraft<Partial<ScoreRequest>>(
    {},
    {
      name: `score.${period}.${sheet.officer}.${kind}.${step.line?.key ?? 'sheet'}`,
      register: 'score_steps',
      title: `${t(`scores.steps.${kind}`)} · ${sheet.name} · ${periodName(period, t)}`,
      address: scoresPaths.scores(period, sheet.officer),
    },
  )
  const request = { ...first, ...edits }
  const take = useWrite(['records', 'scores'], () => api.scoreStep(period, sheet.officer, request), {
    onSuccess: () => {
      draft.saved()
      onClose()
    },
  })
  const amounts = [request.statement?.quantity, request.mark?.errors, request.percent, request.assessment?.general]
  amounts.push(request.assessment?.paper?.map(({ total }) => total))
  const valid = !amounts.flat().includes(mistyped)
  const selfSet = sheet.lines.filter((line) => line.self_set).length
  const fields = {
    period,
    sheet,
    request,
    change: (part: Partial<ScoreRequest>) => setEdits({ ...edits, ...part }),
  }
  // A reason that is needed whatever she enters stands above the long list of points.
  const [reasonFirst] = useState(kind === 'confirm' && (sheet.status === 'open' || sheet.scored_as === 'head_outside'))
  const reason = !['state', 'retract', 'submit'].includes(kind) && (
    <Textarea
      label={t('scores.reason')}
      description={kind === 'confirm' && t('scores.reasonIfChanged')}
      maxLength={2000}
      value={request.reason ?? ''}
      onChange={(event) => fields.change({ reason: event.currentTarget.value })}
    />
  )
  const stepLabel = request.assessment === undefined && kind !== 'retract' ? undefined : t(`scores.steps.${kind}`)
  return (
    <FormDialog
      title={
        kind === 'object'
          ? t('scores.objectTo', { period: periodName(period, t) })
          : dotted(t(`scores.steps.${kind}`), request.assessment === undefined && sheet.name)
      }
      size={request.assessment === undefined ? 'md' : 'lg'}
      onClose={onClose}
      mutation={take}
      draft={draft}
      onSubmit={() => {
        if (valid) take.mutate()
      }}
      submitLabel={kind === 'object' ? t('scores.sendObjection') : stepLabel}
    >
      {request.assessment !== undefined && <ShortNote sources={sheet.short_sources} />}
      {request.assessment !== undefined && (
        <PreviewedTotal {...{ period, sheet, valid }} assessment={request.assessment} />
      )}
      {step.line !== undefined && <p>{step.line.subject ?? step.line.title}</p>}
      {kind === 'confirm' && ownHandovers(sheet) > 0 && (
        <Note tone="wait">{t('scores.ownHandovers', { n: ownHandovers(sheet) })}</Note>
      )}
      {kind === 'confirm' && selfSet > 0 && <Note tone="wait">{t('scores.selfSetCount', { n: selfSet })}</Note>}
      {kind === 'submit' && sheet.locked && sheet.events.some((event) => event.kind === 'submit') && (
        <Note tone="wait">{t('scores.submitAgain')}</Note>
      )}
      {reasonFirst && reason}
      <Fragment key={draft.restoredMs}>
        <StatementFields {...fields} />
        <MarkFields {...fields} />
        {kind === 'split' && <SplitFields {...fields} />}
        {isYear(period) && <PaperFields {...fields} />}
        <AssessmentFields {...fields} />
      </Fragment>
      {!reasonFirst && reason}
    </FormDialog>
  )
}

type Fields = {
  period: string
  sheet: ScoreSheet
  request: ScoreRequest
  change: (part: Partial<ScoreRequest>) => void
}

function Tick({ label, on, set }: { label: string; on: boolean | undefined; set: (on: boolean) => void }) {
  return <Checkbox label={label} checked={on === true} onChange={(event) => set(event.currentTarget.checked)} />
}

type AmountProps = {
  label: string
  hint?: string
  value: number | undefined
  min?: number
  max: number
  places?: number
  set: (n: number) => void
  /** With it, the amount may be left empty. */
  clear?: () => void
}

/** It keeps what is typed while the form has the number, and never turns a mistake into another number. */
function Amount({ label, hint, value, min = 0, max, places = 0, set, clear }: AmountProps) {
  const { t, language } = useWords(scoresTexts)
  const show = (n: number) => String(n).replace('.', language === 'vi' ? ',' : '.')
  const [first] = useState(value === undefined || value === mistyped ? '' : show(value))
  const read = (typed: string) => {
    const n = readQuantity(typed.replace('.', ',').replace(/,$/, ''), places)
    return n !== null && n >= min && n <= max ? n : mistyped
  }
  return (
    <TextInput
      label={label}
      description={hint}
      inputMode="decimal"
      defaultValue={first}
      error={value === mistyped && t(places === 0 ? 'scores.wholeRange' : 'scores.range', { min, max: show(max) })}
      onChange={(event) => {
        const typed = event.currentTarget.value.trim()
        if (typed === '' && clear) clear()
        else set(read(typed))
      }}
    />
  )
}

function StatementFields({ sheet, request: { statement }, change }: Fields) {
  const { t } = useWords(scoresTexts)
  if (statement === undefined) return null
  const set = (part: Partial<typeof statement>) => change({ statement: { ...statement, ...part } })
  return (
    <>
      <TextInput
        label={t('scores.work')}
        data-autofocus
        maxLength={300}
        value={statement.text}
        onChange={(event) => set({ text: event.currentTarget.value })}
      />
      <Select
        label={t('scores.product')}
        searchable
        limit={50}
        data={productOptions(sheet.products)}
        value={statement.product || null}
        allowDeselect={false}
        onChange={(product) => set({ product: product ?? '' })}
      />
      <Amount
        label={t('scores.quantity')}
        value={statement.quantity}
        min={1}
        max={9999}
        set={(quantity) => set({ quantity })}
      />
      <Tick label={t('scores.wasLate')} on={statement.late} set={(late) => set({ late })} />
      <Tick label={t('scores.undone')} on={statement.undone} set={(undone) => set({ undone })} />
      <Tick label={t('scores.unplanned')} on={statement.unplanned} set={(unplanned) => set({ unplanned })} />
    </>
  )
}

function MarkFields({ request: { mark }, change }: Fields) {
  const { t } = useWords(scoresTexts)
  if (mark === undefined) return null
  const set = (part: typeof mark) => change({ mark: { ...mark, ...part } })
  return (
    <>
      <Amount
        label={t('scores.errorCount')}
        hint={t('scores.errorHint')}
        value={mark.errors ?? 0}
        max={4}
        set={(errors) => set({ errors })}
      />
      <Tick label={t('scores.errorsExcused')} on={mark.errors_excused} set={(on) => set({ errors_excused: on })} />
      <Tick label={t('scores.delaysExcused')} on={mark.delays_excused} set={(on) => set({ delays_excused: on })} />
      {mark.handover_refused !== undefined && (
        <Tick
          label={t('scores.handoverRefused')}
          on={mark.handover_refused}
          set={(on) => set({ handover_refused: on })}
        />
      )}
      <Tick label={t('scores.omitted')} on={mark.omitted} set={(omitted) => set({ omitted })} />
    </>
  )
}

function SplitFields({ period, request, change }: Fields) {
  const { t } = useWords(scoresTexts)
  const api = useApi(scoresCalls)
  const table = useQuery({ queryKey: ['records', 'scores', period], queryFn: () => api.scoreTable(period) })
  return (
    <>
      <NativeSelect
        label={t('scores.splitTo')}
        value={request.to}
        data={(table.data?.rows ?? []).map(({ officer, name }) => ({ value: officer, label: name }))}
        onChange={(event) => change({ to: event.currentTarget.value })}
      />
      <Amount
        label={t('scores.percent')}
        hint={t('scores.splitHint')}
        value={request.percent ?? 0}
        max={100}
        set={(percent) => change({ percent })}
      />
    </>
  )
}

/** The totals of a year's months that have begun, and have no confirmed score here. */
function PaperFields({ period, sheet, request: { assessment }, change }: Fields) {
  const { t } = useWords(scoresTexts)
  const thisMonth = useThisMonth() ?? period
  const months = Array.from({ length: 12 }, (_, i) => i + 1)
    .filter((month) => monthOf(period, month) <= thisMonth)
    .filter((month) => typeof sheet.months?.[month - 1] !== 'number' || sheet.on_paper?.includes(month))
  if (assessment === undefined || months.length === 0) return null
  const { paper = [] } = assessment
  const replace = (month: number, ...added: typeof paper) =>
    change({ assessment: { ...assessment, paper: [...paper.filter((old) => old.month !== month), ...added] } })
  return (
    <fieldset className={css.months}>
      <legend>{t('scores.paperMonths')}</legend>
      {months.map((month) => (
        <Amount
          key={month}
          label={periodName(monthOf(period, month), t)}
          value={paper.find((old) => old.month === month)?.total}
          max={100}
          places={2}
          set={(total) => replace(month, { month, total })}
          clear={() => replace(month)}
        />
      ))}
    </fieldset>
  )
}

function AssessmentFields({ period, sheet, request: { kind, assessment }, change }: Fields) {
  const { t, label } = useWords(scoresTexts)
  const points = usePoints()
  if (assessment === undefined) return null
  const set = (part: typeof assessment) => change({ assessment: { ...assessment, ...part } })
  const { general = [], met = [] } = assessment
  const text = (field: 'strengths' | 'weaknesses' | 'comment', name: string) => (
    <Textarea
      label={name}
      maxLength={2000}
      value={assessment[field] ?? ''}
      onChange={(event) => set({ [field]: event.currentTarget.value })}
    />
  )
  if (isYear(period))
    return (
      <>
        <Select
          label={t('scores.grade')}
          description={t('scores.gradeHint')}
          value={assessment.grade ?? null}
          data={grades.map((value) => ({ value, label: t(`scores.grades.${value}`) }))}
          onChange={(value) => grades.filter((grade) => grade === value).forEach((grade) => set({ grade }))}
        />
        {kind === 'confirm' && text('comment', t('scores.proposal'))}
      </>
    )
  return (
    <>
      <div className={css.pairs}>
        {sheet.criteria.map((criterion, at) => (
          <Amount
            key={criterion.code}
            label={t('scores.outOf', {
              code: criterion.code,
              label: label(criterion.label),
              max: points(criterion.max),
            })}
            value={general[at] ?? 0}
            max={criterion.max}
            places={2}
            set={(n) => set({ general: general.map((old, i) => (i === at ? n : old)) })}
          />
        ))}
      </div>
      {headsTerms.slice(0, met.length).map((term, at) => (
        <Tick
          key={term}
          label={t(`scores.terms.${term}`)}
          on={met[at]}
          set={(on) => set({ met: met.map((old, i) => (i === at ? on : old)) })}
        />
      ))}
      {kind === 'submit' && text('strengths', t('scores.strengths'))}
      {kind === 'submit' && text('weaknesses', t('scores.weaknesses'))}
      {kind === 'confirm' && text('comment', t('scores.comment'))}
    </>
  )
}
