// The first page of a province's administrator: what needs a hand, who is silent and why, and all
// offices at a glance.
import { Button, NativeSelect } from '@mantine/core'
import { useMemo } from 'react'
import { useRights } from '../../base/api/queries'
import type { Office } from '../../base/api/types'
import { Link } from '../../base/ui/router'
import { Awaited } from '../../office/asks/cards'
import { Findings } from '../../office/overview/Findings'
import figures from '../../office/overview/kpi.module.css'
import { MainFigures } from '../../office/overview/MainFigures'
import { FromCentre } from '../relay/FromCentre'
import { OutdatedTotals } from '../../office/reports/OutdatedTotals'
import { useAnswer } from '../../office/suggest/questions'
import { FindBar } from '../../office/reception/today/FindBar'
import { useWords } from '../../base/i18n'
import { OpenDataReminder } from '../../citizens/opendata/Reminder'
import { sortRows } from '../../base/ui/columns'
import { Card, Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { Table } from '../../base/ui/Table'
import { TableExport } from '../../base/ui/TableExport'
import { useShown } from './address'
import { Advice } from './Advice'
import { byName, officeColumns } from './columns'
import { UnsentGraph } from './graphs'
import { Needs } from './Needs'
import { NextSteps } from './NextSteps'
import { Notices } from './Notices'
import css from './offices.module.css'
import { Quiet } from './Quiet'
import { isFilter, needsHand, readSearch } from './search'
import { colourings, Tiles } from './Tiles'
import { useAtCentre } from '../../feature/network/level'
import { CountryPhases } from '../roadmap/CountryRoadmap'
import { roadmapPaths } from '../roadmap/paths'
import { roadmapFirstTexts } from '../roadmap/texts.first'
import { useProgress } from '../roadmap/queries'
import { useAdvice, useOffices } from './useOffices'
import { heapOf } from './words'
import type { ProvinceOffices } from './calls'
import { provincePaths } from '../province/paths'
import { watchPaths } from './paths'
import { overviewTexts } from '../../office/overview/texts'
import { watchTexts } from './texts'

/** A province sends no heartbeats, so the centre knows nothing of its disks, backups or unsent saves. */
const centreColumns = ['name', 'state', 'last', 'machines', 'phone']

export function OfficesPage() {
  const { t } = useWords(watchTexts)
  const offices = useOffices()
  if (offices.isError) return <ProblemNote error={offices.error} />
  if (offices.data === undefined) return <Reading />
  if (offices.data.offices.length > 0) return <Province province={offices.data} />
  return (
    <Page title={t('offices.none')} tabTitle={t('offices.title')}>
      <Needs province={offices.data} />
      <FromCentre />
      <p className={css.soft}>{t('offices.noneHint')}</p>
      <div>
        <Button component={Link} to={provincePaths.communes}>
          {t('offices.invite')}
        </Button>
      </div>
    </Page>
  )
}

function Province({ province }: { province: ProvinceOffices }) {
  const { t } = useWords(overviewTexts, watchTexts)
  const [shown, change, reread] = useShown()
  const { offices, now_ms: now } = province
  const atCentre = useAtCentre()
  const columns = useMemo(
    () => officeColumns(now, t).filter(({ id }) => !atCentre || centreColumns.includes(id)),
    [now, t, atCentre],
  )
  const found = useMemo(() => {
    const fits = readSearch(shown.q)
    return sortRows(byName(offices.filter((office) => fits(office, now))), columns, {
      column: shown.sort,
      desc: shown.desc,
    })
  }, [offices, columns, now, shown.q, shown.sort, shown.desc])
  const text = shown.q.trim()
  // The name of a state stays a filter, even if no office is in that state.
  const matches = found.length > 0 || isFilter(text)
  const answer = useAnswer(text, !matches)
  const isQuestion = answer.readings.length > 0 || answer.refusal !== undefined
  const listing = !isQuestion && (text !== '' || shown.view === 'table')
  return (
    <Page
      title={t('offices.title')}
      lead={<Sentence offices={offices} />}
      width="full"
      focus={false}
      className={css.page}
      search={
        <FindBar
          leads
          filter={{
            label: t('offices.find'),
            hint: t('offices.hint'),
            text: shown.q,
            matches,
            onText: (q) => change({ q }),
            onOpened: reread,
          }}
        />
      }
    >
      {atCentre && !listing && <Country />}
      {listing ? (
        <Card
          flush
          title={<span role="status">{matches ? t('offices.found', { n: found.length }) : t('offices.title')}</span>}
          aside={
            <span className={css.tools}>
              {found.length > 0 && <TableExport title={t('offices.title')} columns={columns} rows={found} />}
              <Button size="compact-sm" variant="subtle" onClick={() => change({ q: '', view: 'tiles' })}>
                {t('offices.clear')}
              </Button>
            </span>
          }
        >
          <Table
            label={t('offices.title')}
            columns={columns}
            rows={found}
            empty={t(matches ? 'offices.nothing' : 'offices.noName')}
            rowKey={({ code }) => code}
            href={({ code }) => watchPaths.office(code)}
            rowProps={(office) => ({ 'data-heap': heapOf(office) })}
            sort={{ column: shown.sort, desc: shown.desc }}
            onSort={({ column, desc }) => change({ sort: column, desc })}
          />
        </Card>
      ) : (
        <div className={css.columns}>
          <div className={css.left}>
            <Needs province={province} />
            {!atCentre && <OutdatedTotals />}
            <FromCentre />
            <Findings />
            <Advice offices={offices} show={(q) => change({ q })} />
            <NextSteps offices={offices} show={(q) => change({ q })} />
            {!atCentre && <OpenDataReminder />}
            <Quiet province={province} show={(q) => change({ q })} />
            {!atCentre && <Awaited />}
          </div>
          <div className={css.right}>
            <Card
              flush
              title={t('offices.joined', { n: offices.length })}
              aside={
                !atCentre && (
                  <NativeSelect
                    aria-label={t('offices.by')}
                    value={shown.by}
                    onChange={(event) => change({ by: event.currentTarget.value })}
                    data={colourings.map((id) => ({ value: id, label: t(`offices.column.${id}`) }))}
                  />
                )
              }
            >
              <Tiles offices={offices} now={now} by={shown.by} />
              <p className={css.under}>
                <button type="button" className={css.link} onClick={() => change({ view: 'table' })}>
                  {t('offices.table')}
                </button>
                <Link to={provincePaths.communes}>{t('offices.notJoined')}</Link>
              </p>
            </Card>
            {!atCentre && <UnsentGraph days={province.unsent} />}
            {!atCentre && <Notices province={province} />}
          </div>
        </div>
      )}
    </Page>
  )
}

/** What the centre's first page leads with. */
function Country() {
  const { t } = useWords(overviewTexts, roadmapFirstTexts)
  if (!useRights().may('figures')) return null
  return (
    <div className={`${figures.page} ${figures.stack}`} data-country>
      <MainFigures set="province" title={t('figures.province')} />
      <h2>
        <Link to={roadmapPaths.roadmap}>{t('roadmap.title')}</Link>
      </h2>
      <CountryPhases />
    </div>
  )
}

/** How the province is, in one breath. */
function Sentence({ offices }: { offices: Office[] }) {
  const { t } = useWords(watchTexts)
  const count = (is: (office: Office) => boolean) => offices.filter(is).length
  const well = count((office) => heapOf(office) === 'well')
  const needs = count(needsHand)
  const advised = new Set(useAdvice().data?.flatMap(({ communes }) => communes)).size
  const atCentre = useAtCentre()
  // A query that is switched off still returns what a province's roadmap has read.
  const total = useProgress(atCentre).data?.total
  const silent = total === undefined || !atCentre ? 0 : total.region_iii.silent + total.others.silent
  const wellText = t(advised > 0 ? 'offices.machinesWell' : 'offices.well', { n: well })
  const rest = (['explained', 'late', 'new'] as const).flatMap((state) => {
    const n = count((office) => office.state === state && !needsHand(office))
    return n === 0 ? [] : [t(`offices.sum.${state}`, { n })]
  })
  return (
    <p className={css.sentence}>
      {needs > 0 && <b data-heap="bad">{t('offices.sum.needs', { n: needs })}</b>}{' '}
      {advised > 0 && <b data-heap="wait">{t('offices.sum.advised', { n: advised })} </b>}
      {silent > 0 && <b data-heap="wait">{t('offices.sum.silentAtCentre', { n: silent })} </b>}
      {well > 0 && <b>{well === offices.length ? t('offices.allWell') : wellText}</b>} {rest.join(' ')}
    </p>
  )
}
