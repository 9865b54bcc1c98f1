// The way in: a one-time code from the printed link, or an officer and a password.
import { Select, TextInput } from '@mantine/core'
import { useMutation, useQuery, type UseQueryResult } from '@tanstack/react-query'
import { useEffect, useImperativeHandle, useRef, useState, type ReactNode, type Ref } from 'react'
import { LiteralInput, PasswordInput } from '../../../base/ui/literal'
import type { Api } from '../../../base/api/client'
import { codeOfLink } from '../../../base/api/session'
import type { Officer, SignedIn } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { Form } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Arriving, useArriving } from './Arriving'
import { Entrance, useWhose, wideButton } from './Entrance'
import { RevokedPage, useRevoked } from './Revoked'
import css from './signin.module.css'
import { signInCalls } from './calls'
import { signInTexts } from './texts'

export type Entry = { signedIn: SignedIn }

/** A sign-in that has failed, with the name as it was typed. */
export type Refusal = { officer: string; error: unknown }

type Props = {
  api: Api
  /** The code of the link that opened the page; used once, by itself. */
  code: string | null
  reason: 'none' | 'expired' | 'locked' | 'signedOut'
  /** The node's reason for ending the session, if it has given one. */
  why?: string | undefined
  /** Whose session ended; preselected. */
  officer: string | null
  /** The pages that wait behind this one have been typed into. */
  keepsTyping?: boolean
  /** Why the sign-in on the page before this one failed. It is shown until the next try. */
  refusal?: Refusal | null
  onEnter: (entry: Entry) => void
  /** Further ways in, at the end of the page. */
  children?: ReactNode
}

/** A slip's code stands for a password, so it needs the officer's name. A one-time code doesn't. */
const slipCode = /^(\w[ -]?){16,17}$/
const oneTimeCode = /^\w{4}[ -]\w{4}[ -]\w{4,5}$/

/** The form can't be shown without the node's word on hidden names, so a failed request is repeated. */
const askAgainMs = 3_000

type PasswordEntry = { enter: (password: string) => void }

/** A refused password that is written like a one-time code is tried as one. If that fails too, the refusal stands. */
async function signInByPassword(api: Api, body: { officer: string; password: string }) {
  try {
    return await api.signIn(body)
  } catch (refusal) {
    const code = body.password.trim()
    const signedIn = oneTimeCode.test(code) ? await api.signIn({ code }).catch(() => null) : null
    if (signedIn === null) throw refusal
    return signedIn
  }
}

export function SignInPage(props: Props) {
  const { api, code, reason, why, officer, keepsTyping = false, refusal = null, onEnter, children } = props
  const { t } = useWords(signInTexts)
  const byCode = useMutation({
    networkMode: 'always',
    mutationFn: (typed: string) => api.signIn({ code: typed }),
    onSuccess: (signedIn) => onEnter({ signedIn }),
  })
  useOnce(code, byCode.mutate)
  const passwordForm = useRef<PasswordEntry>(null)
  const sendCode = (typed: string) => (slipCode.test(typed) ? passwordForm.current?.enter(typed) : byCode.mutate(typed))
  const whose = useWhose(api)
  const arriving = useArriving(api)
  const revoked = useRevoked(api)
  const hidden = useQuery({
    queryKey: ['officers', 'hidden'],
    queryFn: api.with(signInCalls).namesHidden,
    networkMode: 'always',
    refetchInterval: ({ state }) => (state.data === undefined ? askAgainMs : false),
  })
  if (revoked !== null) return <RevokedPage {...revoked} />
  return (
    <Entrance title={t('app.name')} tabTitle={t('signIn.title')}>
      {whose !== undefined && whose !== '' && <p>{whose}</p>}
      {reason === 'expired' && (
        <Note tone="wait" title={t(keepsTyping ? 'signIn.expiredKeep' : 'signIn.expired')} alert>
          {why}
        </Note>
      )}
      {reason === 'locked' && <Note tone="plain" title={t(keepsTyping ? 'signIn.lockedKeep' : 'signIn.locked')} />}
      {reason === 'signedOut' && <Note tone="plain" title={t('signIn.signedOut')} />}
      {byCode.isPending && <p role="status">{t('signIn.withCode')}</p>}
      {byCode.isError && <ProblemNote error={byCode.error} title={t('signIn.codeFailed')} />}
      {arriving !== null && <Arriving {...arriving} />}
      <PasswordForm
        {...{ api, officer, keepsTyping, refusal, onEnter, hidden }}
        coming={arriving !== null}
        ref={passwordForm}
      />
      {/* The form above takes the focus when it appears, so nobody may be typing here before that. */}
      {hidden.isFetched && <CodeForm send={sendCode} />}
      {children}
    </Entrance>
  )
}

