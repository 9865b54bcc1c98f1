// Another machine joins the office: by the code that it shows, by a short code and four words, or by USB drive.
import { Button } from '@mantine/core'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { LiteralInput } from '../../../base/ui/literal'
import type { Schemas } from '../../../base/api/calls'
import { useApi } from '../../../base/api/queries'
import { showMoment } from '../../../base/format/time'
import { pick, useWords } from '../../../base/i18n'
import signIn from '../../../machine/accounts/signin/signin.module.css'
import { Dialog } from '../../../base/ui/Dialog'
import dialog from '../../../base/ui/dialog.module.css'
import { Form } from '../../../base/ui/Form'
import { FourWords } from '../../../base/ui/FourWords'
import { Icon } from '../../../base/ui/icons'
import { Note } from '../../../base/ui/Note'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { useProtection } from '../../../machine/keys/protection/notices'
import { AddByCode, type NewMachine } from './AddByCode'
import { FirewallNote } from '../../discovery/FirewallNote'
import css from '../../../base/ui/settings.module.css'
import { protectionCalls } from '../../../machine/keys/protection/calls'
import { restrictedCalls } from '../../../privacy/restricted/calls'
import { ChooseMachine } from '../../../privacy/restricted/ChooseMachine'
import { type Invitation, officeJoinCalls } from './calls'
import { Joined } from './Joined'
import { officeJoinTexts } from './texts'

const lookMs = 1000
const key = ['office', 'invitation']

export function AddMachine() {
  const { t } = useWords(officeJoinTexts)
  const api = useApi(officeJoinCalls)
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
        <Steps onDone={close} />
      </Dialog>
    </>
  )
}

function Steps({ onDone }: { onDone: () => void }) {
  const { t } = useWords(officeJoinTexts)
  // The first answer decides, so that the question doesn't vanish before its last step.
  const marking = useQuery({ queryKey: ['adding'], queryFn: useApi(restrictedCalls).marking, gcTime: 0 })
  const [asked, setAsked] = useState<Schemas['Marking'] | null>()
  if (asked === undefined && marking.isFetched) setAsked(marking.data?.must_choose === true ? marking.data : null)
  if (asked === undefined) return <p role="status">{t('addMachine.opening')}</p>
  if (asked === null) return <Ways onDone={onDone} />
  return <ChooseMachine marking={asked} onDone={() => setAsked(null)} onCancel={onDone} />
}

function Ways({ onDone }: { onDone: () => void }) {
  const { t } = useWords(officeJoinTexts)
  const api = useApi(protectionCalls, officeJoinCalls)
  const client = useQueryClient()
  const protection = useProtection()
  const office = useQuery({ queryKey: ['office', 'sheet'], queryFn: api.officeSheet })
  const [way, setWay] = useState<'type' | 'typed' | 'other'>('type')
  const [typed, setTyped] = useState<NewMachine | null>(null)
  // The released ways would otherwise take up an invitation that waits for a typed code.
  const toOthers = useMutation({
    mutationFn: api.uninvite,
    onSuccess: () => {
      client.removeQueries({ queryKey: key })
      setWay('other')
    },
  })
  if (!protection.isFetched || !office.isFetched) return <p role="status">{t('addMachine.opening')}</p>
  const needsSheet = office.data?.main === true && protection.data?.protected === true && office.data.day === undefined
  if (way === 'typed') return <Inviting onDone={onDone} onRetype={() => setWay('type')} />
  if (way === 'other' || needsSheet || office.data?.main !== true)
    return (
      <div className={dialog.words}>
        {needsSheet && <p className={css.gone}>{t('addMachine.notSharing')}</p>}
        <Inviting onDone={onDone} />
      </div>
    )
  const begun = (now: Invitation, machine: NewMachine) => {
    client.setQueryData(key, now)
    setTyped(machine)
    setWay('typed')
  }
  return (
    <div className={dialog.words}>
      <AddByCode typed={typed} onBegun={begun} />
      {toOthers.isError && <ProblemNote error={toOthers.error} />}
      <button type="button" className={signIn.other} onClick={() => toOthers.mutate()}>
        {t('addMachine.otherWays')}
      </button>
    </div>
  )
}

/** Begins an invitation unless there is one, and follows it until a machine has joined or it is over. */
function useInvitation() {
  const api = useApi(officeJoinCalls)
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

/** onRetype is given if the invitation is for a code that the new machine shows. */
function Inviting({ onDone, onRetype }: { onDone: () => void; onRetype?: () => void }) {
  const { t, language } = useWords(officeJoinTexts)
  const api = useApi(officeJoinCalls)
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
  const byStick = stick || (now.code === '' && onRetype === undefined)
  if (now.state === 'joined') return <Joined invitation={now} byStick={byStick} onDone={onDone} />
  if (onRetype !== undefined) return <Awaiting invitation={now} onRetype={onRetype} />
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
    </div>
  )
}

function Awaiting({ invitation, onRetype }: { invitation: Invitation; onRetype: () => void }) {
  const { t, language } = useWords(officeJoinTexts)
  const failed = invitation.state === 'failed'
  return (
    <div className={dialog.words} data-invitation={invitation.state}>
      {invitation.problem !== null && (
        <Note tone={failed ? 'bad' : 'wait'} alert>
          <p>{pick(invitation.problem, language)}</p>
        </Note>
      )}
      {!failed && (
        <>
          <p role="status">{t('addMachine.awaiting', { name: invitation.machine })}</p>
          <p className={css.gone}>{t('addMachine.notCalling', { address: invitation.addresses.join(', ') })}</p>
          <FirewallNote />
        </>
      )}
      <div className={dialog.buttons}>
        <Button variant={failed ? 'filled' : 'default'} onClick={onRetype}>
          {t('addMachine.retype')}
        </Button>
      </div>
    </div>
  )
}

function Code({ invitation }: { invitation: Invitation }) {
  const { t } = useWords(officeJoinTexts)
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
  const { t } = useWords(officeJoinTexts)
  const api = useApi(officeJoinCalls)
  const [code, setCode] = useState('')
  const take = useMutation({ mutationFn: () => api.inviteByStick(code.trim()), onSuccess: onJoined })
  return (
    <Form onSubmit={() => code.trim() !== '' && take.mutate()} mutation={take} submitLabel={t('addMachine.stickTake')}>
      <p>{t('addMachine.stickHow')}</p>
      <LiteralInput
        label={t('addMachine.stickCode')}
        placeholder="XXXX-XXXX-XXXX"
        value={code}
        onChange={(e) => setCode(e.currentTarget.value)}
        name="stick-code"
        data-autofocus
      />
      {take.isPending && <p role="status">{t('addMachine.stickWorking')}</p>}
    </Form>
  )
}
