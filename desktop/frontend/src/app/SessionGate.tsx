// Who may see the pages, and what happens to them when a session ends (see session.tsx).
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useCallback, useEffect, useMemo, useState, type ReactNode } from 'react'
import { flushSync } from 'react-dom'
import type { Api } from '../base/api/client'
import {
  readLastOfficer,
  readPending,
  setupSecret,
  takeSignInCode,
  writePending,
  writeSession,
  type StoredSession,
} from '../base/api/session'
import { announceLeaving, announceSignIn, onLeavingElsewhere, onOtherOfficer } from '../base/api/tabs'
import type { SignedIn } from '../base/api/types'
import { sendUnsentTyping } from '../base/drafts/leaving'
import { lazyComponent } from '../base/loading'
import { LockGate } from '../machine/keys/protection/LockGate'
import { PasswordDialog } from '../machine/accounts/signin/PasswordDialog'
import { SignInPage, type Entry } from '../machine/accounts/signin/SignInPage'
import { Steps } from '../machine/accounts/signin/Steps'
import { LockedContext } from '../base/ui/locked'
import { useIdle } from './idle'
import { TourReturn } from './tour/TourBar'
import { askBeforeLeaving, navigate, paths } from '../base/ui/router'
import { SessionProvider } from '../base/ui/session'
import { signInCalls } from '../machine/accounts/signin/calls'

// The pages for signing in aren't lazy: after an update, they are the only way back to what was typed.
const SetupPage = lazyComponent(() => import('../peers/joining/setup/SetupPage'), 'SetupPage')

export type Phase =
  | { kind: 'out'; reason: 'none' | 'signedOut' }
  | { kind: 'in'; session: StoredSession }
  /** The node no longer knows the session; the pages wait, hidden. */
  | { kind: 'expired'; session: StoredSession; reason: 'expired' | 'locked'; why?: string | undefined }

type Props = {
  api: Api
  first: Phase
  /** The one-time code that the page was opened with. */
  code: string | null
  /** Registers what is to happen when the node says that the session is over. */
  onSignedOut: (listener: (why?: string) => void) => void
  children: ReactNode
}

