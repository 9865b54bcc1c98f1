// One officer's month or year: its numbers, the work behind them, and the steps that the viewer may take.
import { Button, Group } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useRights, useSignedIn, useWithheld } from '../../base/api/queries'
import { dotted } from '../../base/format/text'
import { Unheard } from '../../feature/network/Unheard'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { Card, Loaded, Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Link, navigate } from '../../base/ui/router'
import { Table, type Column } from '../../base/ui/Table'
import { Method, Topic } from '../overview/Method'
import { saveWordFile } from '../documents/templates/files'
import { ShortMark } from '../dossiers/portal/ShortLists'
import { filterOf, lineName, Lines, ownHandovers, Work, type Step } from './Lines'
import { isYear, monthOf, periodName, PeriodSelect, scoredMonths, usePoints } from './periods'
import css from './scores.module.css'
import { headsTerms, StepDialog } from './StepDialog'
import { useMarkSeen } from './waiting'
import { type ScoreSheet, scoresCalls } from './calls'
import { scoresPaths } from './paths'
import { scoresTexts } from './texts'

type Props = { period: string; officer: string; show?: string | undefined }

export function SheetPage({ period, officer, show }: Props) {
  const { t } = useWords(scoresTexts)
  const api = useApi(scoresCalls)
  const [step, setStep] = useState<Step | null>(null)
  const query = useQuery({
    queryKey: ['records', 'scores', period, officer],
    queryFn: () => api.scoreSheet(period, officer),
  })
  const form = useMutation({ mutationFn: () => api.scoreForm(period, officer), onSuccess: saveWordFile })
  const isOwn = useSignedIn()?.officer.id === officer
  useMarkSeen(period, isOwn && query.isSuccess)
  const mayExport = !useWithheld(null, 'export') || isOwn
  const offered = (['state', 'object', 'reopen', 'submit', 'confirm'] as const).filter((kind) =>
    query.data?.may.includes(kind),
  )
  const actions = (
    <>
      {query.data?.score !== undefined && mayExport && (
        <Button variant="default" loading={form.isPending} onClick={() => form.mutate()}>
          {t('scores.form', { number: isYear(period) ? '02' : '01' })}
        </Button>
      )}
      {offered.map((kind) => (
        <Button
          key={kind}
          variant={kind === 'submit' || kind === 'confirm' ? 'filled' : 'default'}
          data-move={kind}
          onClick={() => setStep({ kind })}
        >
          {t(`scores.steps.${kind}`)}
        </Button>
      ))}
    </>
  )
  return (
    <Page
      title={query.data?.name ?? t('scores.title')}
      tabTitle={t('scores.title')}
      subtitle={periodName(period, t)}
      back={{ to: scoresPaths.scores(period), label: t('scores.title') }}
      actions={actions}
    >
      <Group gap="sm">
        <PeriodSelect period={period} onChange={(next) => navigate(scoresPaths.scores(next, officer))} />
        <ShortMark sources={query.data?.short_sources} />
        <small>{t('scores.evidence')}</small>
        {query.data?.score !== undefined && <Choices sheet={query.data} />}
      </Group>
      <Loaded query={query}>
        {(sheet) => (
          <>
            {form.error !== null && <ProblemNote error={form.error} />}
            {sheet.score !== undefined && <Total period={period} sheet={sheet} />}
            <Changes period={period} sheet={sheet} />
            <Notes sheet={sheet} />
            {sheet.score !== undefined && <Numbers period={period} sheet={sheet} />}
            {sheet.later.length > 0 && (
              <Card title={t('scores.later')} flush>
                <Lines label={t('scores.later')} sheet={sheet} lines={sheet.later} />
              </Card>
            )}
            {!isYear(period) && <Work period={period} sheet={sheet} filter={filterOf(show)} onStep={setStep} />}
            {sheet.events.length > 0 && <History sheet={sheet} />}
            {step !== null && <StepDialog period={period} sheet={sheet} step={step} onClose={() => setStep(null)} />}
          </>
        )}
      </Loaded>
    </Page>
  )
}

const stepsOf = (sheet: ScoreSheet, kind: Step['kind']) => sheet.events.filter((event) => event.kind === kind)

