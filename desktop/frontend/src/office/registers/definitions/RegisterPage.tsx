// One of the province's registers: which commune has which version, and which machines need a hand.
import { Button } from '@mantine/core'
import { useState } from 'react'
import { useApi, useWrite } from '../../../base/api/queries'
import { Link, navigate, paths } from '../../../base/ui/router'
import { showMoment } from '../../../base/format/time'
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { useRoadmap } from '../../../server/roadmap/queries'
import { Chip } from '../../../base/ui/Chip'
import { DialogSubject } from '../../../base/ui/Dialog'
import { FormDialog } from '../../../base/ui/Form'
import { MoreMenu } from '../../../base/ui/MoreMenu'
import { Note } from '../../../base/ui/Note'
import { Page } from '../../../base/ui/Page'
import { Table, type Column } from '../../../base/ui/Table'
import { DistributeButton } from '../../imports/DistributeDialog'
import { definitionsKey, useDefinition } from './queries'
import { WithdrawDialog } from './WithdrawDialog'
import { type RegisterDelivery, type RegisterDetail, type RegisterMachine, definitionsCalls } from './calls'
import { roadmapPaths } from '../../../server/roadmap/paths'
import { watchPaths } from '../../../server/monitor/paths'
import { definitionsPaths } from './paths'
import { roadmapTexts } from '../../../server/roadmap/texts'
import { definitionsTexts } from './texts'

type Action = 'retire' | 'reopen' | 'discard' | 'sendAll'

export function RegisterPage({ id }: { id: string }) {
  const { t } = useWords(definitionsTexts)
  const api = useApi(definitionsCalls)
  const query = useDefinition(id)
  const [action, setAction] = useState<Action>()
  const [withdrawing, setWithdrawing] = useState(false)
  const detail = query.data
  const sent = detail?.sent ?? undefined
  const offer = (one: Action) => ({
    label: t(`definitions.action.${one}`),
    run: () => setAction(one),
    ...((one === 'retire' || one === 'discard') && { destroys: true as const }),
  })
  const isOwn = sent !== undefined && id.startsWith('tinh_')
  const more = [
    sent !== undefined && { label: t('definitions.open'), run: () => navigate(paths.list(id)) },
    isOwn && sent.restricted !== true && { label: t('communeLists.withdraw.title'), run: () => setWithdrawing(true) },
    isOwn && offer(sent.retired === true ? 'reopen' : 'retire'),
    detail?.changed === true && offer('discard'),
  ].filter((one) => one !== false)
  const title = (sent ?? detail?.draft)?.label ?? t('definitions.register')
  return (
    <Page
      title={title}
      back={{ to: definitionsPaths.registers, label: t('definitions.title') }}
      lead={detail !== undefined && <Lead detail={detail} />}
      query={query}
      actions={
        detail !== undefined && (
          <>
            {isOwn && sent.retired !== true && (
              <DialogSubject value={title}>
                <DistributeButton kind="rows" distribute={(list) => api.handOutRows(id, list)} />
              </DialogSubject>
            )}
            {!detail.changed && detail.communes.some((row) => row.sent < detail.version) && (
              <Button variant="default" onClick={() => setAction('sendAll')}>
                {t('definitions.action.sendAll')}
              </Button>
            )}
            <MoreMenu actions={more} />
            <Button onClick={() => navigate(definitionsPaths.editRegister(id))}>{t('definitions.edit')}</Button>
          </>
        )
      }
    >
      {(loaded) => (
        <>
          {loaded.changed && loaded.version > 0 && <Note tone="plain">{t('definitions.changedNote')}</Note>}
          <InWaves detail={loaded} />
          <Communes detail={loaded} />
          {withdrawing && (
            <DialogSubject value={title}>
              <WithdrawDialog register={id} onClose={() => setWithdrawing(false)} />
            </DialogSubject>
          )}
          {action !== undefined && <Confirm detail={loaded} action={action} onClose={() => setAction(undefined)} />}
        </>
      )}
    </Page>
  )
}

function Lead({ detail: { version, communes, sent } }: { detail: RegisterDetail }) {
  const { t } = useWords(definitionsTexts)
  if (version === 0) return t('definitions.neverSent')
  const joined = communes.filter((row) => row.joined)
  const current = joined.filter((row) => row.using >= version).length
  const standing = t('definitions.standing', { version, current, all: joined.length })
  return sent?.retired === true ? `${standing} · ${t('definitions.retired')}` : standing
}

