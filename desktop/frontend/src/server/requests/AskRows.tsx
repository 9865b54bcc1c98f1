// What the province has asked, a row each. A row opens the state and replies of every office.
import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../base/api/queries'
import { folded } from '../../base/format/fold'
import { useWords } from '../../base/i18n'
import { useCommuneName } from '../../feature/network/useJoined'
import { Chip } from '../../base/ui/Chip'
import { Dialog } from '../../base/ui/Dialog'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { Table, type Column } from '../../base/ui/Table'
import { TableExport } from '../../base/ui/TableExport'
import { FilterInput } from '../../base/ui/FilterInput'
import css from './asks.module.css'
import { Due, Replies, Said } from './parts'
import { useSend } from './queries'
import { brief, countsText, officeText, replyText, states } from './words'
import { type Ask, type AskedOffice, asksCalls } from './calls'
import { watchPaths } from '../monitor/paths'
import { watchTexts } from '../monitor/texts'
import { asksTexts } from './texts'

export function AskRows({ asks }: { asks: Ask[] }) {
  const { t } = useWords(asksTexts)
  const [shown, setShown] = useState<Ask | null>(null)
  const standing = (ask: Ask) => {
    const office = ask.offices?.[0]
    if (office === undefined) return <small>{countsText(ask, t)}</small>
    const showsAnswer = ask.kind === 'question' && office.state === 'answered' && Boolean(office.replies?.length)
    return !showsAnswer && <small>{officeText(ask, office, t)}</small>
  }
  const columns: Column<Ask>[] = [
    { id: 'kind', header: t('asks.kindOf'), width: '110px', value: ({ kind }) => t(`asks.kind.${kind}`) },
    {
      id: 'text',
      header: t('asks.text'),
      cell: (ask) => (
        <div className={css.said}>
          {brief(ask.text)}
          {standing(ask)}
          <div className={css.replies}>
            <Replies office={ask.offices?.[0]} />
          </div>
        </div>
      ),
    },
    { id: 'due', header: t('asks.due'), kind: 'badge', width: 'fit', cell: (ask) => <Due ask={ask} /> },
  ]
  return (
    <>
      {asks.length > 0 && (
        <Table
          hideHeader
          className={css.rows}
          label={t('asks.sent')}
          columns={columns}
          rows={asks}
          rowKey={({ id }) => id}
          onOpen={setShown}
          rowProps={({ kind }) => ({ 'data-ask': kind })}
        />
      )}
      <Dialog
        size={900}
        opened={shown !== null}
        onClose={() => setShown(null)}
        title={shown !== null && t(`asks.kind.${shown.kind}`)}
      >
        {shown !== null && <EachOffice id={shown.id} />}
      </Dialog>
    </>
  )
}

const tones = { answered: 'ok', failed: 'bad', arrived: 'wait', queued: 'plain' } as const

const urgency = ({ state, troubled }: AskedOffice) => (troubled === true ? -1 : states.indexOf(state))

function EachOffice({ id }: { id: string }) {
  const { t, label } = useWords(asksTexts, watchTexts)
  const api = useApi(asksCalls)
  const nameOf = useCommuneName()
  const [find, setFind] = useState('')
  const { data: ask, error } = useQuery({
    queryKey: ['records', 'asks', 'one', id],
    queryFn: () => api.provinceAsk(id),
  })
  if (error !== null) return <ProblemNote error={error} />
  if (ask === undefined) return <Reading />
  const rows = (ask.offices ?? [])
    .map((office) => ({
      ...office,
      name: nameOf(office.commune),
      standing: officeText(ask, office, t),
      late: ask.overdue && office.state !== 'answered' ? t('asks.overdue') : '',
    }))
    .filter(({ name, standing, late }) => folded(`${name} ${standing} ${late}`).includes(folded(find.trim())))
    .sort((a, b) => urgency(a) - urgency(b) || a.name.localeCompare(b.name, 'vi'))
  const columns: Column<(typeof rows)[number]>[] = [
    { id: 'name', header: t('asks.commune'), width: 'fit', sortable: 'asc', value: ({ name }) => name },
    {
      id: 'state',
      header: t('asks.standing'),
      kind: 'badge',
      width: 'fit',
      sortable: 'asc',
      value: ({ standing, late }) => `${standing} ${late}`.trim(),
      cell: ({ state, troubled, standing, late }) => (
        <>
          <Chip tone={troubled === true ? 'bad' : tones[state]}>{standing}</Chip>{' '}
          {late !== '' && <Chip tone="bad">{late}</Chip>}
        </>
      ),
    },
    {
      id: 'reply',
      header: t('asks.reply'),
      value: ({ replies = [] }) =>
        replies
          .flatMap((reply) => [
            replyText(reply, t),
            ...(reply.report?.findings.map(({ finding }) => label(finding)) ?? []),
          ])
          .join('\n'),
      cell: (office) => <Replies office={office} />,
    },
  ]
  const title = t(`asks.kind.${ask.kind}`)
  return (
    <>
      <div className={css.head}>
        <Said text={ask.text} by={ask.by} at={ask.at_ms} />
        <Due ask={ask} />
      </div>
      <div className={css.buttons}>
        <FilterInput label={t('asks.find')} value={find} onChange={setFind} />
        <span className={css.grow}>{countsText(ask, t)}</span>
        <TableExport title={title} columns={columns} rows={rows} />
        {ask.open && <Withdraw id={id} />}
      </div>
      <Table
        label={title}
        columns={columns}
        rows={rows}
        rowKey={({ commune }) => commune}
        href={({ commune }) => watchPaths.office(commune)}
        empty={t('offices.nothing')}
      />
    </>
  )
}

function Withdraw({ id }: { id: string }) {
  const { t } = useWords(asksTexts)
  const withdraw = useSend(useApi(asksCalls).withdrawAsk)
  const [sure, setSure] = useState(false)
  return (
    <>
      {withdraw.isError && <ProblemNote error={withdraw.error} />}
      <Button
        variant={sure ? 'filled' : 'default'}
        disabled={withdraw.isPending}
        onBlur={() => setSure(false)}
        onClick={() => (sure ? withdraw.mutate(id) : setSure(true))}
      >
        {t(sure ? 'asks.withdrawSure' : 'asks.withdraw')}
      </Button>
    </>
  )
}
