// What founding an office and founding a province share: the node is asked about the first officer's password, she
// types the recovery sheet back, and then she is signed in.
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import type { Api } from '../../base/api/client'
import type { RecoverySheet } from '../../base/api/protection'
import type { SignedIn } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { SheetForm, useSheet } from '../../machine/protection/Sheet'
import { opened } from './opened'

export type FoundingProps = { api: Api; secret: string; onFounded: (signedIn: SignedIn) => void }
type Officer = { name: string; password: string }

type Options = FoundingProps & {
  officer: Officer
  /** What the recovery sheet calls the machine. */
  machine: string
  submitLabel: string
  send: (sheet: RecoverySheet) => Promise<{ officer: string }>
}

/** `sheetForm` takes the place of the first form once the password is accepted. Until then it is null. */
export function useFounding({ api, secret, onFounded, officer, machine, submitLabel, send }: Options) {
  const { t } = useWords()
  const [filledIn, setFilledIn] = useState(false)
  const sheet = useSheet(api)
  const found = useMutation({
    mutationFn: async (typedBack: RecoverySheet) => {
      const founded = await send(typedBack)
      await opened(api)
      return api.signIn({ officer: founded.officer, password: officer.password })
    },
    onSuccess: (signedIn) => onFounded(signedIn),
  })
  const check = useMutation({
    mutationFn: (asked: Officer) => api.checkFirstPassword(secret, asked),
    onSuccess: ({ guessable }) => {
      if (guessable) return
      found.reset()
      setFilledIn(true)
    },
    gcTime: 0,
  })
  const { data, variables } = check
  const refused =
    data?.guessable === true && variables?.name === officer.name && variables.password === officer.password
  const sheetForm = filledIn ? (
    <SheetForm
      sheet={sheet}
      machine={machine}
      onSubmit={found.mutate}
      mutation={found}
      submitLabel={submitLabel}
      busyLabel={t('setup.working')}
      submitProps={{ size: 'sm' }}
      onCancel={() => setFilledIn(false)}
      cancelLabel={t('protect.sheet.back')}
    />
  ) : null
  return { check, refusal: refused ? t('protect.guessable') : undefined, sheetForm }
}
