// Before the sign-in page: a protected machine that has just started waits for a password or a recovery code.
import { Checkbox, TextInput } from '@mantine/core'
import { useIsMutating, useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useState, type ReactNode } from 'react'
import { PasswordInput } from '../../../base/ui/literal'
import type { Api } from '../../../base/api/client'
import type { Schemas } from '../../../base/api/calls'
import type { SignedIn } from '../../../base/api/types'
import { showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { lazyComponent } from '../../../base/loading'
import { Entrance, useWhose, wideButton } from '../../accounts/signin/Entrance'
import entrance from '../../accounts/signin/signin.module.css'
import type { Refusal } from '../../accounts/signin/SignInPage'
import { Form } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { sleep } from '../../../base/api/sleep'
import css from './protection.module.css'
import { Digits, DigitsInput } from './Sheet'
import { protectionCalls } from './calls'
import { signInTexts } from '../../accounts/signin/texts'
import { protectionFirstTexts } from './texts.first'

const RefoundBySheet = lazyComponent(() => import('../../../peers/joining/refound/RefoundBySheet'), 'RefoundBySheet')

const lookMs = 5_000
const openingMs = 200
const queryKey = ['lock']

type Entering = { api: Api; onEnter: (entry: { signedIn: SignedIn }) => void }

type Props = Entering & {
  /** Whose session has ended. */
  officer: string | null
  /** The pages that wait behind this one have been typed into. */
  keepsTyping?: boolean
  /** Draws the sign-in page, with the way to recovery at its end, and with a sign-in that has just failed here. */
  children: (recovery: ReactNode, refusal: Refusal | null) => ReactNode
}

export function LockGate({ api, onEnter, officer, keepsTyping = false, children }: Props) {
  const { t } = useWords(protectionFirstTexts)
  const busy = useIsMutating() > 0
  const state = useQuery({
    queryKey,
    queryFn: api.with(protectionCalls).lockState,
    retry: false,
    gcTime: 0,
    refetchInterval: busy ? false : lookMs,
  })
  const ways = useRecoveryWays(api, state.data?.protected === true && !state.data.proxied)
  const [recovering, setRecovering] = useState(false)
  const [refusal, setRefusal] = useState<Refusal | null>(null)
  if (!state.isFetched && officer === null) return null // The end of a session is shown without waiting.
  const locked = state.data?.locked === true
  const proxied = state.data?.proxied === true // The sheet then only unlocks: a password is reset at the machine.
  const recovery = (
    <button type="button" className={entrance.other} onClick={() => setRecovering(true)}>
      {t(ways.own_sheet === true && ways.office === undefined ? 'protect.recovery.open' : 'officeSheet.recovery.open')}
    </button>
  )
  if (recovering)
    return (
      <Recovery
        api={api}
        onEnter={onEnter}
        ways={ways}
        locked={locked}
        proxied={proxied}
        onClose={() => setRecovering(false)}
      />
    )
  if (!locked) return children(state.data?.protected === true && !proxied && recovery, refusal)
  return (
    <Entrance title={t('app.name')} tabTitle={t('protect.locked.title')}>
      <Whose api={api} />
      <Note tone="plain" title={t('protect.locked.title')}>
        {t('protect.locked.why')}
      </Note>
      {keepsTyping && <p className={entrance.hint}>{t('protect.locked.kept')}</p>}
      <UnlockForm api={api} onEnter={onEnter} officer={officer} onRefused={setRefusal} />
      {recovery}
    </Entrance>
  )
}

type Ways = Schemas['RecoveryRequest']

/** What recovers this machine. A proxy isn't told, and then only the machine's own sheet is offered. */
function useRecoveryWays(api: Api, enabled: boolean): Ways {
  const query = useQuery({
    queryKey: ['recovery-request'],
    queryFn: api.with(protectionCalls).recoveryRequest,
    gcTime: 0,
    enabled,
  })
  return query.data ?? { request: '', own_sheet: true }
}

function Whose({ api }: { api: Api }) {
  const whose = useWhose(api)
  return <p>{whose}</p>
}

/** Resolves when the node has opened. Its answers wait while it does. */
async function unlock(api: Api, secret: Schemas['UnlockRequest']) {
  await api.with(protectionCalls).unlock(secret)
  while ((await api.with(protectionCalls).lockState()).locked) await sleep(openingMs)
}

type UnlockProps = Omit<Props, 'children' | 'keepsTyping'> & {
  /** The password has unlocked the machine, but hasn't signed in the officer of that name. */
  onRefused: (refusal: Refusal) => void
}

function UnlockForm({ api, onEnter, officer, onRefused }: UnlockProps) {
  const { t } = useWords(protectionFirstTexts, signInTexts)
  const client = useQueryClient()
  const [name, setName] = useState(officer ?? '')
  const [password, setPassword] = useState('')
  const [tried, setTried] = useState(false)
  const enter = useMutation({
    mutationFn: async () => {
      await unlock(api, { password, officer: name.trim() })
      return api.signIn({ officer: name.trim(), password }).catch((error: unknown) => {
        onRefused({ officer: name.trim(), error })
        throw error
      })
    },
    onSuccess: (signedIn) => onEnter({ signedIn }),
    onError: () => client.invalidateQueries({ queryKey }), // If only the name was wrong, the sign-in page follows.
  })
  const submit = () => {
    setTried(true)
    if (name.trim() !== '' && password !== '') enter.mutate()
  }
  return (
    <Form
      onSubmit={submit}
      mutation={enter}
      errorTitle={t('protect.locked.failed')}
      submitLabel={t('signIn.submit')}
      busyLabel={t('protect.locked.working')}
      submitProps={wideButton}
    >
      <TextInput
        label={t('signIn.name')}
        name="officer"
        autoComplete="username"
        value={name}
        onChange={(event) => setName(event.currentTarget.value)}
        error={tried && name.trim() === '' && t('form.required')}
        autoFocus={officer === null}
      />
      <PasswordInput
        label={t('signIn.password')}
        name="password"
        autoComplete="current-password"
        value={password}
        onChange={(event) => setPassword(event.currentTarget.value)}
        error={tried && password === '' && t('form.required')}
        autoFocus={officer !== null}
      />
    </Form>
  )
}

type RecoveryProps = Entering & { ways: Ways; locked: boolean; proxied: boolean; onClose: () => void }

function Recovery({ api, onEnter, ways, locked, proxied, onClose }: RecoveryProps) {
  const { t } = useWords(protectionFirstTexts)
  const client = useQueryClient()
  const [code, setCode] = useState('')
  const [forgotten, setForgotten] = useState(false)
  const [officer, setOfficer] = useState('')
  const [refounding, setRefounding] = useState(false)
  const resets = forgotten || !locked
  const recover = useMutation({
    mutationFn: async () => {
      await unlock(api, { code })
      if (!resets) return null
      const { sign_in_code } = await api.with(protectionCalls).recover({ code, officer: officer.trim() })
      return api.signIn({ code: sign_in_code })
    },
    onSuccess: async (signedIn) => {
      if (signedIn !== null) return onEnter({ signedIn })
      await client.invalidateQueries({ queryKey })
      onClose()
    },
  })
  const { own_sheet: own = false, office, request } = ways
  if (refounding) return <RefoundBySheet api={api} onEnter={onEnter} onClose={onClose} />
  // An office that has a province asks there for a new main machine.
  const mainIsLost = office !== undefined && request === '' && (
    <button type="button" className={entrance.other} onClick={() => setRefounding(true)}>
      {t('replace.bySheet.open')}
    </button>
  )
  // A code from the main machine only unlocks, and the office's sheet is never typed through another machine.
  const mayReset = own || (office !== undefined && request !== '')
  if (!locked && !mayReset)
    return (
      <Entrance title={t('officeSheet.recovery.open')} topic="office/protection#unlock-another-machine" wide>
        <Whose api={api} />
        <p>{t(office === undefined ? 'officeSheet.visited' : 'officeSheet.recovery.unlocked')}</p>
        <button type="button" className={entrance.other} onClick={onClose} autoFocus>
          {t('protect.sheet.back')}
        </button>
        {mainIsLost}
      </Entrance>
    )
  return (
    <Entrance title={t('protect.recovery.title')} topic="office/signing-in#if-a-password-is-forgotten" wide>
      <Whose api={api} />
      {office === undefined ? (
        <p>{t(locked ? 'protect.recovery.colleague' : 'protect.recovery.administrator')}</p>
      ) : (
        <Note tone="wait" title={t('officeSheet.recovery.never')}>
          {t(`officeSheet.recovery.${locked ? 'locked' : 'unlocked'}`)} {own && t('officeSheet.recovery.orOwn')}
        </Note>
      )}
      <Form
        onSubmit={() => recover.mutate()}
        mutation={recover}
        submitLabel={t(resets ? 'protect.recovery.reset' : 'protect.recovery.unlock')}
        busyLabel={t('protect.locked.working')}
        submitProps={{ size: 'sm' }}
        onCancel={onClose}
      >
        <DigitsInput
          label={t(office === undefined ? 'protect.recovery.code' : 'officeSheet.recovery.code')}
          name="recovery"
          value={code}
          onChange={setCode}
        />
        {locked && !proxied && mayReset && (
          <Checkbox
            label={t(own ? 'protect.recovery.forgotten' : 'officeSheet.recovery.byProvince')}
            checked={forgotten}
            onChange={(event) => setForgotten(event.currentTarget.checked)}
          />
        )}
        {resets && (
          <TextInput
            label={t('protect.recovery.officer')}
            description={t('protect.recovery.officerHint')}
            name="officer"
            value={officer}
            onChange={(event) => setOfficer(event.currentTarget.value)}
          />
        )}
      </Form>
      {locked && office !== undefined && (
        <Request code={office} summary={t('officeSheet.recovery.request')}>
          {t('officeSheet.recovery.requestHow', { day: showDate(ways.office_day ?? '') })}
        </Request>
      )}
      {request !== '' && (
        <Request code={request} summary={t('protect.recovery.lost')}>
          {t('protect.recovery.askProvince')}
        </Request>
      )}
      {mainIsLost}
    </Entrance>
  )
}

function Request({ code, summary, children }: { code: string; summary: string; children: ReactNode }) {
  return (
    <details>
      <summary>{summary}</summary>
      <p className={css.soft}>{children}</p>
      <Digits code={code} />
    </details>
  )
}
