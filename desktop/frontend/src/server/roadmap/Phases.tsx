// How many communes are in each phase, as bars, and the criteria that wait behind the page's link.
import { showCount } from '../../base/format/number'
import { useWords } from '../../base/i18n'
import { Bar } from '../../base/ui/Chart'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Link } from '../../base/ui/router'
import { Topic } from '../../office/overview/Method'
import { Table, type Column } from '../../base/ui/Table'
import { roadmapPaths } from './paths'
import { useProgress } from './queries'
import { bounds } from './words'
import type { Phase } from './calls'
import { roadmapTexts } from './texts'

/** `hardest` counts those of the communes that are in region III. `linked` is for another page than the roadmap's. */
type Props = { phases: Phase[]; counts: number[]; hardest: number[]; linked?: boolean }

export function Phases({ phases, counts, hardest, linked = false }: Props) {
  const { t, label, language } = useWords(roadmapTexts)
  const title = t(linked ? 'roadmap.byPhaseElsewhere' : 'roadmap.byPhase')
  const number = (id: string, header: string, of: number[], width = 'fit'): Column<Phase> => ({
    id,
    header,
    kind: 'number',
    width,
    cell: (_, i) => showCount(of[i] ?? 0, language),
  })
  const columns: Column<Phase>[] = [
    { id: 'name', header: t('roadmap.phaseField'), cell: (phase, i) => `${i + 1} · ${label(phase.label)}` },
    {
      id: 'bar',
      header: '',
      width: linked ? '28%' : '14%',
      cell: (_, i) => <Bar value={counts[i] ?? 0} most={Math.max(...counts)} />,
    },
    number('communes', t('progress.communes'), counts, linked ? 'fit' : '4.5em'),
    ...(linked ? [] : [number('hardest', t('progress.region_iii'), hardest, '7em')]),
  ]
  return (
    <Card flush title={title} aside={linked && <Link to={roadmapPaths.roadmap}>{t('progress.byProvince')}</Link>}>
      <Table hideHeader={linked} label={title} columns={columns} rows={phases} rowKey={(_, i) => i} data-phases />
    </Card>
  )
}

export function CountryPhases({ linked = false }: { linked?: boolean }) {
  const { data, error } = useProgress()
  if (data?.total === undefined) return error !== null && <ProblemNote error={error} />
  const { region_iii: hardest, others } = data.total
  const counts = hardest.phases.map((n, i) => n + (others.phases[i] ?? 0))
  return <Phases phases={data.phases} counts={counts} hardest={hardest.phases} linked={linked} />
}

/** For the page's `Method`: what a commune needs for each phase, and has to show in it. */
export function Criteria({ phases }: { phases: Phase[] }) {
  const { t, label } = useWords(roadmapTexts)
  return phases.map((phase, i) => (
    <Topic key={i} title={`${i + 1} · ${label(phase.label)}`} open>
      {(['needs', 'proof'] as const)
        .filter((part) => phase[part].length > 0)
        .map((part) => (
          <div key={part}>
            <small>{t(`roadmap.${part}`)}</small>
            {phase[part].map((check) => (
              <div key={check.id}>{`${label(check.label)}: ${bounds(check, t)}`}</div>
            ))}
          </div>
        ))}
    </Topic>
  ))
}
