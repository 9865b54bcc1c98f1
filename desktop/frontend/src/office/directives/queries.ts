import { useRights } from '../../base/api/queries'
import { useFigures } from '../overview/queries'
import { directivesCalls } from './calls'

export function useDirectives(limit: number, enabled = true) {
  const { may, known } = useRights()
  const call = may('read') ? 'directives' : 'overviewDirectives'
  return useFigures([call, limit], (api) => api.with(directivesCalls)[call](limit), enabled && known)
}
