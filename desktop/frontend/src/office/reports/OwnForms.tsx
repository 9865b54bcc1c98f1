// The workbooks that an office fills in for others than its province: their list, and what is done with one.
import { Button, NativeSelect } from '@mantine/core'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useAcceptRecord, useApi, useSchema, useSearchPage } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { linksTo, textIn } from '../../base/schema/fields'
import { FormDialog } from '../../base/ui/Form'
import { MoreMenu } from '../../base/ui/MoreMenu'
import { Card } from '../../base/ui/Page'
import { Link, navigate, paths } from '../../base/ui/router'
import { Table } from '../../base/ui/Table'
import { outgoing } from '../documents/outgoing/proposals'
import { Facts } from './Facts'
import type { useReportChange } from './queries'
import { type Report, reportsCalls } from './calls'
import { reportsPaths } from './paths'
import { reportsTexts } from './texts'

export function useOwnForms(enabled = true) {
  const api = useApi(reportsCalls)
  return useQuery({ queryKey: ['records', 'own-forms'], queryFn: () => api.ownForms(), enabled })
}

export function OwnForms({ nameWidth }: { nameWidth: `${number}%` }) {
  const { t } = useWords(reportsTexts)
  const { data, error } = useOwnForms()
  if (!data?.length && error === null) return null
  return (
    <Card flush title={t('reports.own.title')}>
      <Table
        hideHeader
        label={t('reports.own.title')}
        columns={[
          { id: 'title', header: t('reports.name'), width: nameWidth, value: ({ title }) => title },
          { id: 'facts', header: t('reports.tie.state'), cell: (report) => <Facts report={report} /> },
        ]}
        rows={data}
        error={error}
        rowKey={({ id }) => id}
        href={({ id }) => reportsPaths.report(id)}
      />
    </Card>
  )
}

type Props = { report: Report; editing: boolean; change: ReturnType<typeof useReportChange> }

/** A removed form stays on the screen, so that a slip of the hand is undone in the same place. */
export function OwnActions({ report, editing, change }: Props) {
  const { t } = useWords(reportsTexts)
  const api = useApi(reportsCalls)
  const client = useQueryClient()
  const [attaching, setAttaching] = useState(false)
  const remove = (removed: boolean) =>
    change.mutate(() => api.removeOwnForm(report.id, removed), {
      onSuccess: () => void client.invalidateQueries({ queryKey: ['records', 'own-forms'] }),
    })
  if (report.closed) return <Button onClick={() => remove(false)}>{t('reports.own.restore')}</Button>
  return (
    <>
      <MoreMenu actions={[{ label: t('reports.own.remove'), run: () => remove(true), destroys: true }]} />
      {!editing && <Button onClick={() => setAttaching(true)}>{t('reports.own.attach')}</Button>}
      {attaching && <AttachDialog report={report} close={() => setAttaching(false)} />}
    </>
  )
}

/** Offers the outgoing documents that are still drafts. One that answers the form's source is chosen already. */
function AttachDialog({ report: { id, title, source }, close }: { report: Report; close: () => void }) {
  const { t } = useWords(reportsTexts)
  const api = useApi(reportsCalls)
  const accept = useAcceptRecord()
  const schema = useSchema().data
  const link = schema && source && linksTo(schema, source.collection).find((to) => to.collection.id === outgoing)?.name
  const found = useSearchPage(outgoing, { filters: [{ field: 'TrangThai', op: 'eq', value: 'draft' }], limit: 100 })
  const drafts = found.data?.items ?? []
  const [picked, setPicked] = useState<string>()
  const chosen = drafts.find((draft) =>
    picked === undefined ? link !== undefined && draft.values[link] === source?.record : draft.id === picked,
  )
  const attach = useMutation({
    mutationFn: async (to: string) => {
      const [reply, workbook] = await Promise.all([api.record(outgoing, to), api.reportWorkbook(id, {})])
      const name = `${title.replace(/[\\/:*?"<>|]/g, '-').slice(0, 100)}.xlsx`
      return api.attachFile(reply, new File([workbook], name, { type: workbook.type }))
    },
    onSuccess: (reply) => {
      accept(reply)
      navigate(paths.record(outgoing, reply.id))
    },
  })
  return (
    <FormDialog
      title={t('reports.own.attach')}
      busy={attach.isPending}
      error={attach.error ?? found.error}
      disabled={chosen === undefined}
      submitLabel={t('reports.own.attachDo')}
      onClose={close}
      onSubmit={() => chosen && attach.mutate(chosen.id)}
    >
      <NativeSelect
        label={t('reports.own.reply')}
        value={chosen?.id ?? ''}
        data={[
          { value: '', label: '' },
          ...drafts.map((draft) => ({ value: draft.id, label: textIn(draft.values, 'TrichYeu') })),
        ]}
        onChange={(event) => setPicked(event.currentTarget.value)}
      />
      <Link to={paths.new(outgoing) + (link ? `?from=${link}/${source?.record}` : '')}>{t('reports.own.write')}</Link>
    </FormDialog>
  )
}
