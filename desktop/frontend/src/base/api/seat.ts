import { useAtProvince, useRights } from './queries'

/** Whose work the pages are arranged for. */
export type Seat = 'officer' | 'leader' | 'province'

/** A leader who also works at the counter has an officer's menu. */
export function useSeat(): Seat {
  const { roles } = useRights()
  if (useAtProvince()) return 'province'
  return roles.includes('lanh-dao') && !roles.includes('mot-cua') ? 'leader' : 'officer'
}

/** A province's viewer of figures is told nothing about machines. */
export function useSeesOnlyFigures(): boolean {
  const { may, known } = useRights()
  return useAtProvince() && known && !may('read') && !may('manage')
}