function Total({ period, sheet }: { period: string; sheet: ScoreSheet }) {
  const { t } = useWords(scoresTexts)
  const points = usePoints()
  const n = scoredMonths(sheet)
  const mean = n === 12 ? t('scores.yearMean') : t('scores.meanOf', { n })
  const isProvisional = !isYear(period) && !sheet.decided && stepsOf(sheet, 'submit').length === 0
  return (
    <Card
      title={isYear(period) ? mean : t('scores.total')}
      aside={t(`scores.status.${sheet.status}`)}
      data-status={sheet.status}
    >
      <strong className={css.total}>
        {sheet.score?.total === null ? t('scores.none') : `${points(sheet.score?.total)} / 100`}
      </strong>
      {!isYear(period) && sheet.score?.total === null && <p>{t('scores.whyNone')}</p>}
      {isProvisional && sheet.score?.total !== null && <p>{t('scores.provisional')}</p>}
      {isYear(period) && n < 12 && sheet.status !== 'confirmed' && <p>{t('scores.paperHint')}</p>}
    </Card>
  )
}

/** What heads have changed, and where the confirmed points differ from the officer's own. */
function Changes({ period, sheet }: { period: string; sheet: ScoreSheet }) {
  const words = useWords(scoresTexts)
  const { t, label } = words
  const points = usePoints()
  const events = sheet.events.filter(({ changes }) => changes)
  if (events.length === 0) return null
  const assessed = ({ general, paper }: ScoreSheet['own']) =>
    isYear(period)
      ? (sheet.months ?? []).map((_, i) => ({
          name: periodName(monthOf(period, i + 1), t),
          value: paper?.find(({ month }) => month === i + 1)?.total,
        }))
      : sheet.criteria.map((criterion, i) => ({ name: label(criterion.label), value: general?.[i] }))
  const own = assessed(sheet.own)
  return (
    <Note tone="plain" title={t('scores.changed')}>
      {events.map(({ kind, by, line, reason }, i) => (
        <p key={i}>
          {dotted(
            by,
            t(`scores.steps.${kind}`),
            ...sheet.lines.filter(({ key }) => key === line).map((found) => lineName(found, words)),
            reason,
          )}
        </p>
      ))}
      {assessed(sheet.decided ?? sheet.own).map(
        ({ name, value }, i) =>
          value !== own[i]?.value && <p key={name}>{`${name}: ${points(own[i]?.value)} → ${points(value)}`}</p>,
      )}
    </Note>
  )
}

function Notes({ sheet }: { sheet: ScoreSheet }) {
  const { t } = useWords(scoresTexts)
  const manages = useRights().may('manage')
  if (sheet.locked) {
    const n = stepsOf(sheet, 'state').length
    return (
      <Note tone="wait" title={t(`scores.status.${sheet.status}`)}>
        <p>{t('scores.locked')}</p>
        {sheet.may.includes('state') && <p>{t('scores.lockedOpen', { n })}</p>}
      </Note>
    )
  }
  const unweighed = sheet.lines.filter((line) => !line.product && !line.as_task && line.outcome !== 'dropped').length
  return (
    <>
      {sheet.score === undefined ? (
        <Note tone="plain">{t(sheet.catalogue === '' ? 'scores.noCatalogue' : 'scores.notScored')}</Note>
      ) : (
        unweighed > 0 && (
          <Note tone="wait">
            <p>
              {t('scores.unweighed', { n: unweighed })}{' '}
              {manages ? <Link to={scoresPaths.scores('setup')}>{t('scores.setup')}</Link> : t('scores.askToTie')}
            </p>
          </Note>
        )
      )}
      {sheet.scored_as === 'head_outside' && <Note tone="plain">{t('scores.outside')}</Note>}
      {sheet.may.includes('mark') && ownHandovers(sheet) > 0 && (
        <Note tone="wait">{t('scores.ownHandovers', { n: ownHandovers(sheet) })}</Note>
      )}
      {sheet.objected && (
        <Note tone="wait" title={t('scores.objected')}>
          {stepsOf(sheet, 'object').at(-1)?.reason}
        </Note>
      )}
      {sheet.outdated && <Note tone="wait">{t('scores.outdated')}</Note>}
      <Unheard title={t('scores.unheard')} machines={sheet.unheard} />
    </>
  )
}

type Term = { name: string; value: string; to?: string; detail?: string | undefined }

