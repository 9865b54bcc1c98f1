// The residents whom a search on the review finds, whether or not the review names them.
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { Card } from '../../../base/ui/Page'
import { paths } from '../../../base/ui/router'
import { Table } from '../../../base/ui/Table'
import { residentsCalls } from '../residents/calls'
import { describe } from '../residents/residents'
import { residentsTexts } from '../residents/texts'
import { benefitsTexts } from './texts'

export function FoundPeople({ text }: { text: string }) {
  const { t } = useWords(benefitsTexts, residentsTexts)
  const api = useApi(residentsCalls)
  const found = useQuery({
    queryKey: ['records', 'residents', 'found', text],
    queryFn: ({ signal }) => api.findResidents(text, signal, true),
    placeholderData: keepPreviousData,
  })
  return (
    <Card flush title={t('benefits.found')}>
      <Table
        hideHeader
        label={t('benefits.found')}
        columns={[
          { id: 'name', header: t('benefits.person'), width: '22%', value: ({ name }) => name },
          { id: 'about', header: t('benefits.about'), value: (resident) => describe(resident, t) },
        ]}
        rows={found.data?.residents}
        error={found.error}
        empty={t('benefits.nobodyFound')}
        rowKey={({ id }) => id}
        href={({ id }) => paths.record('residents', id)}
      />
    </Card>
  )
}
