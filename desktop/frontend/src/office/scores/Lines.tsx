// The pieces of work on a sheet, and which of them stand behind each number.
import { Button, NativeSelect } from '@mantine/core'
import { useWords, type PageWords } from '../../base/i18n'
import { Card } from '../../base/ui/Page'
import { navigate, paths } from '../../base/ui/router'
import { Table, type Column } from '../../base/ui/Table'
import { dotted } from '../../base/format/text'
import { showDay } from '../../base/format/time'
import { usePoints } from './periods'
import type { ScoreLine, ScoreRequest, ScoreSheet } from './calls'
import { scoresPaths } from './paths'
import { scoresTexts } from './texts'

export type Step = { kind: ScoreRequest['kind']; line?: ScoreLine }

const isFinished = (line: ScoreLine) => line.outcome === 'finished'
const isScored = (line: ScoreLine) => line.counts && (!line.extra || isFinished(line))

/** The table's counts are of the registers only. A share opens all work that it is worked out from. */
const filters = {
  all: () => true,
  received: (line) => line.received === true,
  finished: (line) => !line.stated && isFinished(line),
  late: (line) => !line.stated && line.delays !== undefined,
  open: (line) => !line.stated && (line.outcome === 'overdue' || line.outcome === 'running'),
  unknown: (line) => line.no_receipt === true || line.no_ending === true,
  assigned: (line) => line.counts && !line.extra,
  extra: (line) => isScored(line) && line.extra === true,
  quantity: isScored,
  quality: isScored,
  timeliness: isScored,
} satisfies Record<string, (line: ScoreLine) => boolean>

type Filter = keyof typeof filters

const filterNames = Object.keys(filters) as Filter[]

export const filterOf = (name: string | undefined) => filterNames.find((known) => known === name) ?? 'all'

export function lineName(
  { kind, title, subject, stated, record }: ScoreLine,
  { t, label }: PageWords<typeof scoresTexts>,
) {
  if (stated) return `${t('scores.stated')}: ${title ?? ''}`
  if (kind === undefined) return t('scores.gone')
  return record === undefined ? t('scores.hidden') : (subject ?? `${label(kind)} ${title ?? ''}`.trim())
}

/** A task's title is its number, which may have a space, and then the beginning of its subject. */
export function numberOf({
  collection,
  title = '',
  subject = '',
}: Pick<ScoreLine, 'collection' | 'title' | 'subject'>) {
  if (collection !== 'tasks') return title
  return title.slice(0, Math.max(0, title.indexOf(` ${subject.slice(0, 20)}`)))
}

export const ownHandovers = (sheet: ScoreSheet) =>
  sheet.lines.filter((line) => line.handovers?.some(({ own }) => own)).length

type WorkProps = { period: string; sheet: ScoreSheet; filter: Filter; onStep: (step: Step) => void }

export function Work({ period, sheet, filter, onStep }: WorkProps) {
  const { t } = useWords(scoresTexts)
  const offered = sheet.score === undefined ? filterNames.slice(0, filterNames.indexOf('assigned')) : filterNames
  const unknown = sheet.lines.filter(filters.unknown).length
  const choice = (
    <NativeSelect
      aria-label={t('scores.work')}
      value={filter}
      data={offered
        .filter((name) => name !== 'unknown' || name === filter || unknown > 0)
        .map((value) => ({ value, label: t(`scores.show.${value}`) }))}
      onChange={(event) =>
        navigate(scoresPaths.scores(period, sheet.officer, event.currentTarget.value), { replace: true })
      }
    />
  )
  return (
    <Card title={dotted(t('scores.work'), unknown > 0 && t('scores.unknownPart', { n: unknown }))} aside={choice} flush>
      <Lines label={t('scores.work')} sheet={sheet} lines={sheet.lines.filter(filters[filter])} onStep={onStep} />
    </Card>
  )
}

type LinesProps = { label: string; sheet: ScoreSheet; lines: ScoreLine[]; onStep?: (step: Step) => void }

export function Lines({ label, sheet, lines, onStep }: LinesProps) {
  const words = useWords(scoresTexts)
  const { t } = words
  const points = usePoints()
  const fault = (text: string, excused: boolean | undefined) => (excused ? t('scores.excused', { fault: text }) : text)
  const remarks = (line: ScoreLine) => [
    line.no_receipt && t('scores.noReceipt'),
    line.extra && t('scores.extra'),
    line.percent !== 100 && t('scores.part', { n: line.percent }),
    line.delays && fault(t('scores.delays', { n: line.delays }), line.delays_excused),
    line.waited && t('scores.waited'),
    line.errors && fault(t('scores.errors', { n: line.errors }), line.errors_excused),
    line.handover_refused && t('scores.handoverRefused'),
    ...(line.handovers ?? []).flatMap(({ own, untrue, to, at_ms: at }) => [
      t(own ? 'scores.ownHandover' : 'scores.handover', { to: to || t('scores.nobody'), day: showDay(at) }),
      untrue && t('scores.hasNotLeft'),
    ]),
    line.as_task && t('scores.asTask'),
    line.self_set && t('scores.selfSet', { fields: line.self_set.map((field) => words.label(field)).join(', ') }),
    line.omitted && t('scores.omitted'),
  ]
  const stepsOf = (line: ScoreLine) =>
    (['mark', line.stated ? 'retract' : 'split'] as const).filter((kind) => sheet.may.includes(kind))
  const weighed: Column<ScoreLine>[] = [
    {
      id: 'product',
      header: t('scores.product'),
      value: ({ product, as_task: asTask, outcome }) =>
        product || (asTask || outcome === 'dropped' ? '–' : t('scores.untied')),
      detail: ({ product }) => sheet.products.find(({ code }) => code === product)?.name,
    },
    {
      id: 'weight',
      header: t('scores.weight'),
      kind: 'number',
      cell: (line) => points(line.product ? line.weight : null),
    },
  ]
  const columns: Column<ScoreLine>[] = [
    {
      id: 'work',
      header: t('scores.work'),
      value: (line) => lineName(line, words),
      detail: (line) =>
        line.subject
          ? line.kind && dotted(words.label(line.kind), numberOf(line))
          : line.record && t('scores.noSubject'),
    },
    {
      id: 'day',
      header: t('scores.day'),
      sortable: 'asc',
      value: (line) => line.day_ms,
      cell: (line) => line.day_ms && showDay(line.day_ms),
    },
    ...(sheet.score === undefined ? [] : weighed),
    {
      id: 'outcome',
      header: t('scores.outcomeOf'),
      sortable: 'asc',
      value: ({ outcome, counts, no_ending: noEnding }) =>
        noEnding
          ? t('scores.noEnding')
          : t(outcome === 'handed_over' && counts ? 'scores.handedUnfinished' : `scores.outcome.${outcome}`),
      detail: (line) => dotted(...remarks(line)),
    },
    {
      id: 'steps',
      header: '',
      kind: 'actions',
      cell: (line) =>
        stepsOf(line).map((kind) => (
          <Button key={kind} variant="subtle" size="compact-sm" onClick={() => onStep?.({ kind, line })}>
            {t(`scores.steps.${kind}`)}
          </Button>
        )),
    },
  ]
  return (
    <Table
      label={label}
      columns={columns}
      rows={lines}
      rowKey={({ key }) => key}
      href={({ collection, record }) => collection && record && paths.record(collection, record)}
      empty={t('scores.noWork')}
    />
  )
}
