// Another machine joins the office: a code to type there, four words to compare, and who will work at it.
import { Button, Select, TextInput } from '@mantine/core'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../base/api/queries'
import type { Invitation } from '../../base/api/types'
import { showMoment } from '../../base/format/time'
import { pick, useWords } from '../../base/i18n'
import signIn from '../signin/signin.module.css'
import { Dialog } from '../../base/ui/Dialog'
import dialog from '../../base/ui/dialog.module.css'
import { Form } from '../../base/ui/Form'
import { FourWords } from '../../base/ui/FourWords'
import { Icon } from '../../base/ui/icons'
import { Note } from '../../base/ui/Note'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { FirewallNote } from './FirewallNote'
import css from './settings.module.css'

const lookMs = 1000
const key = ['office', 'invitation']

export function AddMachine() {
  const { t } = useWords()
  const api = useApi()
  const client = useQueryClient()
  const [open, setOpen] = useState(false)
  const close = () => {
    setOpen(false)
    void api.uninvite().catch(() => undefined) // it ends by itself
    client.removeQueries({ queryKey: key })
    void client.invalidateQueries({ queryKey: ['office'] })
  }
  return (
    <>
      <Button leftSection={<Icon name="plus" />} onClick={() => setOpen(true)}>
        {t('addMachine.open')}
      </Button>
      <Dialog opened={open} onClose={close} size="lg" title={t('addMachine.open')} closeOnClickOutside={false}>
        <Inviting onDone={close} />
      </Dialog>
    </>
  )
}

/** Begins an invitation, and follows it until a machine has joined or it is over. */
function useInvitation() {
  const api = useApi()
  const client = useQueryClient()
  const follow = () => {
    const last = client.getQueryData<Invitation>(key)
    return last === undefined || last.state === 'opening' ? api.inviteMachine() : api.invitation()
  }
  const lives = (last: Invitation | undefined) =>
    last !== undefined && last.state !== 'joined' && last.state !== 'failed'
  return useQuery({
    queryKey: key,
    queryFn: follow,
    staleTime: 0,
    refetchOnWindowFocus: false,
    refetchInterval: ({ state }) => (lives(state.data) ? lookMs : false),
  })
}

function Inviting({ onDone }: { onDone: () => void }) {
  const { t, language } = useWords()
  const api = useApi()
  const client = useQueryClient()
  const invitation = useInvitation()
  const agree = useMutation({ mutationFn: api.agreeWords, onSuccess: (now) => client.setQueryData(key, now) })
  const [stick, setStick] = useState(false)
  const now = invitation.data
  if (now === undefined)
    return invitation.isError ? (
      <ProblemNote error={invitation.error} />
    ) : (
      <p role="status">{t('addMachine.opening')}</p>
    )
  const again = () => void client.resetQueries({ queryKey: key })
  return (
    <div className={dialog.words} data-invitation={now.state}>
      {agree.isError && <ProblemNote error={agree.error} />}
      {now.problem !== null && (
        <Note tone={now.state === 'failed' ? 'bad' : 'wait'} alert>
          <p>{pick(now.problem, language)}</p>
        </Note>
      )}
      {now.state === 'opening' && <p role="status">{t('addMachine.opening')}</p>}
      {now.state === 'waiting' &&
        (stick ? (
          <ByStick
            onJoined={(joined) =>
              void client.cancelQueries({ queryKey: key }).then(() => client.setQueryData(key, joined))
            }
          />
        ) : (
          <Code invitation={now} />
        ))}
      {now.state === 'waiting' && !stick && <FirewallNote />}
      {now.state === 'waiting' && (
        <button type="button" className={signIn.other} onClick={() => setStick(!stick)}>
          {t(stick ? 'addMachine.byLine' : 'addMachine.byStick')}
        </button>
      )}
      {now.state === 'words' && !now.agreed && (
        <FourWords
          ask={t('addMachine.compare', { name: now.machine })}
          words={now.words}
          busy={agree.isPending}
          onAnswer={(same) => agree.mutate(same)}
        />
      )}
      {now.state === 'words' && now.agreed && <p role="status">{t('addMachine.waiting')}</p>}
      {now.state === 'failed' && (
        <div className={dialog.buttons}>
          <Button onClick={again}>{t('addMachine.again')}</Button>
        </div>
      )}
      {now.state === 'joined' && <Joined invitation={now} onDone={onDone} />}
    </div>
  )
}

function Code({ invitation }: { invitation: Invitation }) {
  const { t } = useWords()
  return (
    <>
      <p>{t('addMachine.onNew')}</p>
      <p className={css.code} data-join-code>
        {invitation.code}
      </p>
      <p>{t('addMachine.address', { address: invitation.addresses.join(', ') })}</p>
      <p className={css.gone}>{t('addMachine.until', { until: showMoment(invitation.until_ms) })}</p>
    </>
  )
}

/** A machine on no common network: its request is on a USB drive, and goes back with the answer and the records. */
function ByStick({ onJoined }: { onJoined: (now: Invitation) => void }) {
  const { t } = useWords()
  const api = useApi()
  const [code, setCode] = useState('')
  const take = useMutation({ mutationFn: () => api.inviteByStick(code.trim()), onSuccess: onJoined })
  return (
    <Form onSubmit={() => code.trim() !== '' && take.mutate()} mutation={take} submitLabel={t('addMachine.stickTake')}>
      <p>{t('addMachine.stickHow')}</p>
      <TextInput
        label={t('addMachine.stickCode')}
        placeholder="XXXX-XXXX-XXXX"
        value={code}
        onChange={(e) => setCode(e.currentTarget.value.toUpperCase())}
        name="stick-code"
        autoComplete="off"
        data-autofocus
      />
      {take.isPending && <p role="status">{t('addMachine.stickWorking')}</p>}
    </Form>
  )
}

/** Whoever works at the new machine signs in there by a code that needs no line. */
function Joined({ invitation, onDone }: { invitation: Invitation; onDone: () => void }) {
  const { t } = useWords()
  const api = useApi()
  const officers = useQuery({ queryKey: ['office', 'officers'], queryFn: api.officeOfficers })
  const here = (officers.data ?? []).filter(({ left }) => left === null)
  const [picked, setPicked] = useState<string | null>(null)
  const officer = picked ?? here[0]?.id ?? null
  const code = useMutation({ mutationFn: (id: string) => api.officerCode(id, invitation.device) })
  const repick = (id: string | null) => {
    setPicked(id)
    code.reset()
  }
  return (
    <>
      <p>{t(invitation.code === '' ? 'addMachine.joinedStick' : 'addMachine.joined', { name: invitation.machine })}</p>
      {code.isError && <ProblemNote error={code.error} />}
      <Select
        label={t('addMachine.who')}
        data={here.map(({ id, name }) => ({ value: id, label: name }))}
        value={officer}
        onChange={repick}
        allowDeselect={false}
      />
      {code.data !== undefined && (
        <>
          <p className={css.code} data-code>
            {code.data.code}
          </p>
          <p>{t('addMachine.codeHow', { machine: invitation.machine, until: showMoment(code.data.until_ms) })}</p>
        </>
      )}
      <div className={dialog.buttons}>
        {code.data === undefined && (
          <Button
            onClick={() => officer !== null && code.mutate(officer)}
            disabled={officer === null || code.isPending}
          >
            {t('addMachine.code')}
          </Button>
        )}
        <Button variant={code.data === undefined ? 'default' : 'filled'} onClick={onDone}>
          {t('addMachine.done')}
        </Button>
      </div>
    </>
  )
}
