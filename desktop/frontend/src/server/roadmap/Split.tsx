// Region III beside the other communes. A province sees its own counts in the table in which the centre sees them.
import { capital } from '../../base/format/text'
import { showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Table, type Column } from '../../base/ui/Table'
import { useFigureWords } from '../../office/overview/words'
import { checkText, countedPeriod, groups, lacking, type Group } from './progress'
import { useProgress } from './queries'
import type { CommuneCounts, Phase, ProvinceProgress, RegionSplit } from './calls'
import { roadmapTexts } from './texts'

type Row = { id: string; name: string; value: (group: Group) => string; detail?: (group: Group) => string }

type TableProps = {
  title: string
  split: RegionSplit
  phases: Phase[]
  provinces: ProvinceProgress[]
  /** Set where the page has the communes of each phase in a table of their own. */
  withoutPhases?: boolean
}

export function SplitTable({ title, split, phases, provinces, withoutPhases = false }: TableProps) {
  const { t, label, language, plain, amount } = useFigureWords(roadmapTexts)
  const count = (id: string, name: string, of: (counts: CommuneCounts) => number | undefined): Row => ({
    id,
    name,
    value: (group) => plain(of(split[group]) ?? 0),
  })
  const figures = [...(split.gap ? [split.gap.figure] : []), ...split.figures]
  const rows: Row[] = [
    {
      id: 'joined',
      name: t('progress.joined'),
      value: (group) => t('progress.of', { n: plain(split[group].joined), all: plain(split[group].communes) }),
    },
    ...(['well', 'silent'] as const).map((id) => count(id, t(`progress.${id}`), (counts) => counts[id])),
    ...(withoutPhases ? [] : phases).map((_, i) =>
      count(`phase/${i}`, t('progress.phase', { n: i + 1 }), (counts) => counts.phases[i]),
    ),
    ...figures.map((figure): Row => ({
      id: figure.id,
      name: label(figure.label),
      value: (group) => amount(figure[group].now, figure.unit),
      detail: (group) => t('progress.before', { value: amount(figure[group].before, figure.unit) }),
    })),
  ]
  const unmet = lacking(split.region_iii, split.others).map(({ check }) =>
    count(check, checkText(phases, check, t, language), ({ lacks }) => lacks[check]),
  )
  const columns = (header: string): Column<Row>[] => [
    { id: 'name', header, width: '55%', value: ({ name }) => name },
    ...groups.map((group): Column<Row> => ({
      id: group,
      header: t(`progress.${group}`),
      kind: 'number',
      value: ({ value }) => value(group),
      detail: ({ detail }) => detail?.(group),
    })),
  ]
  const period = figures.length > 0 && t('progress.period', { period: countedPeriod(provinces, t) })
  return (
    <>
      <Table label={title} columns={columns(t('progress.what'))} rows={rows} rowKey={({ id }) => id} footer={period} />
      {unmet.length > 0 && (
        <Table
          label={t('progress.lacks')}
          columns={columns(t('progress.lacks'))}
          rows={unmet}
          rowKey={({ id }) => id}
        />
      )}
    </>
  )
}

/** At a province: what the centre is told about its roadmap. */
export function SentProgress() {
  const { t } = useWords(roadmapTexts)
  const { data, error } = useProgress()
  const own = data?.provinces[0]
  if (data === undefined || own?.split === undefined) return error && <ProblemNote error={error} />
  return (
    <Card title={t('progress.sent')}>
      <p>{t('progress.sentHow')}</p>
      <details>
        <summary>
          {data.preview ? t('progress.preview') : capital(t('progress.countedOn', { day: showDate(own.day) }))}
          {own.own_roadmap && ` · ${t('progress.ownRoadmap')}`}
        </summary>
        <SplitTable title={t('progress.sent')} split={own.split} provinces={[own]} phases={data.phases} />
      </details>
    </Card>
  )
}
