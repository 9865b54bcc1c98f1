import { useQuery } from '@tanstack/react-query'
import type { Schemas } from '../../base/api/calls'
import { useApi } from '../../base/api/queries'
import { restrictedCalls } from './calls'

export type Office = Schemas['MarkingOffice']

export function useMarking(refetchInterval: number | false) {
  return useQuery({ queryKey: ['restricted'], queryFn: useApi(restrictedCalls).marking, refetchInterval })
}

export const markedIn = (office: Office) => office.machines.filter(({ marked }) => marked)

export const atProvince = (office: Office) => office.name !== undefined
