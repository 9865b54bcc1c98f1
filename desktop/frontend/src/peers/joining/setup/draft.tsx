// What is entered into the wizard is kept in the program's memory, so a reload loses nothing. The browser stores none
// of it, since it includes a password and the recovery sheet.
import { useMutation, useQuery } from '@tanstack/react-query'
import { createContext, useContext, useEffect, useState, type ReactNode } from 'react'
import type { Api } from '../../../base/api/client'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Reading } from '../../../base/ui/Reading'
import { type DraftValues, setupCalls } from './calls'

type Draft = { values: DraftValues; change: (some: DraftValues) => void }
type Props = { api: Api; secret: string; children: ReactNode }

const DraftContext = createContext<Draft>({ values: {}, change: () => undefined })

export function WizardDraft({ api, secret, children }: Props) {
  const kept = useQuery({
    queryKey: ['setup-draft'],
    queryFn: () => api.with(setupCalls).setupDraft(secret),
    staleTime: Infinity,
    gcTime: 0,
  })
  if (kept.data === undefined) return kept.isError ? <ProblemNote error={kept.error} /> : <Reading />
  return (
    <Keeping api={api} secret={secret} first={kept.data}>
      {children}
    </Keeping>
  )
}

function Keeping({ api, secret, first, children }: Props & { first: DraftValues }) {
  const [values, setValues] = useState(first)
  // The scope sends one draft after the other, so that an older one can't overtake the newest.
  const { mutate } = useMutation({
    mutationFn: (newest: DraftValues) => api.with(setupCalls).keepSetupDraft(secret, newest),
    scope: { id: 'setup-draft' },
    gcTime: 0,
  })
  useEffect(() => {
    if (values !== first) mutate(values)
  }, [values, first, mutate])
  const change = (some: DraftValues) => setValues((last) => ({ ...last, ...some }))
  return <DraftContext value={{ values, change }}>{children}</DraftContext>
}

/** Like `useState`, for one of the wizard's texts. */
export function useDraft(name: string, initial = ''): [string, (value: string) => void] {
  const { values, change } = useContext(DraftContext)
  return [values[name] ?? initial, (value) => change({ [name]: value })]
}