/** A one-time code must be sent once, however often React runs the effect. */
function useOnce(code: string | null, use: (code: string) => void) {
  const used = useRef<string | null>(null)
  useEffect(() => {
    if (code === null || used.current === code) return
    used.current = code
    use(code)
  }, [code, use])
}

function PasswordForm({
  api,
  officer,
  keepsTyping,
  refusal,
  onEnter,
  hidden,
  coming,
  ref,
}: Pick<Props, 'api' | 'officer' | 'keepsTyping' | 'refusal' | 'onEnter'> & {
  hidden: UseQueryResult<boolean>
  coming: boolean
  ref: Ref<PasswordEntry>
}) {
  const { t } = useWords(signInTexts)
  const officers = useQuery({
    queryKey: ['officers'],
    queryFn: api.with(signInCalls).officers,
    networkMode: 'always',
    retry: false,
  })
  const [picked, setPicked] = useState(refusal?.officer ?? officer)
  const [password, setPassword] = useState('')
  const [tried, setTried] = useState(false)
  const chosen = picked ?? onlyOne(officers.data)
  const signIn = useMutation({
    networkMode: 'always',
    mutationFn: (body: { officer: string; password: string }) => signInByPassword(api, body),
    onSuccess: (signedIn) => onEnter({ signedIn }),
  })
  const enter = (typed: string) => {
    setTried(true)
    setPassword(typed)
    if (chosen !== null && typed !== '') signIn.mutate({ officer: chosen, password: typed })
  }
  useImperativeHandle(ref, () => ({ enter }))
  if (officers.isError) return <ProblemNote error={officers.error} />
  if (hidden.data === undefined) return hidden.isError ? <ProblemNote error={hidden.error} /> : null
  if (!hidden.data && officers.data?.length === 0)
    return coming ? null : <Note tone="plain">{t('signIn.noOfficers')}</Note>
  return (
    <Form
      onSubmit={() => enter(password)}
      mutation={signIn}
      error={signIn.isIdle ? refusal?.error : signIn.error}
      errorTitle={t('signIn.failed')}
      submitLabel={t('signIn.submit')}
      busyLabel={t('signIn.working')}
      submitProps={wideButton}
      // Where a session has ended, the pages wait behind this one: a link opened here would load them again.
      actions={<p className={css.hint}>{t(keepsTyping === true ? 'signIn.hintKeep' : 'signIn.hint')}</p>}
    >
      {hidden.data ? (
        <TextInput
          label={t('signIn.name')}
          value={picked ?? ''}
          onChange={(e) => setPicked(e.currentTarget.value || null)}
          error={tried && chosen === null && t('form.required')}
          autoFocus={officer === null}
          autoComplete="off"
          maxLength={64}
          name="officer"
        />
      ) : (
        <Select
          comboboxProps={{ withinPortal: false }} // A locked screen hides every portal.
          label={t('signIn.officer')}
          placeholder={t('form.choose')}
          data={(officers.data ?? []).map(({ id, name }) => ({ value: id, label: name }))}
          value={chosen}
          onChange={setPicked}
          error={tried && chosen === null && t('form.required')}
          allowDeselect={false}
          autoFocus={officer === null}
          name="officer"
        />
      )}
      <PasswordInput
        label={t('signIn.password')}
        value={password}
        onChange={(e) => setPassword(e.currentTarget.value)}
        error={tried && password === '' && t('form.required')}
        name="password"
        autoComplete="current-password"
        autoFocus={officer !== null}
      />
    </Form>
  )
}

function onlyOne(officers: Officer[] | undefined): string | null {
  return officers?.length === 1 ? (officers[0]?.id ?? null) : null
}

function CodeForm({ send }: { send: (code: string) => void }) {
  const { t } = useWords(signInTexts)
  const [typed, setTyped] = useState('')
  const submit = () => {
    const code = (codeOfLink(typed) ?? typed).trim()
    if (code !== '') send(code)
  }
  return (
    <Form
      onSubmit={submit}
      className={css.codeForm}
      submitLabel={t('signIn.useCode')}
      submitProps={{ variant: 'default', size: 'sm' }}
      inline
    >
      <LiteralInput
        label={t('signIn.codeLabel')}
        placeholder="XXXX-XXXX-XXXXX"
        value={typed}
        onChange={(e) => setTyped(e.currentTarget.value)}
        name="code"
        autoComplete="one-time-code"
      />
    </Form>
  )
}
