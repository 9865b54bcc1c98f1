// Asks the node about the first officer's password, before she goes on to the recovery sheet.
import { useMutation } from '@tanstack/react-query'
import type { Api } from '../api/client'
import { useWords } from '../i18n'

type Officer = { name: string; password: string }

export function usePasswordCheck(api: Api, secret: string, officer: Officer, onAccepted: () => void) {
  const { t } = useWords()
  const mutation = useMutation({
    mutationFn: (asked: Officer) => api.checkFirstPassword(secret, asked),
    onSuccess: ({ guessable }) => {
      if (!guessable) onAccepted()
    },
    gcTime: 0,
  })
  const { data, variables } = mutation
  const refused =
    data?.guessable === true && variables?.name === officer.name && variables.password === officer.password
  return { mutation, run: () => mutation.mutate(officer), refusal: refused ? t('protect.guessable') : undefined }
}
