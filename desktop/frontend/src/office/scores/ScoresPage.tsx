// One table of the officers whose sheets somebody may see. An officer who sees only her own gets that at once.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useApi, useNode, useRights } from '../../base/api/queries'
import { useNow } from '../../base/api/useNow'
import { openingMonth, showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { Page } from '../../base/ui/Page'
import { Link, navigate } from '../../base/ui/router'
import { Table, type Column } from '../../base/ui/Table'
import { dotted } from '../../base/format/text'
import { ShortMark } from '../dossiers/portal/ShortLists'
import { CountsPage } from './CountsPage'
import { isYear, periodName, PeriodSelect, scoredMonths, usePoints } from './periods'
import { SetupPage } from './SetupPage'
import { SheetPage } from './SheetPage'
import { type ScoreRow, scoresCalls } from './calls'
import { scoresPaths } from './paths'
import { scoresTexts } from './texts'

type Props = { period?: string | undefined; officer?: string | undefined; show?: string | undefined }

export function ScoresPage({ period: named, officer, show }: Props) {
  const { may, known } = useRights()
  const role = useNode().data?.role
  const now = useNow()
  const period = named ?? (now === null ? null : openingMonth(now))
  if (period === null || !known || role === undefined) return null
  if (role === 'province') return <CountsPage period={period} />
  if (!may('read')) return <SetupPage />
  return officer === undefined ? <Officers period={period} /> : <SheetPage {...{ period, officer, show }} />
}

function Officers({ period }: { period: string }) {
  const { t } = useWords(scoresTexts)
  const api = useApi(scoresCalls)
  const manages = useRights().may('manage')
  const table = useQuery({ queryKey: ['records', 'scores', period], queryFn: () => api.scoreTable(period) })
  const columns = useColumns(period, table.data?.rows.some(({ score, locked }) => score ?? locked) === true)
  const [only, ...others] = table.data?.rows ?? []
  if (only !== undefined && others.length === 0 && !manages) return <SheetPage period={period} officer={only.officer} />
  const actions = (
    <>
      <ShortMark sources={table.data?.short_sources} />
      <PeriodSelect period={period} onChange={(next) => navigate(scoresPaths.scores(next))} />
      {manages && (
        <Button variant="default" onClick={() => navigate(scoresPaths.scores('setup'))}>
          {t('scores.setup')}
        </Button>
      )}
    </>
  )
  return (
    <Page title={t('scores.title')} lead={t('scores.evidence')} actions={actions} width="full" query={table}>
      {({ rows, catalogue, records_begin: begin }) => (
        <>
          {begin !== undefined && <Note tone="wait">{t('scores.recordsBegin', { day: showDate(begin) })}</Note>}
          {catalogue === '' && <Note tone="plain">{t('scores.noCatalogue')}</Note>}
          <Table
            label={`${t('scores.title')} · ${periodName(period, t)}`}
            columns={columns}
            rows={rows}
            rowKey={(row) => row.officer}
            href={(row) => scoresPaths.scores(period, row.officer)}
            exportable
            pageKeys
          />
        </>
      )}
    </Page>
  )
}

function useColumns(period: string, scored: boolean): Column<ScoreRow>[] {
  const { t } = useWords(scoresTexts)
  const points = usePoints()
  const number = (id: string, header: string, value: (row: ScoreRow) => number | null | undefined) =>
    ({ id, header, kind: 'number', sortable: 'desc', value, cell: (row) => points(value(row)) }) as Column<ScoreRow>
  const work = (['received', 'finished', 'late', 'open'] as const).map((id) => ({
    ...number(id, t(`scores.show.${id}`), (row) => row[id]),
    cell: (row: ScoreRow) =>
      row[id] === 0 ? 0 : <Link to={scoresPaths.scores(period, row.officer, id)}>{row[id]}</Link>,
    detail: (row: ScoreRow) => {
      const n = id === 'received' ? row.no_receipt : id === 'finished' && row.no_ending
      return n && <Link to={scoresPaths.scores(period, row.officer, 'unknown')}>{t('scores.unknownPart', { n })}</Link>
    },
  }))
  const details = [
    ...(['quantity', 'quality', 'timeliness'] as const).map((id) =>
      number(id, t(`scores.show.${id}`), ({ score }) => (score?.result === null ? null : score?.[id])),
    ),
    number('general', t('scores.general'), ({ score, status }) => (status === 'open' ? null : score?.general)),
  ]
  const ofMonth = [
    ...details.map((column) => ({ ...column, only: 'export' as const })),
    number('result', t('scores.result'), ({ score }) => score?.result),
    // Until she has scored herself, a total would only assume her general points.
    number('total', t('scores.total'), ({ score, status }) => (status === 'open' ? null : score?.total)),
  ]
  const ofYear: Column<ScoreRow>[] = [
    ...[1, 2, 3, 4].map((n) => number(`q${n}`, t('scores.quarter', { n }), (row) => row.quarters?.[n - 1])),
    number('months', t('scores.monthCount'), (row) => row.months && scoredMonths(row)),
    number('mean', t('scores.mean'), ({ score }) => score?.total),
    { id: 'grade', header: t('scores.grade'), value: ({ grade }) => grade && t(`scores.grades.${grade}`) },
  ]
  const status: Column<ScoreRow> = {
    id: 'status',
    header: t('scores.sheet'),
    sortable: 'asc',
    value: (row) => ((row.score ?? row.locked) ? t(`scores.status.${row.status}`) : t('scores.as.none')),
    detail: ({ objected, outdated }) => dotted(objected && t('scores.objected'), outdated && t('scores.outdatedShort')),
  }
  return [
    { id: 'name', header: t('scores.officer'), value: (row) => row.name, detail: (row) => row.department },
    { id: 'post', header: t('scores.post'), value: (row) => row.post, only: 'export' },
    { id: 'department', header: t('scores.department'), value: (row) => row.department, only: 'export' },
    ...(isYear(period) ? ofYear : [...work, ...(scored ? ofMonth : [])]),
    ...(scored ? [status] : []),
  ]
}
