// The workbooks that an office fills in for others than its province: their list, and what is done with one.
import { Button, NativeSelect } from '@mantine/core'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useSendOnce } from '../../base/api/idempotency'
import { useAcceptRecord, useApi, useSchema, useSearchPage } from '../../base/api/queries'
import type { Values } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { linksTo, textIn } from '../../base/schema/fields'
import { FormDialog } from '../../base/ui/Form'
import { MoreMenu } from '../../base/ui/MoreMenu'
import { Card } from '../../base/ui/Page'
import { navigate, paths } from '../../base/ui/router'
import { Table } from '../../base/ui/Table'
import { usePrecedents } from '../documents/outgoing/OutgoingPage'
import { letter, openingFor, outgoing, signersOf, symbolFor } from '../documents/outgoing/proposals'
import { Facts } from './Facts'
import type { useReportChange } from './queries'
import { type Report, reportsCalls } from './calls'
import { reportsPaths } from './paths'
import { reportsTexts } from './texts'

export function useOwnForms(enabled = true, all = false) {
  const api = useApi(reportsCalls)
  return useQuery({ queryKey: ['records', 'own-forms', all], queryFn: () => api.ownForms(all), enabled })
}

export function OwnForms({ nameWidth }: { nameWidth: `${number}%` }) {
  const { t } = useWords(reportsTexts)
  const recent = useOwnForms()
  const [asked, setAsked] = useState(false)
  const showsAll = asked || recent.data?.length === 0
  const all = useOwnForms(showsAll, true)
  const { data, error } = showsAll && !all.isPending ? all : recent
  const more = (
    <Button variant="default" size="compact-sm" onClick={() => setAsked(true)}>
      {t('reports.own.allYears')}
    </Button>
  )
  if (!data?.length && error === null) return null
  return (
    <Card flush title={t('reports.own.title')} aside={!showsAll && more}>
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

/** Offers the outgoing drafts, and a new reply, which is chosen unless a draft answers the form's source already. */
function AttachDialog({ report: { id, title, source }, close }: { report: Report; close: () => void }) {
  const { t } = useWords(reportsTexts)
  const api = useApi(reportsCalls)
  const accept = useAcceptRecord()
  const once = useSendOnce()
  const schema = useSchema().data
  const precedents = usePrecedents()
  const link = schema && source && linksTo(schema, source.collection).find((to) => to.collection.id === outgoing)?.name
  const found = useSearchPage(outgoing, { filters: [{ field: 'TrangThai', op: 'eq', value: 'draft' }], limit: 100 })
  const drafts = found.data?.items ?? []
  const [picked, setPicked] = useState<string>()
  const chosen = picked ?? drafts.find((draft) => link && draft.values[link] === source.record)?.id ?? ''
  const makeReply = async () => {
    const recent = precedents?.recent ?? []
    const ofSource = link && {
      ...openingFor(await api.record(source.collection, source.record)),
      [link]: source.record,
    }
    const given: Values = { Loai: letter, TrichYeu: title, ...signersOf(recent, precedents?.office)[0], ...ofSource }
    const values = { ...given, KyHieu: symbolFor(textIn(given, 'Loai'), '', recent, schema) }
    const reply = await once(values, (key) => api.create(outgoing, values, key))
    accept(reply)
    setPicked(reply.id) // If attaching fails, the next try makes no second reply.
    return reply
  }
  const attach = useMutation({
    mutationFn: async () => {
      const workbook = await api.reportWorkbook(id, {})
      const reply = await (chosen === '' ? makeReply() : api.record(outgoing, chosen))
      const stem = title.replace(/[\\/:*?"<>|]/g, '-').slice(0, 100)
      // An earlier copy may have been edited by hand, so only the officer takes it off.
      const taken = new Set(reply.files?.map((file) => file.name))
      let name = `${stem}.xlsx`
      for (let n = 2; taken.has(name); n++) name = `${stem} (${n}).xlsx`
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
      disabled={found.data === undefined || schema === undefined || precedents === null}
      submitLabel={t('reports.own.attachDo')}
      onClose={close}
      onSubmit={() => attach.mutate()}
    >
      <NativeSelect
        label={t('reports.own.reply')}
        value={chosen}
        data={[
          { value: '', label: t('reports.own.write') },
          ...drafts.map((draft) => ({ value: draft.id, label: textIn(draft.values, 'TrichYeu') })),
        ]}
        onChange={(event) => setPicked(event.currentTarget.value)}
      />
    </FormDialog>
  )
}