/** Says why communes weren't sent the latest version, while that goes out in waves. */
function InWaves({ detail: { draft, version, communes } }: { detail: RegisterDetail }) {
  const { t } = useWords(definitionsTexts, roadmapTexts)
  const unsent = communes.some((row) => row.joined && row.sent < version)
  const rollout = useRoadmap(unsent).data?.rollouts.find(
    ({ kind, subject, state }) =>
      kind === 'register' && subject === `${draft.id}/${version}` && state !== 'done' && state !== 'back',
  )
  if (!unsent || rollout === undefined) return null
  const { open: n, waves, state } = rollout
  return (
    <Note tone={state === 'going' ? 'plain' : 'wait'}>
      <p>
        {t('definitions.inWaves', { version, n, of: waves.length, state: t(`roadmap.state.${state}`) })}{' '}
        <Link to={roadmapPaths.roadmap}>{t('roadmap.title')}</Link>
      </p>
    </Note>
  )
}

const states = ['failed', 'too_old', 'waiting', 'behind', 'unsent', 'using'] as const
const tones = { failed: 'bad', too_old: 'bad', waiting: 'wait', behind: 'plain', unsent: 'plain', using: 'ok' } as const

/** A commune that uses what it was sent is behind if there is a later version. */
function stateOf({ state, sent }: RegisterDelivery, latest: number): (typeof states)[number] {
  if (state === '') return 'unsent'
  return state === 'using' && sent < latest ? 'behind' : state
}

function Communes({ detail: { communes, version: latest } }: { detail: RegisterDetail }) {
  const { t } = useWords(definitionsTexts)
  const machineText = ({ name, program, state, reason }: RegisterMachine) =>
    t(`definitions.machine.${state}`, { name, program: program === '' ? '?' : program, reason: reason ?? '' })
  const remarks = ({ state, machines }: RegisterDelivery) =>
    state === 'waiting' ? [] : machines.filter((machine) => machine.state !== 'using').map(machineText)
  const stateText = (row: RegisterDelivery) => t(`definitions.state.${stateOf(row, latest)}`, { version: row.sent })
  const columns: Column<RegisterDelivery>[] = [
    {
      id: 'name',
      header: t('definitions.commune'),
      sortable: 'asc',
      value: ({ name }) => name,
      detail: (row) => remarks(row).join(' · '),
    },
    {
      id: 'using',
      header: t('definitions.using'),
      sortable: 'asc',
      value: ({ using }) => (using === 0 ? '' : t('definitions.version', { version: using })),
      sortValue: ({ using }) => using,
    },
    {
      id: 'state',
      header: t('definitions.delivery'),
      kind: 'badge',
      sortable: 'asc',
      value: stateText,
      sortValue: (row) => states.indexOf(stateOf(row, latest)),
      cell: (row) => <Chip tone={tones[stateOf(row, latest)]}>{stateText(row)}</Chip>,
    },
    {
      id: 'heard',
      header: t('definitions.heard'),
      sortable: 'asc',
      value: ({ heard_ms }) => (heard_ms === undefined ? '' : showMoment(heard_ms)),
      sortValue: ({ heard_ms }) => heard_ms ?? 0,
    },
  ]
  const later = communes.filter((row) => !row.joined && row.sent > 0).length
  return (
    <>
      <Table
        exportable
        label={t('definitions.whoHas')}
        columns={columns}
        rows={communes.filter((row) => row.joined)}
        rowKey={({ code }) => code}
        href={({ code }) => watchPaths.office(code)}
        sort={{ column: 'state', desc: false }}
        empty={t('definitions.noCommunes')}
      />
      {later > 0 && <Note tone="plain">{t('definitions.later', { n: later })}</Note>}
    </>
  )
}

function Confirm({ detail, action, onClose }: { detail: RegisterDetail; action: Action; onClose: () => void }) {
  const { t } = useWords(definitionsTexts)
  const api = useApi(definitionsCalls)
  const { id } = detail.draft
  const run = async () => {
    if (action === 'sendAll') await api.sendDefinition(id, { revision: detail.revision })
    else if (action !== 'discard') await api.retireDefinition(id, action === 'retire')
    else {
      await api.discardDefinition(id)
      if (detail.version === 0) navigate(definitionsPaths.registers)
    }
  }
  const write = useWrite(definitionsKey, run, { onSuccess: onClose })
  const name = t(`definitions.action.${action}`)
  return (
    <FormDialog
      title={dotted(name, (detail.sent ?? detail.draft).label)}
      submitLabel={name}
      onClose={onClose}
      mutation={write}
      onSubmit={() => write.mutate()}
    >
      <p>{t(`definitions.confirm.${action}`, { version: detail.version })}</p>
    </FormDialog>
  )
}
