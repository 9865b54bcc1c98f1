import { useAtProvince, useRights } from './queries'

/** Whose work the pages are arranged for. */
export type Seat = 'officer' | 'leader' | 'province'

/** A leader who also works at the counter has an officer's menu. */
export function useSeat(): Seat {
  const { roles } = useRights()
  if (useAtProvince()) return 'province'
  return roles.includes('lanh-dao') && !roles.includes('mot-cua') ? 'leader' : 'officer'
}
