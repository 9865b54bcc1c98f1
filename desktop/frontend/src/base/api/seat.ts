import { useAtProvince, useRights } from './queries'

/** Whose work the pages are arranged for. */
export type Seat = 'officer' | 'leader' | 'province'

/** A leader who also works at the counter has an officer's menu. */
export function seatOf(atProvince: boolean, { leads, desk }: { leads?: boolean; desk?: string | undefined }): Seat {
  if (atProvince) return 'province'
  return leads && desk !== 'counter' ? 'leader' : 'officer'
}

export const useSeat = () => seatOf(useAtProvince(), useRights())

/** A province's viewer of figures is told nothing about machines. */
export function useSeesOnlyFigures(): boolean {
  const { may, known } = useRights()
  return useAtProvince() && known && !may('read') && !may('manage')
}
