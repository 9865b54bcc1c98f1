// What the first script needs. The other calls are in calls.ts, which loads with the pages.
import { useQuery } from '@tanstack/react-query'
import type { Transport } from '../../../base/api/calls'
import { readsRegisters } from '../../../base/api/changes'
import { minuteMs, useApi, useAtProvince, useRights, useSchema } from '../../../base/api/queries'

export const hamletQuestionsKey = ['records', 'hamlet-questions']

export const readsAnswers = readsRegisters(({ kept_by: keeper }) => keeper === 'hamletquestions')

export const waitingRequestsCalls = ({ client, run }: Transport) => ({
  waitingHamletRequests: () => run(client.GET('/api/v0/hamlet-questions-waiting')),
})

/** Whether this is an office that can ask its hamlets, and the officer may read what they answer. */
export function useAsksHamlets(): boolean {
  const kept = useSchema().data?.collections.some(({ id }) => id === 'hamlet_questions') === true
  const reads = useRights().may('read')
  return !useAtProvince() && reads && kept
}

/** The open requests that are due, or have differing answers. One also becomes due while nothing changes. */
export function useWaitingRequests(writes: boolean) {
  const queryFn = useApi(waitingRequestsCalls).waitingHamletRequests
  const enabled = useAsksHamlets() && writes
  const queryKey = [...hamletQuestionsKey, 'waiting']
  return useQuery({ queryKey, queryFn, enabled, ...readsAnswers, refetchInterval: 30 * minuteMs })
}
