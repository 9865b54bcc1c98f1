// The submitted score sheets that wait for this officer, as one row for each period.
import { useQuery } from '@tanstack/react-query'
import { useApi, useNode, useRights, useSchema } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { paths } from '../../base/ui/router'
import { periodName } from './periods'

export const useKeepsScores = () => useSchema().data?.collections.some(({ id }) => id === 'score_rules') === true

export function useWaitingSheets(): { to: string; text: string }[] {
  const { t } = useWords()
  const api = useApi()
  const role = useNode().data?.role
  const reads = useRights().may('read')
  const enabled = useKeepsScores() && reads && role !== undefined && role !== 'province'
  const { data } = useQuery({ queryKey: ['records', 'scores', 'waiting'], queryFn: api.scoresWaiting, enabled })
  return (data?.periods ?? []).map(({ period, sheets }) => ({
    to: paths.scores(period),
    text: t('scores.waiting', { n: sheets, period: periodName(period, t) }),
  }))
}
