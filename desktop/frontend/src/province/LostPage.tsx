// The machines of a province's offices: a lost one is cut off here, and who has heard of that shows.
import { Button, Modal, PasswordInput, TextInput } from '@mantine/core'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState, type SyntheticEvent } from 'react'
import { asProblem } from '../api/problem'
import { useApi } from '../api/queries'
import type { ProvinceMachine, Revoked } from '../api/types'
import { folded } from '../format/fold'
import { showMoment } from '../format/time'
import { useWords } from '../i18n'
import node from '../node/node.module.css'
import { byWhom } from '../settings/ActsPage'
import { Part } from '../settings/Part'
import dialog from '../ui/dialog.module.css'
import { Note } from '../ui/Note'
import { ProblemNote } from '../ui/ProblemNote'
import { Reading } from '../ui/Reading'
import css from './province.module.css'

/** Who hears of a cut while the page is open shows within seconds. */
const lookMs = 3_000

/** How many machines are listed at once: a province has a thousand. */
const listed = 50

export function LostPage() {
  const { t } = useWords()
  const api = useApi()
  const machines = useQuery({
    queryKey: ['province', 'machines'],
    queryFn: api.provinceMachines,
    refetchInterval: lookMs,
  })
  const [typed, setTyped] = useState('')
  const [lost, setLost] = useState<ProvinceMachine | null>(null)
  const [done, setDone] = useState<Revoked | null>(null)
  const all = [...(machines.data ?? [])].sort(
    (a, b) =>
      Number(b.cut !== null) - Number(a.cut !== null) ||
      a.office.localeCompare(b.office, 'vi') ||
      a.name.localeCompare(b.name, 'vi'),
  )
  const found = all.filter(({ name, office }) => folded(`${name} ${office}`).includes(folded(typed.trim())))
  return (
    <Part title={t('settings.lost')} hint={t('settings.lostHint')}>
      {machines.isError && <ProblemNote error={machines.error} />}
      {machines.isPending && <Reading />}
      {done !== null && (
        <Note tone={done.office_key ? 'wait' : 'plain'} title={t('lost.done', done)} alert>
          {done.office_key && t('lost.key')}
        </Note>
      )}
      {all.length > 0 && (
        <TextInput
          className={css.find}
          aria-label={t('lost.find')}
          placeholder={t('lost.find')}
          value={typed}
          onChange={(e) => setTyped(e.currentTarget.value)}
        />
      )}
      {machines.isSuccess && found.length === 0 && <p>{t(all.length === 0 ? 'lost.none' : 'lost.nothing')}</p>}
      {found.length > 0 && (
        <table className={node.table}>
          <thead>
            <tr>
              <th scope="col">{t('lost.machine')}</th>
              <th scope="col">{t('lost.heardFrom')}</th>
              <th />
            </tr>
          </thead>
          <tbody>
            {found.slice(0, listed).map((machine) => (
              <Row key={machine.device} machine={machine} cut={() => setLost(machine)} />
            ))}
          </tbody>
        </table>
      )}
      {found.length > listed && <p className={css.soft}>{t('lost.more', { n: found.length - listed })}</p>}
      <Modal
        opened={lost !== null}
        onClose={() => setLost(null)}
        title={t('lost.title', { name: lost === null ? '' : `${lost.name}, ${lost.office}` })}
        closeButtonProps={{ 'aria-label': t('app.close') }}
      >
        {lost !== null && (
          <CutForm
            machine={lost}
            done={(revoked) => {
              setDone(revoked)
              setLost(null)
            }}
          />
        )}
      </Modal>
    </Part>
  )
}

function Row({ machine, cut }: { machine: ProvinceMachine; cut: () => void }) {
  const { t } = useWords()
  const { name, office, last_heard_ms: heard } = machine
  return (
    <tr data-machine={machine.device} data-cut={machine.cut !== null}>
      <th scope="row">
        {name}
        <small>{office}</small>
      </th>
      <td>{heard === null ? t('kpi.neverHeard') : showMoment(heard)}</td>
      <td>
        {machine.cut === null ? (
          <Button size="xs" variant="default" onClick={cut} aria-label={`${t('lost.cut')} ${name}, ${office}`}>
            {t('lost.cut')}
          </Button>
        ) : (
          <WhoHeard cut={machine.cut} />
        )}
      </td>
    </tr>
  )
}

function WhoHeard({ cut }: { cut: NonNullable<ProvinceMachine['cut']> }) {
  const { t } = useWords()
  return (
    <>
      {t('lost.was', { at: showMoment(cut.at_ms), by: byWhom(cut.by, t), reason: cut.reason })}
      {cut.heard.length > 0 && <small>{t('lost.heard', { who: cut.heard.join(', ') })}</small>}
      {cut.waits.length > 0 && <small className={css.copied}>{t('lost.waits', { who: cut.waits.join(', ') })}</small>}
      {cut.heard.length + cut.waits.length === 0 && <small>{t('lost.alone')}</small>}
    </>
  )
}

export function CutForm({ machine, done }: { machine: { device: string }; done: (revoked: Revoked) => void }) {
  const { t } = useWords()
  const api = useApi()
  const client = useQueryClient()
  const [reason, setReason] = useState('')
  const [password, setPassword] = useState('')
  const revoke = useMutation({
    mutationFn: () => api.revoke({ machine: machine.device, reason: reason.trim(), password }),
    onSuccess: done,
    onSettled: () => client.invalidateQueries({ queryKey: ['province', 'machines'] }),
  })
  const wrong = revoke.isError
    ? asProblem(revoke.error).errors.find(({ location }) => location === 'password')?.message
    : undefined
  const submit = (event: SyntheticEvent) => {
    event.preventDefault()
    if (reason.trim() !== '' && password !== '' && !revoke.isPending) revoke.mutate()
  }
  return (
    <form onSubmit={submit}>
      <div className={dialog.fields}>
        <p>{t('lost.effect')}</p>
        <p>{t('lost.later')}</p>
        <p>{t('lost.forGood')}</p>
        {revoke.isError && wrong === undefined && <ProblemNote error={revoke.error} />}
        <TextInput
          label={t('lost.reason')}
          description={t('lost.reasonHint')}
          name="reason"
          maxLength={300}
          required
          value={reason}
          onChange={(e) => setReason(e.currentTarget.value)}
          data-autofocus
        />
        <PasswordInput
          label={t('lost.password')}
          name="password"
          autoComplete="current-password"
          required
          value={password}
          error={wrong}
          onChange={(e) => setPassword(e.currentTarget.value)}
        />
      </div>
      <div className={dialog.buttons}>
        <Button type="submit" color="red" loading={revoke.isPending}>
          {t('lost.submit')}
        </Button>
      </div>
    </form>
  )
}