function Numbers({ period, sheet }: { period: string; sheet: ScoreSheet }) {
  const { t } = useWords(scoresTexts)
  const points = usePoints()
  const { score, own, decided, officer } = sheet
  const grade = (given: ScoreSheet['grade']) => (given === undefined ? '–' : t(`scores.grades.${given}`))
  const unmet = headsTerms.filter((_, i) => (decided ?? own).met?.[i] === false)
  const terms: Term[] = isYear(period)
    ? [
        ...(sheet.months ?? []).map((value, i) => {
          const month = monthOf(period, i + 1)
          const detail = sheet.on_paper?.includes(i + 1) ? t('scores.onPaper') : undefined
          return { name: periodName(month, t), value: points(value), to: scoresPaths.scores(month, officer), detail }
        }),
        ...(sheet.quarters ?? []).map((value, i) => ({
          name: t('scores.quarter', { n: i + 1 }),
          value: points(value),
        })),
        { name: t('scores.ownGrade'), value: grade(own.grade) },
        { name: t('scores.grade'), value: grade(sheet.grade) },
      ]
    : [
        ...(['assigned', 'extra', 'quantity', 'quality', 'timeliness'] as const).map((id) => ({
          name: t(`scores.show.${id}`),
          value: points(score?.result === null ? null : score?.[id]),
          to: scoresPaths.scores(period, officer, id),
        })),
        {
          name: t('scores.result'),
          value: points(score?.result),
          detail: unmet.map((term) => t('scores.termUnmet', { term: t(`scores.terms.${term}`) })).join(' · '),
        },
        { name: t('scores.general'), value: points(score?.general) },
      ]
  // A month without a result has only its general points.
  const rows = isYear(period) || score?.result !== null ? terms : terms.slice(-1)
  const columns: Column<Term>[] = [
    { id: 'name', header: t('scores.what'), value: (term) => term.name, detail: (term) => term.detail },
    { id: 'value', header: t('scores.points'), kind: 'number', value: (term) => term.value },
  ]
  const texts = [
    [t('scores.strengths'), own.strengths],
    [t('scores.weaknesses'), own.weaknesses],
    [t(isYear(period) ? 'scores.proposal' : 'scores.comment'), decided?.comment],
  ]
  return (
    <Card title={t('scores.points')}>
      <Table
        label={t('scores.points')}
        columns={columns}
        rows={rows}
        rowKey={(term) => term.name}
        href={(term) => term.to}
        hideHeader
      />
      {texts.map(
        ([name, text]) =>
          text && (
            <p key={name}>
              <b>{name}:</b> {text}
            </p>
          ),
      )}
    </Card>
  )
}

function History({ sheet }: { sheet: ScoreSheet }) {
  const words = useWords(scoresTexts)
  const { t } = words
  const columns: Column<ScoreSheet['events'][number]>[] = [
    {
      id: 'kind',
      header: t('scores.what'),
      value: ({ kind }) => t(`scores.steps.${kind}`),
      detail: (event) => sheet.lines.filter(({ key }) => key === event.line).map((line) => lineName(line, words))[0],
    },
    { id: 'by', header: t('scores.who'), value: ({ by }) => by },
    { id: 'at', header: t('scores.when'), kind: 'moment', value: (event) => event.at_ms },
    { id: 'reason', header: t('scores.reason'), value: ({ reason }) => reason },
  ]
  return (
    <Card title={t('scores.history')} flush>
      <Table label={t('scores.history')} columns={columns} rows={sheet.events} rowKey={(_, i) => i} />
    </Card>
  )
}

function Choices({ sheet: { basis, catalogue, fault, criteria } }: { sheet: ScoreSheet }) {
  const { t } = useWords(scoresTexts)
  const points = usePoints()
  const general = criteria.reduce((sum, { max }) => sum + max, 0)
  return (
    <Method>
      <Topic title={t('scores.total')} open>
        <p>{t('scores.formula', { general: points(general), result: points(100 - general) })}</p>
        <p>{t('scores.shares', { fault })}</p>
        <p>{t('scores.basis', { basis, catalogue })}</p>
      </Topic>
      {(['delay', 'months', 'back', 'handover', 'extra', 'empty'] as const).map((choice) => (
        <Topic key={choice} title={t(`scores.topics.${choice}`)}>
          <p>{t(`scores.choices.${choice}`)}</p>
        </Topic>
      ))}
    </Method>
  )
}
