// Where a province joins the centre, and its administrator sees what goes there before it does.
import { Button, Checkbox } from '@mantine/core'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useState, type ReactNode } from 'react'
import { useApi } from '../../../base/api/queries'
import { dotted } from '../../../base/format/text'
import { showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { SentProgress } from '../../roadmap/Split'
import { Join } from '../../../peers/joining/provincejoin/JoinPage'
import css from '../../province/province.module.css'
import { Note } from '../../../base/ui/Note'
import { Card } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Table, type Column } from '../../../base/ui/Table'
import { type CentreList, uplinkCalls } from './calls'
import { provinceJoinCalls } from '../../../peers/joining/provincejoin/calls'
import { asksTexts } from '../../requests/texts'
import { uplinkTexts } from './texts'

type Waiting = CentreList['waiting'][number]

const lookMs = 3_000

/** Listing reads whole registers, so it is repeated only while something is on its way. */
const underWay = (list?: CentreList) =>
  list !== undefined && (list.figures_ms === 0 || (list.connected && list.unsent > 0))

export function SendPage() {
  const api = useApi(provinceJoinCalls, uplinkCalls)
  const joining = useQuery({ queryKey: ['joining'], queryFn: api.joining }).data
  // The list is another member's, or there is none any more: the part above says which.
  const elsewhere = joining?.province === '' && joining.why !== null
  const list = useQuery({
    queryKey: ['centre'],
    queryFn: api.forCentre,
    refetchInterval: ({ state }) => underWay(state.data) && lookMs,
    refetchOnWindowFocus: false,
  })
  return (
    <Join>
      {!elsewhere && list.isError && <ProblemNote error={list.error} />}
      {!elsewhere && list.data && <Figures list={list.data} />}
      {!elsewhere && list.data && <SentProgress />}
      {!elsewhere && list.data && <Records list={list.data} renew={list.refetch} />}
    </Join>
  )
}

function Figures({ list }: { list: CentreList }) {
  const { t, label } = useWords(uplinkTexts)
  return (
    <Card title={t('centre.figures')} data-figures={list.figures_ms > 0}>
      {list.figures_ms > 0 && (
        <p role="status">
          {t('centre.figuresAt', { at: showMoment(list.figures_ms) })}{' '}
          {t(list.unsent === 0 ? 'centre.arrived' : list.connected ? 'centre.sending' : 'centre.noLine')}
        </p>
      )}
      <details>
        <summary>{t('centre.counts', { n: list.counts.length })}</summary>
        <p>{t('centre.figuresHow')}</p>
        <p className={css.soft}>{list.counts.map(label).join('; ')}</p>
      </details>
    </Card>
  )
}

function Records({ list, renew }: { list: CentreList; renew: () => Promise<unknown> }) {
  const { t, label } = useWords(uplinkTexts)
  const api = useApi(uplinkCalls)
  // Nothing is chosen for her: what comes into the list while she reads it stays.
  const [chosen, setChosen] = useState<string[]>([])
  const send = useMutation({ mutationFn: api.sendToCentre, onSuccess: () => setChosen([]), onSettled: renew })
  const marks = list.waiting.map(({ mark }) => mark)
  const going = marks.filter((mark) => chosen.includes(mark))
  const stayed = send.isSuccess ? send.variables.length - send.data.sent : 0
  const choice = ({ mark, commune, register, again }: Waiting) => (
    <Checkbox
      label={commune}
      aria-label={`${commune}, ${register}`}
      description={again && t('centre.again')}
      checked={chosen.includes(mark)}
      onChange={(e) =>
        setChosen(e.currentTarget.checked ? [...chosen, mark] : chosen.filter((other) => other !== mark))
      }
    />
  )
  const button = marks.length > 0 && (
    <Button disabled={going.length === 0} loading={send.isPending} onClick={() => send.mutate(going)}>
      {going.length === 0 ? t('centre.sendChosen') : t('centre.send', { n: going.length })}
    </Button>
  )
  return (
    <Card title={t('centre.waiting')} aside={button}>
      <details>
        <summary>{t('centre.fields')}</summary>
        <p>{t('centre.waitingHow')}</p>
        {list.marked.map((one) => (
          <p key={one.label.vi} className={css.soft}>
            <b>{label(one.label)}:</b> {one.fields.map(label).join(', ')}
          </p>
        ))}
      </details>
      {send.isError && <ProblemNote error={send.error} />}
      {send.isSuccess && (
        <Note tone={stayed > 0 ? 'wait' : 'plain'} alert>
          {t('centre.sent', { n: send.data.sent })} {stayed > 0 && t('centre.stayed', { n: stayed })}
        </Note>
      )}
      {list.figures_ms > 0 && (
        <p data-sent={list.sent}>{t('centre.standing', { sent: list.sent, waiting: marks.length + list.more })}</p>
      )}
      {marks.length > 0 && (
        <Checkbox
          label={t('centre.all', { n: marks.length })}
          checked={going.length === marks.length}
          onChange={(e) => setChosen(e.currentTarget.checked ? marks : [])}
        />
      )}
      {[...new Set(list.waiting.map(({ register }) => register))].map((name) => (
        <OfRegister
          key={name}
          name={name}
          records={list.waiting.filter(({ register }) => register === name)}
          choice={choice}
        />
      ))}
    </Card>
  )
}

type OfRegisterProps = { name: string; records: Waiting[]; choice: (record: Waiting) => ReactNode }

function OfRegister({ name, records, choice }: OfRegisterProps) {
  const { t } = useWords(asksTexts)
  const rows = records.map((record) => ({ ...record, fields: fieldsOf(record.text) }))
  const labels = [...new Set(rows.flatMap(({ fields }) => [...fields.keys()]))]
  type Row = (typeof rows)[number]
  const columns: Column<Row>[] = [
    { id: 'commune', header: t('asks.commune'), width: 'fit', cell: choice },
    ...labels.map((header, i): Column<Row> => {
      const value = ({ fields }: Row) => fields.get(header) ?? ''
      const isCodeOrDate = rows.every((row) => /^[\d/: -]{0,20}$/.test(value(row)))
      return { id: `field${i}`, header, value, ...(isCodeOrDate && { width: 'fit' }) }
    }),
  ]
  return (
    <>
      <b>{name}</b>
      <Table
        label={name}
        columns={columns}
        rows={rows}
        rowKey={({ mark }) => mark}
        rowProps={({ mark }) => ({ 'data-mark': mark })}
      />
    </>
  )
}

/** The node gives a line for each field: its label, a colon and its value. Any other line continues a value. */
function fieldsOf(text: string): Map<string, string> {
  const fields = new Map<string, string>()
  let label = ''
  for (const line of text.split('\n').filter(Boolean)) {
    const end = line.indexOf(': ')
    if (end >= 0) label = line.slice(0, end)
    fields.set(label, dotted(fields.get(label), end < 0 ? line : line.slice(end + 2)))
  }
  return fields
}
