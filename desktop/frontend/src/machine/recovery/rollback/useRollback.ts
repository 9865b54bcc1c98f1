// Whether this machine has gone back in time, which makes every coverage doubtful.
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { rollbackCalls } from './calls'
import { rollbackTexts } from './texts'

const minuteMs = 60_000

export function useRollback() {
  const api = useApi(rollbackCalls)
  // Under the key of the node, so that it is read again whenever a connection changes.
  return useQuery({ queryKey: ['node', 'rollback'], queryFn: api.rollback, refetchInterval: minuteMs }).data
}

/** The doubt that belongs beside any coverage until an administrator has closed the notice, or else false. */
export function useRollbackDoubt() {
  const { t } = useWords(rollbackTexts)
  return useRollback()?.finding !== undefined && t('rollback.incomplete')
}
