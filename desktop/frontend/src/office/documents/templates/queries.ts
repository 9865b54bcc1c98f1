// What the pages read of templates.
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import type { Collection } from '../../../base/api/types'
import { templatesCalls } from './calls'

/** Templates are records, so they are read again whenever records change. */
export const templatesKey = ['records', 'word templates']

export function useOffered(register: string) {
  const api = useApi(templatesCalls)
  return useQuery({ queryKey: [...templatesKey, 'offered', register], queryFn: () => api.wordOffered(register) })
}

/** A province's receipts change no record, so who has a template is asked for again from time to time. */
const againMs = 10_000

export function useUploaded() {
  const api = useApi(templatesCalls)
  return useQuery({ queryKey: [...templatesKey, 'uploaded'], queryFn: api.wordUploaded, refetchInterval: againMs })
}

/** Whether a register's records can become Word files. The settings' can't. */
export const hasWordFiles = ({ kept_by, place }: Collection) => kept_by === undefined && place !== 'settings'
