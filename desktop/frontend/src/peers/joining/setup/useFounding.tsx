// What founding an office and founding a province share: the node is asked about the first officer's password, she
// types the recovery sheet back, and then she is signed in.
import { useMutation } from '@tanstack/react-query'
import { useEffect } from 'react'
import type { Api } from '../../../base/api/client'
import type { SignedIn } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { SheetForm, type useSheet } from '../../../machine/keys/protection/Sheet'
import { useDraft } from './draft'
import { opened } from './opened'
import { type RecoverySheet, protectionCalls } from '../../../machine/keys/protection/calls'
import { setupCalls } from './calls'
import { protectionFirstTexts } from '../../../machine/keys/protection/texts.first'
import { setupTexts } from './texts'

export type FoundingProps = { api: Api; secret: string; onFounded: (signedIn: SignedIn) => void }
type Officer = { name: string; password: string }

type Options = FoundingProps & {
  officer: Officer
  /** The code of the commune or province, whose name is no good as a password. */
  place: string
  /** The directory for daily backups, which is checked with the password. It is empty after "not now". */
  backups: string
  /** What the recovery sheet calls the machine. */
  machine: string
  submitLabel: string
  send: (sheet: RecoverySheet) => Promise<{ officer: string }>
}

/** A recovery sheet whose code outlasts a reload, because it may be on paper already. */
function useKeptSheet(api: Api): ReturnType<typeof useSheet> {
  const [code, setCode] = useDraft('sheet')
  const [printed, setPrinted] = useDraft('sheetPrinted')
  const [typed, setTyped] = useDraft('sheetTyped')
  const draw = useMutation({
    mutationFn: () => api.with(protectionCalls).newRecoveryCode(),
    onSuccess: setCode,
    gcTime: 0,
  })
  const { mutate } = draw
  useEffect(() => {
    if (code === '') mutate()
  }, [code, mutate])
  return {
    code: code === '' ? undefined : code,
    draw,
    printed: printed !== '',
    setPrinted: (done) => setPrinted(done ? 'yes' : ''),
    typed,
    setTyped,
  }
}

/** `atSheet` is true once the password is accepted. */
export function useFoundingSteps({
  api,
  secret,
  onFounded,
  officer,
  place,
  backups,
  send,
}: Omit<Options, 'machine' | 'submitLabel'>) {
  const { t } = useWords(setupTexts)
  const [step, setStep] = useDraft('step')
  const found = useMutation({
    mutationFn: async (typedBack: RecoverySheet) => {
      const founded = await send(typedBack)
      await opened(api)
      return api.signIn({ officer: founded.officer, password: officer.password })
    },
    onSuccess: (signedIn) => onFounded(signedIn),
  })
  const check = useMutation({
    mutationFn: async (asked: Officer) => {
      if (backups !== '') await api.with(setupCalls).backupPlaces(secret, backups)
      return api.with(setupCalls).checkFirstPassword(secret, { ...asked, place })
    },
    onSuccess: ({ guessable }) => {
      if (guessable) return
      found.reset()
      setStep('sheet')
    },
    gcTime: 0,
  })
  const { data, variables } = check
  const refused =
    data?.guessable === true && variables?.name === officer.name && variables.password === officer.password
  const refusal = refused ? t('protect.guessable') : undefined
  return { check, refusal, found, atSheet: step === 'sheet', back: () => setStep('') }
}

/** `sheetForm` takes the place of the first form once the password is accepted. Until then it is null. */
export function useFounding({ machine, submitLabel, ...options }: Options) {
  const { t } = useWords(setupTexts, protectionFirstTexts)
  const { check, refusal, found, atSheet, back } = useFoundingSteps(options)
  const sheet = useKeptSheet(options.api)
  const sheetForm = atSheet ? (
    <SheetForm
      sheet={sheet}
      machine={machine}
      shared
      onSubmit={found.mutate}
      mutation={found}
      submitLabel={submitLabel}
      busyLabel={t('setup.working')}
      submitProps={{ size: 'sm' }}
      onCancel={back}
      cancelLabel={t('protect.sheet.back')}
    />
  ) : null
  return { check, refusal, sheetForm }
}
