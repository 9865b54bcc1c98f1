// The submitted score sheets that wait for this officer, and those of her own that a head has changed.
import { useQuery } from '@tanstack/react-query'
import { useEffect } from 'react'
import { useApi, useNode, useRights, useSchema, useSignedIn } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { periodName } from './periods'
import { scoresCalls } from './calls'
import { scoresPaths } from './paths'
import { scoresFirstTexts } from './texts.first'

export const useKeepsScores = () => useSchema().data?.collections.some(({ id }) => id === 'score_rules') === true

function useWaiting() {
  const api = useApi(scoresCalls)
  const role = useNode().data?.role
  const reads = useRights().may('read')
  const enabled = useKeepsScores() && reads && role !== undefined && role !== 'province'
  return useQuery({ queryKey: ['records', 'scores', 'waiting'], queryFn: api.scoresWaiting, enabled }).data
}

type Row = { to: string; text: string }

/** One row for each period. A leader can also ask for the sheets that wait for the heads of departments. */
export function useWaitingSheets(which: 'periods' | 'with_heads' = 'periods'): Row[] {
  const { t } = useWords(scoresFirstTexts)
  return (useWaiting()?.[which] ?? []).map(({ period, sheets }) => ({
    to: scoresPaths.scores(period),
    text: t(which === 'periods' ? 'scores.waiting' : 'scores.withHeads', { n: sheets, period: periodName(period, t) }),
  }))
}

/** The browser remembers only a change's key, which says nothing about the officer or her score. */
const seenKey = (key: string) => `vungxa.score-change.${key}`

export function useChangedSheets(): Row[] {
  const { t } = useWords(scoresFirstTexts)
  const officer = useSignedIn()?.officer.id ?? ''
  return (useWaiting()?.changed ?? [])
    .filter(({ key }) => localStorage.getItem(seenKey(key)) === null)
    .map(({ period, unsure }) => ({
      to: scoresPaths.scores(period, officer),
      text: t(unsure ? 'scores.maybeChanged' : 'scores.changedIn', { period: periodName(period, t) }),
    }))
}

/** Ends the notice about a period once her own sheet is on show. */
export function useMarkSeen(period: string, isShown: boolean) {
  const key = useWaiting()?.changed?.find((change) => change.period === period)?.key
  useEffect(() => {
    if (isShown && key !== undefined) localStorage.setItem(seenKey(key), 'seen')
  }, [isShown, key])
}
