import { useAtProvince, useRights } from './queries'

/** Whose work the pages are arranged for. */
export type Seat = 'officer' | 'leader' | 'province'

/** A leader who also works at the counter has an officer's menu. */
export function seatOf(atProvince: boolean, roles: string[]): Seat {
  if (atProvince) return 'province'
  return roles.includes('lanh-dao') && !roles.includes('mot-cua') ? 'leader' : 'officer'
}

export const useSeat = () => seatOf(useAtProvince(), useRights().roles)

/** A province's viewer of figures is told nothing about machines. */
export function useSeesOnlyFigures(): boolean {
  const { may, known } = useRights()
  return useAtProvince() && known && !may('read') && !may('manage')
}
