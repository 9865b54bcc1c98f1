// The administrator's page for erasing personal data. It shows records by number, date and status, and names nobody.
import { Button, Group, TextInput } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useWrite } from '../base/api/queries'
import { pick, useWords } from '../base/i18n'
import { Part } from '../base/ui/Part'
import { Form, FormDialog } from '../base/ui/Form'
import { Note } from '../base/ui/Note'
import { Card, Loaded } from '../base/ui/Page'
import { Table, type Column } from '../base/ui/Table'
import { EraseDialog } from './EraseDialog'
import { RecordChoice, Unsearched, useChoice, useRecordName } from './RecordChoice'
import { type Candidate, type ErasureOverview, privacyCalls } from './calls'
import { privacyTexts } from './texts'

type Preview = (records: string[]) => void
type Request = ErasureOverview['requests'][number]
type Order = ErasureOverview['orders'][number]
type Term = ErasureOverview['terms'][number]

/** How often the page looks for machines' confirmations. */
const lookMs = 10_000

export function ErasurePage() {
  const { t } = useWords(privacyTexts)
  const api = useApi(privacyCalls)
  const overview = useQuery({ queryKey: ['erasures'], queryFn: api.erasures, refetchInterval: lookMs })
  const [previewed, setPreviewed] = useState<string[] | null>(null)
  const [done, setDone] = useState({ orders: 0, count: 0 })
  return (
    <Part title={t('settings.erasure')} hint={t('settings.erasureHint')}>
      {done.count > 0 && <Note tone="plain" title={t('privacy.done', { count: done.count })} alert />}
      <Search key={done.orders} preview={setPreviewed} />
      <Loaded query={overview}>
        {(data) => (
          <>
            {data.requests.length > 0 && <Requests requests={data.requests} preview={setPreviewed} />}
            <Orders orders={data.orders} preview={setPreviewed} />
            <Retention overview={data} preview={setPreviewed} />
          </>
        )}
      </Loaded>
      {previewed !== null && (
        <EraseDialog
          records={previewed}
          close={() => setPreviewed(null)}
          done={(count) => {
            setDone({ orders: done.orders + 1, count })
            setPreviewed(null)
          }}
        />
      )}
    </Part>
  )
}

function Search({ preview }: { preview: Preview }) {
  const { t } = useWords(privacyTexts)
  const api = useApi(privacyCalls)
  const [text, setText] = useState('')
  const search = useMutation({ mutationFn: (typed: string) => api.searchErasure(typed) })
  return (
    <Card title={t('privacy.findTitle')}>
      <Form
        inline
        mutation={search}
        disabled={text.trim() === ''}
        submitLabel={t('privacy.find')}
        onSubmit={() => search.mutate(text.trim())}
      >
        <TextInput
          label={t('privacy.findLabel')}
          autoComplete="off"
          maxLength={120}
          value={text}
          onChange={(event) => setText(event.currentTarget.value)}
        />
      </Form>
      {search.isSuccess && <Unsearched found={search.data} />}
      {search.isSuccess ? (
        <Found key={search.submittedAt} candidates={search.data.records} preview={preview} />
      ) : (
        <p>{t('privacy.findHint')}</p>
      )}
    </Card>
  )
}

function Found({ candidates, preview }: { candidates: Candidate[]; preview: Preview }) {
  const { t } = useWords(privacyTexts)
  const choice = useChoice(candidates)
  return (
    <>
      <RecordChoice candidates={candidates} {...choice} />
      {candidates.length > 0 && (
        <Group mt="xs">
          <Button disabled={choice.chosen.length === 0} onClick={() => preview(choice.chosen)}>
            {t('privacy.preview')}
          </Button>
        </Group>
      )}
    </>
  )
}

