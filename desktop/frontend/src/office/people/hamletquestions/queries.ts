// What the first script needs. The other calls are in calls.ts, which loads with the pages.
import { readsRegisters } from '../../../base/api/changes'
import { useAtProvince, useRights, useSchema } from '../../../base/api/queries'

export const hamletQuestionsKey = ['records', 'hamlet-questions']

export const readsAnswers = readsRegisters(({ kept_by: keeper }) => keeper === 'hamletquestions')

/** Whether this is an office that can ask its hamlets, and the officer may read what they answer. */
export function useAsksHamlets(): boolean {
  const kept = useSchema().data?.collections.some(({ id }) => id === 'hamlet_questions') === true
  const reads = useRights().may('read')
  return !useAtProvince() && reads && kept
}
