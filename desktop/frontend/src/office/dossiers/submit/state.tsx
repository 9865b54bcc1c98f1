// What the pages share about a dossier's way to the authority.
import { useApi, useWrite } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { Chip } from '../../../base/ui/Chip'
import { type Submission, submitCalls } from './calls'

export type State = Submission['state']

const tones = {
  unsent: 'plain',
  prepared: 'plain',
  handed: 'plain',
  taken: 'plain',
  unknown: 'wait',
  undecided: 'bad',
  refused: 'bad',
  held: 'wait',
  confirmed: 'ok',
} as const satisfies Record<State, string>

export const states = Object.keys(tones) as State[]

export function StateChip({ state }: { state: State }) {
  const { t } = useWords()
  return <Chip tone={tones[state]}>{t(`submit.state.${state}`)}</Chip>
}

/** Whether typing it into the portal by hand could make it arrive twice. */
export const underWay = (submission: Submission | undefined) =>
  submission !== undefined &&
  (submission.state === 'prepared'
    ? submission.on
    : ['handed', 'taken', 'unknown', 'undecided'].includes(submission.state))

export function usePrepare(done: () => void) {
  const api = useApi(submitCalls)
  return useWrite(
    ['records'],
    ({ ids, absent = false }: { ids: string[]; absent?: boolean }) => api.prepareSubmissions(ids, absent),
    { onSuccess: done },
  )
}
