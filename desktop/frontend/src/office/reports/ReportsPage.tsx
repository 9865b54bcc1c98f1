// The list of reports, at an office and at the province.
import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { useSendOnce } from '../../base/api/idempotency'
import { useApi, useNode, useRights, useSchema } from '../../base/api/queries'
import type { Report } from '../../base/api/reports'
import { navigate, paths } from '../../base/ui/router'
import { openingMonth, readMoment, showMoment } from '../../base/format/time'
import { AskBar } from '../today/FindBar'
import { useWords } from '../../base/i18n'
import { Findings } from '../kpi/Findings'
import { around } from '../kpi/periods'
import { useNow } from '../../base/api/useNow'
import { useSeat } from '../../base/api/seat'
import { CommunePicker } from '../../feature/network/CommunePicker'
import { DateField } from '../../base/ui/DateField'
import { FormDialog } from '../../base/ui/Form'
import { Card, Page } from '../../base/ui/Page'
import { Table, type Column } from '../../base/ui/Table'
import { Facts } from './Facts'
import { OneReport } from './OneReport'
import { periodicId, periodicKindOf, periodicKinds } from './periodic'
import { useOwnDisasters, useReports } from './queries'
import { RequestPage } from './RequestPage'

export function ReportsPage({ id }: { id: string | undefined }) {
  if (id === undefined) return <List />
  // A periodic report keeps its page from one period to the next, so that typing a day doesn't lose the focus.
  return id === 'new' ? <RequestPage /> : <OneReport key={periodicKindOf(id) ?? id} id={id} />
}

function List() {
  const { t } = useWords()
  const { may } = useRights()
  const province = useSeat() === 'province'
  const joined = Boolean(useNode().data?.province)
  const reports = useReports()
  const now = useNow()
  const [disaster, setDisaster] = useState(false)
  const columns: Column<NonNullable<typeof reports.data>[number]>[] = [
    { id: 'title', header: t('reports.name'), cell: ({ title, missing }) => (missing > 0 ? <b>{title}</b> : title) },
    {
      id: 'facts',
      header: t('asks.standing'),
      cell: (report) => <Facts report={report}>{province && <ApprovalState report={report} />}</Facts>,
    },
  ]
  const atCommune = useOwnDisasters() !== null
  const actions = may('write') && (joined || atCommune) && (
    <>
      <Button variant="default" onClick={() => setDisaster(true)}>
        {t('reports.disaster')}
      </Button>
      {province && <Button onClick={() => navigate(paths.report('new'))}>{t('reports.request')}</Button>}
    </>
  )
  return (
    <Page title={t('reports.title')} actions={actions}>
      {/* This is the first page of a province's supervisor. */}
      {province && !may('manage') && <AskBar />}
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
          href={({ id }) => paths.report(id)}
        />
      )}
      {!province && now !== null && <Periodic month={openingMonth(now)} />}
      {disaster && now !== null && <BeginDisaster now={now} province={province} close={() => setDisaster(false)} />}
    </Page>
  )
}

function ApprovalState({ report }: { report: Report }) {
  const { t } = useWords()
  if (report.approval === 'approved') return <span>{t('reports.centre.approved')}</span>
  return report.from_centre && report.answered > 0 && <b>{t(`reports.centre.${report.approval ?? 'waiting'}`)}</b>
}

function Periodic({ month }: { month: string }) {
  const { t } = useWords()
  const collections = useSchema().data?.collections ?? []
  const kinds = periodicKinds.filter(({ register }) => collections.some(({ id }) => id === register))
  return (
    <Card flush title={t('reports.periodic.title')}>
      <Table
        plain
        hideHeader
        label={t('reports.periodic.title')}
        columns={[
          { id: 'title', header: t('reports.name'), value: ({ kind }) => t(`reports.periodic.${kind}`) },
          { id: 'about', header: t('reports.periodic.about'), value: ({ kind }) => t(`reports.periodic.${kind}About`) },
        ]}
        rows={kinds}
        empty={t('reports.periodic.none')}
        rowKey={({ kind }) => kind}
        href={({ kind }) => paths.report(periodicId(kind, around(`${month}-01`, 'month')))}
      />
    </Card>
  )
}

function BeginDisaster({ now, province, close }: { now: number; province: boolean; close: () => void }) {
  const { t } = useWords()
  const api = useApi()
  const once = useSendOnce()
  const [typed, setTyped] = useState(showMoment(now))
  const [communes, setCommunes] = useState<string[]>([])
  const began = readMoment(typed, 'moment', now)
  const begin = useMutation({
    mutationFn: (at: string) => once([at, communes], (key) => api.beginDisaster(at, communes, key)),
    onSuccess: ({ id }) => navigate(paths.report(id)),
  })
  return (
    <FormDialog
      title={t('reports.disaster')}
      onClose={close}
      mutation={begin}
      submitLabel={t(province ? 'reports.requestDo' : 'reports.begin')}
      onSubmit={() => began !== null && begin.mutate(began)}
    >
      <p>{t('reports.disasterHint')}</p>
      <DateField
        kind="moment"
        label={t('reports.began')}
        typed={typed}
        onType={setTyped}
        error={began === null && t('reports.needMoment')}
        data-autofocus
      />
      {province && <CommunePicker value={communes} onChange={setCommunes} />}
    </FormDialog>
  )
}
