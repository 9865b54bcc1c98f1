// The first page of a province's administrator: all communes in one table, the worst first, with the map beside it.
import { Button } from '@mantine/core'
import { useMediaQuery } from '@mantine/hooks'
import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react'
import { useRights } from '../../base/api/queries'
import { folded } from '../../base/format/fold'
import { useWords } from '../../base/i18n'
import { Beside } from '../../base/ui/Beside'
import { sortRows, type Column } from '../../base/ui/columns'
import { Card, Page } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { Link } from '../../base/ui/router'
import { Table } from '../../base/ui/Table'
import { TableExport } from '../../base/ui/TableExport'
import { TabBar, Tabs } from '../../base/ui/Tabs'
import { useAtCentre } from '../../feature/network/level'
import { Findings } from '../../office/overview/Findings'
import { MainFigures } from '../../office/overview/MainFigures'
import { overviewTexts } from '../../office/overview/texts'
import { FindBar } from '../../office/dossiers/reception/today/FindBar'
import { useAnswer } from '../../office/dossiers/suggest/questions'
import { provincePaths } from '../province/paths'
import { FromCentre } from '../centre/relay/FromCentre'
import { show, useShown } from './address'
import type { ProvinceOffices } from './calls'
import { figureColumns, mainColumns, phoneColumn } from './columns'
import { CutDialog, type Lost } from './Lost'
import { Announce, Notices } from './Notices'
import css from './offices.module.css'
import { watchPaths } from './paths'
import { isStep, rowsUnder, states, steps, toRows, type Row, type Tab } from './rows'
import { isFilter, readSearch } from './search'
import { Step } from './Step'
import { CountryProgress, Questions, Rollout, ServerFacts } from './summaries'
import { watchTexts } from './texts'
import { Tiles } from './Tiles'
import { useCommunes, useNextSteps, useOffices } from './useOffices'
import { Waiting } from './Waiting'

export function OfficesPage() {
  const { t } = useWords(watchTexts)
  const offices = useOffices()
  if (offices.isError) return <ProblemNote error={offices.error} />
  if (offices.data === undefined) return <Reading />
  if (offices.data.offices.length > 0) return <Province province={offices.data} />
  return (
    <Page title={t('offices.none')} tabTitle={t('offices.title')}>
      <Waiting province={offices.data} />
      <FromCentre />
      <p className={css.soft}>{t('offices.noneHint')}</p>
      <div>
        <Invite />
      </div>
    </Page>
  )
}

function Invite() {
  const { t } = useWords(watchTexts)
  return (
    <Button component={Link} to={provincePaths.communes}>
      {t('offices.invite')}
    </Button>
  )
}

const tabs: Tab[] = ['all', ...states, ...steps]

/** A map of more communes than this would push the waiting work off the screen, so it stands below that work. */
const smallMap = 70

function Province({ province }: { province: ProvinceOffices }) {
  const { t } = useWords(overviewTexts, watchTexts)
  const shown = useShown()
  const atCentre = useAtCentre()
  const seesFigures = useRights().may('figures')
  // Below this width the side column follows the long table, where nobody would see the work that waits.
  const isWide = useMediaQuery('(min-width: 1200px)', false, { getInitialValueInEffect: false })
  const communes = useCommunes().data?.communes
  const rollout = useNextSteps(province.offices)
  const nextSteps = rollout.data?.communes
  const all = useMemo(() => toRows({ province, communes, nextSteps }, t), [province, communes, nextSteps, t])
  const text = shown.q.trim()
  const found = useMemo(() => search(all, text, province.now_ms), [all, text, province.now_ms])
  // The name of a state stays a filter, even if no office is in that state.
  const matches = found.length > 0 || isFilter(text)
  const answer = useAnswer(text, !matches)
  const rows = answer.readings.length > 0 || answer.refusal !== undefined ? all : found
  const waiting = (
    <>
      <Waiting province={province} />
      <FromCentre />
    </>
  )
  const map = <Tiles rows={all} now={province.now_ms} by={atCentre ? 'state' : shown.by} />
  const hasSmallMap = Math.max(province.offices.length, communes?.length ?? 0) <= smallMap
  const aside = shown.view !== 'table' && (
    <>
      {!atCentre && hasSmallMap && map}
      {isWide && waiting}
      {!atCentre && !hasSmallMap && map}
      {seesFigures && (
        <Card flush title={t('offices.notable')}>
          <Findings folded />
        </Card>
      )}
      {atCentre && seesFigures && <CountryProgress />}
      <Notices province={province} />
      <Rollout offices={province.offices} query={rollout} />
      <ServerFacts province={province} />
      {atCentre ? map : <Questions />}
    </>
  )
  return (
    <Page
      title={t('offices.title')}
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
            onText: (q) => show({ q, tab: 'all' }),
          }}
        />
      }
      actions={
        <>
          {!atCentre && <Announce province={province} />}
          <Invite />
        </>
      }
    >
      {atCentre && seesFigures && text === '' && (
        <div className={css.above} data-country>
          <MainFigures title={t('figures.province')} />
        </div>
      )}
      {!isWide && text === '' && <div className={css.above}>{waiting}</div>}
      {province.offices.some(({ attention_incomplete: incomplete }) => incomplete === true) && (
        <p className={`${css.above} ${css.soft}`}>{t('attention.incomplete')}</p>
      )}
      <Communes
        rows={rows}
        now={province.now_ms}
        aside={aside}
        status={text !== '' && matches ? t('offices.found', { n: found.length }) : ''}
        empty={t(matches ? 'offices.nothing' : 'offices.noName')}
      />
    </Page>
  )
}

