// A province's view: each commune's confirmed sheets and yearly grades, without names.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useRights } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { useNotice } from '../../base/ui/notices'
import { Page } from '../../base/ui/Page'
import { navigate } from '../../base/ui/router'
import { Table, type Column } from '../../base/ui/Table'
import { CatalogueDialog } from './CatalogueDialog'
import { isYear, periodName, PeriodSelect } from './periods'
import { grades } from './StepDialog'
import { type CatalogueFile, type ScoreCount, scoresCalls } from './calls'
import { scoresPaths } from './paths'
import { scoresTexts } from './texts'

export function CountsPage({ period }: { period: string }) {
  const { t } = useWords(scoresTexts)
  const api = useApi(scoresCalls)
  const notice = useNotice()
  const [sending, setSending] = useState(false)
  const counts = useQuery({ queryKey: ['records', 'scores', period], queryFn: () => api.scoreCounts(period) })
  const send = async (file: CatalogueFile) =>
    notice(t('scores.sent', { n: (await api.sendCatalogue(file)).products.length }))
  const number = (id: string, header: string, value: (row: ScoreCount) => number) =>
    ({ id, header, kind: 'number', sortable: 'desc', value }) as const
  const columns: Column<ScoreCount>[] = [
    { id: 'commune', header: t('scores.commune'), value: ({ name }) => name, sortable: 'asc' },
    ...(['submitted', 'confirmed'] as const).map((id) => number(id, t(`scores.status.${id}`), (row) => row[id])),
    ...(isYear(period) ? grades : []).map((id) => number(id, t(`scores.grades.${id}`), (row) => row.grades[id] ?? 0)),
  ]
  const actions = (
    <>
      <PeriodSelect period={period} onChange={(next) => navigate(scoresPaths.scores(next))} />
      {useRights().may('manage') && (
        <Button variant="default" onClick={() => setSending(true)}>
          {t('scores.send')}
        </Button>
      )}
    </>
  )
  return (
    <Page title={t('scores.title')} lead={t('scores.countsLead')} actions={actions}>
      <Table
        label={`${t('scores.title')} · ${periodName(period, t)}`}
        columns={columns}
        rows={counts.data?.communes}
        error={counts.error}
        rowKey={({ commune }) => commune}
        empty={t('scores.noCounts')}
        exportable
      />
      {sending && (
        <CatalogueDialog
          title={t('scores.send')}
          submitLabel={t('scores.sendNow')}
          look={api.previewProvinceCatalogue}
          send={send}
          onClose={() => setSending(false)}
        />
      )}
    </Page>
  )
}
