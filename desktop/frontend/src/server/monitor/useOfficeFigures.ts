import { useRights } from '../../base/api/queries'
import { recent, useFigures } from '../../office/overview/queries'

/** One office's recent values of the figures by which all are ranked. */
export function useOfficeFigures(commune: string) {
  const question = { ...recent, commune }
  const allowed = useRights().may('figures')
  const board = useFigures(['set', 'province', question], (api) => api.figureSet('province', question), allowed)
  return { board, question }
}