/** A commune that hasn't joined has only its name to be found by. */
function search(rows: Row[], text: string, now: number): Row[] {
  const [fits, name] = [readSearch(text), isFilter(text) ? null : folded(text)]
  return rows.filter((row) => (row.office ? fits(row.office, now) : name !== null && folded(row.name).includes(name)))
}

type CommunesProps = { rows: Row[]; now: number; aside: ReactNode; status: string; empty: string }

function Communes({ rows, now, aside, status, empty }: CommunesProps) {
  const { t } = useWords(watchTexts)
  const shown = useShown()
  const atCentre = useAtCentre()
  const [lost, setLost] = useState<Lost | null>(null)
  const chosen = tabs.find((tab) => tab === shown.tab) ?? 'all'
  const count = (tab: Tab) => rowsUnder(tab, rows).length
  const detailed = shown.view === 'table'
  useFocusOnTab(`${chosen} ${shown.view}`)
  // A province sends no heartbeats, so the centre knows nothing of its disks, backups or unsent saves.
  const figures = figureColumns(t).filter(({ id }) => !atCentre || id === 'machines')
  const columns: Column<Row>[] = [
    ...mainColumns(now, t),
    ...figures.map((column) => (detailed ? column : { ...column, only: 'export' as const })),
  ]
  const step: Column<Row> = {
    id: 'step',
    header: '',
    kind: 'actions',
    cell: ({ office, reason: { tab, item } }) =>
      office !== undefined &&
      (item !== undefined || tab === 'needs' || isStep(tab)) && <Step office={office} item={item} revoke={setLost} />,
  }
  const sort = { column: shown.sort, desc: shown.desc === '1' }
  const listed = sortRows(rowsUnder(chosen, rows), columns, sort)
  // The tab of new and revoked communes names only what it holds.
  const [idle, ...otherIdle] = new Set(rowsUnder('idle', rows).map(({ reason }) => reason.text))
  const nameOf = (tab: Tab) => {
    if (tab === 'idle' && idle !== undefined && otherIdle.length === 0) return idle
    return isStep(tab) ? t(`nextSteps.step.${tab}`) : t(`offices.tab.${tab}`)
  }
  const title = chosen === 'all' ? t('offices.title') : `${t('offices.title')}: ${nameOf(chosen)}`
  return (
    <>
      <TabBar
        end={
          <>
            <span role="status" className={css.soft}>
              {status}
            </span>
            <Button variant="subtle" onClick={() => show({ view: detailed ? '' : 'table' })}>
              {t(detailed ? 'offices.fewerColumns' : 'offices.moreColumns')}
            </Button>
            {listed.length > 0 && <TableExport title={title} columns={[...columns, phoneColumn(t)]} rows={listed} />}
          </>
        }
      >
        <Tabs
          name={t('offices.column.state')}
          options={tabs.filter(
            (tab) => tab === 'all' || tab === 'needs' || tab === chosen || (!isStep(tab) && count(tab) > 0),
          )}
          chosen={chosen}
          words={nameOf}
          count={count}
          choose={(tab) => show({ tab })}
          tabProps={(tab) => ({ 'data-tab': tab, 'data-late': tab === 'needs' && count(tab) > 0 })}
        />
      </TabBar>
      <Beside aside={aside}>
        <Table
          label={title}
          className={css.communes}
          data-detailed={detailed || undefined}
          columns={detailed ? columns : [...columns, step]}
          rows={listed}
          empty={empty}
          rowKey={({ code }) => code}
          href={({ code, name, office }) => (office ? watchPaths.office(code) : provincePaths.commune(name))}
          rowProps={({ code, office }) => ({ 'data-commune': code, tone: office ? undefined : 'muted' })}
          sort={sort}
          onSort={({ column, desc }) => show({ sort: column, desc: desc ? '1' : '' })}
        />
      </Beside>
      {lost !== null && <CutDialog machine={lost} close={() => setLost(null)} />}
    </>
  )
}

/** A link beside or below the table can change the `view`. The focus then goes to its tab, and brings it into sight. */
function useFocusOnTab(view: string) {
  const before = useRef(view)
  useEffect(() => {
    if (before.current !== view && document.activeElement?.matches('input, button') !== true)
      document.querySelector<HTMLElement>('[data-tab][aria-pressed="true"]')?.focus()
    before.current = view
  }, [view])
}