export function SessionGate({ api, first, code: firstCode, onSignedOut, children }: Props) {
  const client = useQueryClient()
  const [phase, setPhase] = useState(first)
  const [asking, setAsking] = useState(false)
  // Whether anything was typed into the pages that are mounted now. Only then can they be said to keep it.
  const [typed, setTyped] = useState(false)
  const [code, forgetCode] = useLinkCode(firstCode, setPhase)

  useEffect(() => {
    onSignedOut((why) => {
      writeSession(null)
      setPhase((last) =>
        last.kind === 'in' ? { kind: 'expired', session: last.session, reason: 'expired', why } : last,
      )
    })
  }, [onSignedOut])

  const [pending, setPending] = usePending()
  const [pendingAtLoad] = useState(pending)
  const enter = ({ signedIn }: Entry) => {
    forgetCode()
    // A link names its own page. Any other address is the last officer's.
    const last = phase.kind === 'expired' ? phase.session.officer.id : code === null ? readLastOfficer() : null
    if (signedIn.next_step !== undefined) setPending(signedIn)
    else if (last !== null && last !== signedIn.officer.id) replaceOfficer(signedIn)
    else begin(signedIn, phase.kind === 'expired')
  }
  // The last officer's pages save her drafts as they go, so they must be gone before the next one's session is used.
  const replaceOfficer = (signedIn: SignedIn) => {
    flushSync(() => setPhase({ kind: 'out', reason: 'none' }))
    navigate(paths.home, { replace: true, unguarded: true })
    setTimeout(() => begin(signedIn, false))
  }
  const begin = (signedIn: SignedIn, resumes: boolean) => {
    const session = {
      secret: signedIn.secret,
      officer: signedIn.officer,
      passwordSet: signedIn.password_set,
      byCode: signedIn.by_code,
    }
    writeSession(session)
    announceSignIn(session.officer.id)
    if (resumes) void client.invalidateQueries()
    else client.clear()
    if (!resumes) setTyped(false)
    setPending(null)
    setPhase({ kind: 'in', session })
  }
  const abandon = ({ secret }: SignedIn) => {
    api
      .with(signInCalls)
      .abandonSession(secret)
      .catch(() => undefined) // It runs out by itself.
    setPending(null)
  }
  const locked = phase.kind === 'expired'
  useEffect(() => {
    document.body.toggleAttribute('data-locked', locked)
    return () => document.body.removeAttribute('data-locked')
  }, [locked])

  // The pages go at once, whatever the node says; one that can't be told lets the session run out.
  const end = useCallback(() => {
    sendUnsentTyping()
    api.signOut().catch(() => undefined)
  }, [api])
  const signOut = useCallback(() => {
    askBeforeLeaving(() => {
      announceLeaving()
      end()
      client.clear()
      setPhase({ kind: 'out', reason: 'signedOut' })
      // The next officer may have no right to the settings.
      if (location.pathname.startsWith(paths.settings)) navigate(paths.home, { replace: true, unguarded: true })
    })
  }, [end, client])
  const lockThisTab = useCallback(() => {
    end()
    setPhase((last) => (last.kind === 'in' ? { kind: 'expired', session: last.session, reason: 'locked' } : last))
  }, [end])
  const lock = useCallback(() => {
    announceLeaving()
    lockThisTab()
  }, [lockThisTab])
  const inside = phase.kind === 'in'
  useEffect(() => (inside ? onLeavingElsewhere(lockThisTab) : undefined), [inside, lockThisTab])
  // Unlocking a tab changes the officer too, if a colleague has been working in another.
  const officer = inside ? phase.session.officer.id : null
  useEffect(() => (officer === null ? undefined : onOtherOfficer(officer, lockThisTab)), [officer, lockThisTab])
  // An idle tab locks only itself, since she may be working in another.
  useIdle(api, inside && phase.session.passwordSet, lockThisTab)

  const passwordWasSet = () => {
    api.drafts().catch(() => undefined) // Reading them encrypts her private drafts to the new password.
    setAsking(false)
    setPhase((last) => {
      if (last.kind !== 'in') return last
      const session = { ...last.session, passwordSet: true, byCode: false }
      writeSession(session)
      return { kind: 'in', session }
    })
  }

  const setup = useQuery({
    queryKey: ['setup'],
    queryFn: api.setupNeeded,
    enabled: phase.kind === 'out' && code === null,
    staleTime: Infinity,
  })
  const [secret] = useState(() => setupSecret(location))
  const founded = (signedIn: SignedIn) => {
    history.replaceState(null, '', location.pathname)
    client.setQueryData(['setup'], false)
    enter({ signedIn })
  }

  const joined = () => {
    history.replaceState(null, '', location.pathname)
    client.setQueryData(['setup'], false)
  }

  const known = phase.kind === 'out' ? null : phase.session
  const control = useMemo(
    () => (known === null ? null : { session: known, signOut, lock, askPassword: () => setAsking(true) }),
    [known, signOut, lock],
  )
  if (phase.kind === 'out' && setup.isLoading) return null // one answer of this machine's: no page flashes by
  if (phase.kind === 'out' && setup.data === true)
    return <SetupPage api={api} secret={secret} onFounded={founded} onJoined={joined} />
  return (
    <>
      {phase.kind !== 'in' && code === null && <TourReturn />}
      {phase.kind !== 'in' && pending !== null && code === null && (
        <Steps
          pending={pending}
          reloaded={pending === pendingAtLoad}
          onStep={(signedIn) => enter({ signedIn })}
          onCancel={() => abandon(pending)}
        />
      )}
      {phase.kind !== 'in' && (pending === null || code !== null) && (
        <LockGate api={api} officer={known?.officer.id ?? null} keepsTyping={locked && typed} onEnter={enter}>
          {(recovery, refusal) => (
            <SignInPage
              api={api}
              code={code}
              reason={phase.reason}
              why={phase.kind === 'expired' ? phase.why : undefined}
              refusal={refusal}
              keepsTyping={locked && typed}
              officer={known?.officer.id ?? null}
              onEnter={enter}
            >
              {recovery}
            </SignInPage>
          )}
        </LockGate>
      )}
      {control !== null && (
        <SessionProvider value={control}>
          <div
            key={control.session.officer.id}
            hidden={locked}
            inert={locked}
            style={{ height: '100%' }}
            onInput={() => setTyped(true)}
          >
            <LockedContext value={locked}>{children}</LockedContext>
          </div>
          <PasswordDialog
            opened={asking && phase.kind === 'in'}
            passwordSet={control.session.passwordSet && !control.session.byCode}
            onDone={passwordWasSet}
            onLater={() => setAsking(false)}
          />
        </SessionProvider>
      )}
    </>
  )
}

function usePending(): [SignedIn | null, (pending: SignedIn | null) => void] {
  const [pending, setPending] = useState(readPending)
  const keep = (next: SignedIn | null) => {
    writePending(next)
    setPending(next)
  }
  return [pending, keep]
}

/** A sign-in link pasted into this very tab changes only the fragment: the page isn't loaded anew. */
function useLinkCode(first: string | null, setPhase: (phase: Phase) => void): [string | null, () => void] {
  const [code, setCode] = useState(first)
  useEffect(() => {
    const onHash = () => {
      const fresh = takeSignInCode(location, history)
      if (fresh === null) return
      setCode(fresh)
      setPhase({ kind: 'out', reason: 'none' })
    }
    window.addEventListener('hashchange', onHash)
    return () => window.removeEventListener('hashchange', onHash)
  }, [setPhase])
  return [code, () => setCode(null)]
}
