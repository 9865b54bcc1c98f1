// The roadmap at the centre, which knows no single commune: the provinces' counts, and their target dates.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { useRights } from '../../base/api/queries'
import { dotted } from '../../base/format/text'
import { showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Dialog } from '../../base/ui/Dialog'
import { Card, Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { Table, type Column } from '../../base/ui/Table'
import { Tabs } from '../../base/ui/Tabs'
import { TableExport } from '../../base/ui/TableExport'
import { Method } from '../../office/overview/Method'
import { CatchingUp, CatchingUpMethod } from './CatchingUp'
import { CountryPhases, Criteria } from './Phases'
import { checkText, freshOnes, lacking, nextTarget } from './progress'
import { useProgress } from './queries'
import css from './roadmap.module.css'
import { SplitTable } from './Split'
import { TargetDialog, TargetTable } from './Targets'
import type { CommuneCounts, ProvinceProgress, RegionSplit, RoadmapProgress } from './calls'
import { roadmapTexts } from './texts'

export function CountryRoadmap() {
  const { t } = useWords(roadmapTexts)
  const { data, error } = useProgress()
  const manages = useRights().may('manage')
  const [openCode, setOpenCode] = useState('')
  const [targeted, setTargeted] = useState<string[] | null>(null)
  if (data === undefined) return error === null ? <Reading /> : <ProblemNote error={error} />
  const { total, phases, provinces } = data
  if (provinces.length === 0) return <Page title={t('roadmap.title')} lead={t('progress.nobody')} />
  const open = provinces.find(({ code }) => code === openCode)
  const targetButton = (codes: string[]) =>
    manages && <Button onClick={() => setTargeted(codes)}>{t('progress.setTarget')}</Button>
  const lead = (
    <Method>
      <Criteria phases={phases} />
      <CatchingUpMethod />
    </Method>
  )
  return (
    <Page title={t('roadmap.title')} lead={lead} width="full" className={css.page} actions={targetButton([])}>
      <div className={css.halves}>
        <CountryPhases />
        <CatchingUp />
      </div>
      <Provinces page={data} open={setOpenCode} />
      {total && (
        <Card flush title={t('progress.country')}>
          <SplitTable
            withoutPhases
            title={t('progress.country')}
            split={total}
            provinces={freshOnes(provinces)}
            phases={phases}
          />
        </Card>
      )}
      {open && targeted === null && (
        <Dialog title={open.name} size="xl" onClose={() => setOpenCode('')}>
          <CatchingUp province={open.code} />
          {open.targets.length > 0 && <TargetTable page={data} province={open} />}
          <div>{targetButton([open.code])}</div>
          {open.split && <SplitTable title={open.name} split={open.split} provinces={[open]} phases={phases} />}
        </Dialog>
      )}
      {targeted !== null && <TargetDialog page={data} chosen={targeted} close={() => setTargeted(null)} />}
    </Page>
  )
}

const hasTargets = ({ provinces }: RoadmapProgress) => provinces.some(({ targets }) => targets.length > 0)

/** The provinces' columns, which count all communes or only those of region III. */
function useColumns(page: RoadmapProgress, onlyHardest: boolean): Column<ProvinceProgress>[] {
  const { t, language } = useWords(roadmapTexts)
  const counted = ({ region_iii: hardest, others }: RegionSplit) => (onlyHardest ? [hardest] : [hardest, others])
  /** An export has the communes of region III in a second column. */
  const count = (id: string, header: string, of: (counts: CommuneCounts) => number): Column<ProvinceProgress>[] => [
    {
      id,
      header,
      kind: 'number',
      sortable: 'desc',
      value: ({ split }) => split && counted(split).reduce((sum, counts) => sum + of(counts), 0),
    },
    {
      id: `${id}/hardest`,
      header: dotted(header, t('progress.region_iii')),
      only: 'export',
      value: ({ split }) => split && of(split.region_iii),
    },
  ]
  const lacksMost = (...counts: CommuneCounts[]) => {
    const [most] = lacking(...counts)
    return (
      most &&
      `${most.n} ${t('roadmap.communes', { count: most.n })}: ${checkText(page.phases, most.check, t, language)}`
    )
  }
  return [
    {
      id: 'name',
      header: t('progress.province'),
      width: hasTargets(page) ? '13%' : '18%',
      sortable: 'asc',
      value: ({ name }) => name,
      detail: ({ split, day, stale, differs, own_roadmap: own }) =>
        split === undefined
          ? t('progress.notReporting')
          : dotted(
              day !== page.today && t('progress.countedOn', { day: showDate(day) }),
              stale && t('progress.stale'),
              differs === true && t('progress.differs'),
              own && t('progress.ownRoadmap'),
              split.region_iii.communes === 0 && t('progress.noRegion'),
            ),
    },
    ...(['communes', 'joined', 'well', 'silent'] as const).flatMap((id) =>
      count(id, t(`progress.${id}`), (counts) => counts[id]),
    ),
    ...page.phases.flatMap((_, i) =>
      count(`phase/${i}`, t('progress.phase', { n: i + 1 }), ({ phases }) => phases[i] ?? 0),
    ),
    {
      id: 'lacks',
      header: t('progress.lacksMost'),
      value: ({ split }) => split && lacksMost(...counted(split)),
    },
    {
      id: 'target',
      header: t('progress.nextTarget'),
      value: (province) => {
        const next = nextTarget(province)
        if (next === undefined) return province.targets.length > 0 ? t('progress.met') : ''
        const overdue = province.split !== undefined && next.day < page.today
        return dotted(t('progress.phase', { n: next.phase }), showDate(next.day), overdue && t('progress.overdue'))
      },
      detail: ({ targets, split }) =>
        targets.some(({ arrived }) => !arrived)
          ? t('progress.queued')
          : targets.length > 0 && !split && t('progress.unreadable'),
    },
  ]
}

function Provinces({ page, open }: { page: RoadmapProgress; open: (code: string) => void }) {
  const { t } = useWords(roadmapTexts)
  const [onlyHardest, setOnlyHardest] = useState(false)
  const columns = useColumns(page, onlyHardest).filter(({ id }) => id !== 'target' || hasTargets(page))
  const exported = useColumns(page, false)
  return (
    <Card
      flush
      title={t('progress.provinces')}
      aside={
        <div className={css.tools}>
          <Tabs
            name={t('progress.provinces')}
            options={[false, true]}
            chosen={onlyHardest}
            words={(only) => t(only ? 'progress.region_iii' : 'progress.allCommunes')}
            choose={setOnlyHardest}
          />
          <TableExport title={t('roadmap.title')} columns={exported} rows={page.provinces} />
        </div>
      }
    >
      <Table
        label={t('progress.provinces')}
        columns={columns}
        rows={page.provinces}
        rowKey={({ code }) => code}
        onOpen={({ code }) => open(code)}
      />
    </Card>
  )
}
