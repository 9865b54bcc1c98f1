// What both a settings page and its row in the index read. The page reads it again whenever the node's records change.
import { useQuery } from '@tanstack/react-query'
import { useApi, useNode } from './queries'
import { officeDay } from '../format/time'

/** Today in office time, such as "2026-11-23". Empty until the node has answered. */
export function useOfficeDay(): string {
  const now = useNode().data?.now_ms
  return now === undefined ? '' : officeDay(now)
}

/** The days off of a year, and the working hours. Year 0 is not known yet, and isn't asked for. */
export function useCalendar(year: number) {
  const api = useApi()
  return useQuery({ queryKey: ['records', 'calendar', year], queryFn: () => api.calendar(year), enabled: year > 0 })
}

export const useThisYear = () => Number(useOfficeDay().slice(0, 4))

type Listing =
  | 'officeOfficers'
  | 'nameCollisions'
  | 'officerReviews'
  | 'sharedPasswords'
  | 'machines'
  | 'keys'
  | 'backups'
  | 'dailyBackups'
  | 'workFields'
  | 'update'
  | 'tokens'
  | 'acts'
  | 'submissions'
type ProvinceListing =
  | 'provinceMembers'
  | 'provinceMachines'
  | 'alarms'
  | 'joining'
  | 'serverAddresses'
  | 'publicSide'
  | 'webSettings'
  | 'rules'

/** Reads one of the API's calls that take no arguments. Invalidating the key "office" reads it again. */
export function useSetting<Call extends Listing | ProvinceListing>(call: Call, refetchInterval?: number) {
  const api = useApi()
  return useQuery({
    queryKey: ['office', call],
    queryFn: () => api[call]() as Promise<Awaited<ReturnType<(typeof api)[Call]>>>,
    ...(refetchInterval === undefined ? {} : { refetchInterval }),
  })
}
