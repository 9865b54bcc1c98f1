// The list of reports, at an office and at the province.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { useApart, useNode, useRights, useSchema } from '../../base/api/queries'
import { navigate } from '../../base/ui/router'
import { openingMonth } from '../../base/format/time'
import { AskBar } from '../dossiers/reception/today/FindBar'
import { useWords } from '../../base/i18n'
import { Findings } from '../overview/Findings'
import { around } from '../overview/periods'
import { useNow } from '../../base/api/useNow'
import { useSeat } from '../../base/api/seat'
import { Card, Page } from '../../base/ui/Page'
import { Table, type Column } from '../../base/ui/Table'
import { RequestsLink } from '../people/hamletquestions/RequestsLink'
import { BeginDisaster } from './BeginDisaster'
import { Deadline, Facts } from './Facts'
import { OneReport } from './OneReport'
import { OwnForms } from './OwnForms'
import { periodicId, periodicKindOf, periodicKinds } from './periodic'
import { useOwnDisasters, useReports } from './queries'
import { RequestPage } from './RequestPage'
import type { Report } from './calls'
import { reportsPaths } from './paths'
import { overviewTexts } from '../overview/texts'
import { reportsTexts } from './texts'

export function ReportsPage({ id }: { id: string | undefined }) {
  if (id === undefined) return <List />
  // A periodic report keeps its page from one period to the next, so that typing a day doesn't lose the focus.
  return id === 'new' ? <RequestPage /> : <OneReport key={periodicKindOf(id) ?? id} id={id} />
}

/** The two lists stand one below the other, so their names are equally wide. */
const nameWidth = '45%'

function List() {
  const { t } = useWords(overviewTexts, reportsTexts)
  const { may } = useRights()
  const province = useSeat() === 'province'
  const joined = Boolean(useNode().data?.province)
  const reports = useReports(true, !province)
  const now = useNow()
  const [disaster, setDisaster] = useState(false)
  const columns: Column<NonNullable<typeof reports.data>[number]>[] = [
    {
      id: 'title',
      header: t('reports.name'),
      width: province ? '35%' : nameWidth,
      cell: ({ title, missing }) => (missing > 0 ? <b>{title}</b> : title),
    },
    {
      id: 'facts',
      header: t('asks.standing'),
      cell: (report) => (
        <Facts report={report} withDeadline={!province} withCount={false}>
          {province && <ApprovalState report={report} />}
        </Facts>
      ),
    },
  ]
  if (province)
    columns.push(
      { id: 'due', header: t('reports.deadline'), width: 'fit', cell: (report) => <Deadline report={report} /> },
      {
        id: 'answered',
        header: t('reports.answers'),
        kind: 'number',
        width: 'fit',
        cell: ({ answered, communes }) => t('reports.answered', { n: answered, of: communes }),
      },
    )
  const atCommune = useOwnDisasters() !== null
  const apart = useApart() // The form for disasters is the People's Committee's.
  const actions = may('write') && (
    <>
      <RequestsLink />
      {!apart && (joined || atCommune) && (
        <Button variant="default" onClick={() => setDisaster(true)}>
          {t('reports.disaster')}
        </Button>
      )}
      <Button variant={province ? 'filled' : 'default'} onClick={() => navigate(reportsPaths.report('new'))}>
        {t(province ? 'reports.request' : 'reports.own.begin')}
      </Button>
    </>
  )
  return (
    <Page title={t('reports.title')} actions={actions}>
      {/* This is the first page of a province's supervisor. */}
      {province && !may('manage') && (
        <div>
          <AskBar />
        </div>
      )}
      {province && !may('manage') && <Findings />}
      {(joined || Boolean(reports.data?.length)) && (
        <Table
          pageKeys
          hideHeader
          label={t('reports.title')}
          columns={columns}
          rows={reports.data}
          error={reports.error}
          empty={t(province ? 'reports.noneAsked' : 'reports.none')}
          rowKey={({ id }) => id}
          href={({ id }) => reportsPaths.report(id)}
        />
      )}
      {!province && <OwnForms nameWidth={nameWidth} />}
      {!province && now !== null && <Periodic month={openingMonth(now)} />}
      {disaster && now !== null && <BeginDisaster now={now} province={province} close={() => setDisaster(false)} />}
    </Page>
  )
}

function ApprovalState({ report }: { report: Report }) {
  const { t } = useWords(reportsTexts)
  if (report.approval === 'approved') return <span>{t('reports.centre.approved')}</span>
  return report.from_centre && report.answered > 0 && <b>{t(`reports.centre.${report.approval ?? 'waiting'}`)}</b>
}

function Periodic({ month }: { month: string }) {
  const { t } = useWords(reportsTexts)
  const collections = useSchema().data?.collections ?? []
  const kinds = periodicKinds.filter(({ register }) => collections.some(({ id }) => id === register))
  return (
    <Card flush title={t('reports.periodic.title')}>
      <Table
        hideHeader
        label={t('reports.periodic.title')}
        columns={[
          {
            id: 'title',
            header: t('reports.name'),
            width: nameWidth,
            value: ({ kind }) => t(`reports.periodic.${kind}`),
          },
          { id: 'about', header: t('reports.periodic.about'), value: ({ kind }) => t(`reports.periodic.${kind}About`) },
        ]}
        rows={kinds}
        empty={t('reports.periodic.none')}
        rowKey={({ kind }) => kind}
        href={({ kind }) => `${reportsPaths.report(periodicId(kind, around(`${month}-01`, 'month')))}?opening`}
      />
    </Card>
  )
}
