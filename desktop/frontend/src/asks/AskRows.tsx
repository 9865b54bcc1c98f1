// What the province has asked, a row each. A row opens the state and replies of every office.
import { Button, TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import type { Ask } from '../api/asks'
import { useApi } from '../api/queries'
import { Link, paths } from '../app/router'
import shell from '../app/shell.module.css'
import { folded } from '../format/fold'
import { useWords } from '../i18n'
import node from '../node/node.module.css'
import offices from '../offices/offices.module.css'
import { useCommuneName } from '../province/useJoined'
import { ExportTable } from '../sheets/Export'
import { ProblemNote } from '../ui/ProblemNote'
import { Reading } from '../ui/Reading'
import css from './asks.module.css'
import { Badge, Dialog, Due, Replies, Said } from './parts'
import { useSend } from './queries'
import { brief, countsText, replyText, states, stateText } from './words'

export function AskRows({ asks }: { asks: Ask[] }) {
  const { t } = useWords()
  const [shown, setShown] = useState<Ask | null>(null)
  return (
    <>
      <table className={offices.needs}>
        <tbody>
          {asks.map((ask) => (
            <tr key={ask.id} data-ask={ask.kind}>
              <th scope="row">
                <button type="button" className={shell.inNote} onClick={() => setShown(ask)}>
                  {t(`asks.kind.${ask.kind}`)}
                </button>
              </th>
              <td className={css.said}>
                {brief(ask.text)}
                <small>
                  {ask.offices?.[0] === undefined ? countsText(ask, t) : stateText(ask, ask.offices[0].state, t)}
                </small>
                <div className={css.replies}>
                  <Replies office={ask.offices?.[0]} />
                </div>
              </td>
              <td>
                <Due ask={ask} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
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

function EachOffice({ id }: { id: string }) {
  const { t } = useWords()
  const api = useApi()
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
      late: ask.overdue && office.state !== 'answered' ? t('asks.overdue') : '',
    }))
    .filter(({ name, state, late }) =>
      folded(`${name} ${stateText(ask, state, t)} ${late}`).includes(folded(find.trim())),
    )
    .sort((a, b) => states.indexOf(a.state) - states.indexOf(b.state) || a.name.localeCompare(b.name, 'vi'))
  const table = () => ({
    columns: [t('asks.commune'), t('asks.standing'), t('asks.reply')].map((heading) => ({ heading })),
    rows: rows.map(({ name, state, late, replies = [] }) => [
      name,
      `${stateText(ask, state, t)} ${late}`.trim(),
      replies.map((reply) => replyText(reply, t)).join('\n'),
    ]),
  })
  return (
    <>
      <div className={css.head}>
        <Said text={ask.text} by={ask.by} at={ask.at_ms} />
        <Due ask={ask} />
      </div>
      <div className={css.buttons}>
        <TextInput
          size="xs"
          aria-label={t('asks.find')}
          placeholder={t('asks.find')}
          value={find}
          onChange={(e) => setFind(e.currentTarget.value)}
        />
        <span className={css.grow}>{countsText(ask, t)}</span>
        <ExportTable title={t(`asks.kind.${ask.kind}`)} table={table} />
        {ask.open && <Withdraw id={id} />}
      </div>
      <table className={node.table}>
        <tbody>
          {rows.map((office) => (
            <tr key={office.commune}>
              <th scope="row" className={css.tight}>
                <Link to={paths.office(office.commune)}>{office.name}</Link>
              </th>
              <td className={css.tight}>
                <Badge tone={tones[office.state]}>{stateText(ask, office.state, t)}</Badge>{' '}
                {office.late !== '' && <Badge tone="bad">{office.late}</Badge>}
              </td>
              <td>
                <Replies office={office} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  )
}

function Withdraw({ id }: { id: string }) {
  const { t } = useWords()
  const withdraw = useSend(useApi().withdrawAsk)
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
