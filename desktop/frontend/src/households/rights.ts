import { useNode, useRights } from '../api/queries'

/** Whether this officer may see the office's households. Nobody at a province does. */
export function useSeesResidents(): boolean {
  const { may } = useRights()
  return useNode().data?.role !== 'province' && may('residents')
}