function Requests({ requests, preview }: { requests: Request[]; preview: Preview }) {
  const { t } = useWords(privacyTexts)
  const api = useApi(privacyCalls)
  const nameOf = useRecordName()
  const [dismissed, setDismissed] = useState<string | null>(null)
  const dismiss = useWrite(['erasures'], (id: string) => api.dismissErasureRequest(id), {
    onSuccess: () => setDismissed(null),
  })
  const columns: Column<Request>[] = [
    { id: 'at', header: t('privacy.at'), kind: 'moment', value: ({ at_ms: at }) => at, detail: ({ by }) => by },
    { id: 'records', header: t('privacy.record'), value: ({ records }) => records.map(nameOf).join(', ') },
    {
      id: 'actions',
      header: '',
      kind: 'actions',
      cell: ({ id, records }) => (
        <Group gap="xs" justify="flex-end" wrap="nowrap">
          <Button size="compact-sm" onClick={() => preview(records.map(({ ref }) => ref))}>
            {t('privacy.preview')}
          </Button>
          <Button size="compact-sm" variant="default" onClick={() => setDismissed(id)}>
            {t('privacy.dismiss')}
          </Button>
        </Group>
      ),
    },
  ]
  return (
    <Card title={t('privacy.requests')} flush>
      <Table label={t('privacy.requests')} columns={columns} rows={requests} rowKey={({ id }) => id} />
      {dismissed !== null && (
        <FormDialog
          title={t('privacy.dismiss')}
          submitLabel={t('privacy.dismiss')}
          mutation={dismiss}
          onClose={() => setDismissed(null)}
          onSubmit={() => dismiss.mutate(dismissed)}
        >
          <p>{t('privacy.dismissHint')}</p>
        </FormDialog>
      )}
    </Card>
  )
}

function Orders({ orders, preview }: { orders: Order[]; preview: Preview }) {
  const { t } = useWords(privacyTexts)
  const nameOf = useRecordName()
  const machine = ({ name, lost, program }: Order['waiting'][number]) => {
    if (lost) return t('privacy.lostMachine', { name })
    return program === undefined ? name : t('privacy.otherProgram', { name, program })
  }
  const state = ({ waiting, missed }: Order) => {
    const records = missed && t('privacy.missed', { records: missed.map(nameOf).join(', ') })
    return [waiting.map(machine).join(', '), records].filter(Boolean).join('. ') || t('privacy.allObeyed')
  }
  const columns: Column<Order>[] = [
    { id: 'at', header: t('privacy.at'), kind: 'moment', value: ({ at_ms: at }) => at, detail: ({ by }) => by },
    { id: 'reason', header: t('lost.reason'), value: ({ reason }) => reason, detail: ({ number }) => number },
    { id: 'records', header: t('privacy.count'), kind: 'number', value: ({ records }) => records },
    { id: 'waiting', header: t('privacy.waiting'), value: state },
    {
      id: 'actions',
      header: '',
      kind: 'actions',
      cell: ({ missed }) =>
        missed && (
          <Button size="compact-sm" onClick={() => preview(missed.map(({ ref }) => ref))}>
            {t('privacy.preview')}
          </Button>
        ),
    },
  ]
  return (
    <Card title={t('privacy.orders')} flush>
      <Table
        label={t('privacy.orders')}
        columns={columns}
        rows={orders}
        rowKey={({ number }) => number}
        empty={t('privacy.noOrders')}
        footer={orders.some(({ waiting }) => waiting.length > 0) && t('privacy.waitingHint')}
      />
    </Card>
  )
}

function Retention({ overview: { terms, expired }, preview }: { overview: ErasureOverview; preview: Preview }) {
  const { t, language } = useWords(privacyTexts)
  const termOf = ({ forever, years }: Term) => (forever ? t('privacy.forever') : t('privacy.years', { years }))
  const columns: Column<Term>[] = [
    { id: 'register', header: t('privacy.register'), value: ({ register }) => pick(register, language) },
    { id: 'term', header: t('privacy.term'), value: termOf, detail: ({ source }) => source },
    { id: 'expired', header: t('privacy.expired'), kind: 'number', value: (term) => term.expired || null },
  ]
  const propose = expired.length > 0 && (
    <Button size="compact-sm" onClick={() => preview(expired.map(({ ref }) => ref))}>
      {t('privacy.previewExpired', { count: expired.length })}
    </Button>
  )
  return (
    <Card title={t('privacy.term')} aside={propose} flush>
      <Table
        label={t('privacy.term')}
        columns={columns}
        rows={terms.filter(({ forever, years }) => forever || years > 0)}
        rowKey={({ register }) => register.vi}
        footer={t('privacy.termHint')}
      />
    </Card>
  )
}
