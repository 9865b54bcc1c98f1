import { useNode, useRights, useSchema } from '../../../base/api/queries'

/** Whether this officer may see the office's households. Nobody at a province does. */
export function useSeesResidents(): boolean {
  const { may } = useRights()
  return useNode().data?.role !== 'province' && may('residents')
}

/** Whether this organisation can keep households at all. The schema doesn't list them for those without the right. */
export function useKeepsHouseholds(): boolean {
  const pack = useSchema().data?.pack.id
  return useNode().data?.role !== 'province' && pack === 'commune'
}
