import { expect, it } from 'vitest'
import { outcomeOf } from './Outcome'
import type { Effect } from './calls'

const known = (value: number, low = value, high = value) => ({ state: 'known', value, low, high })

it.each([
  { outcome: 'early', after: known(99), early: true },
  { outcome: 'met', after: known(95) },
  { outcome: 'better', after: known(80) },
  { outcome: 'same', after: known(70) },
  { outcome: 'worse', after: known(60) },
  { outcome: 'worse', after: known(99), better: 'low' },
  { outcome: 'unclear', after: known(72) },
  { outcome: 'unclear', after: known(69.9) },
  { outcome: 'unclear', after: known(80), rebound: { verdict: 'within' } },
  { outcome: 'unclear', after: known(95), few: true },
  { outcome: 'unclear', after: known(95, 85, 99) },
  { outcome: 'unclear', after: { state: 'unknown', value: null, low: null, high: null } },
])('says $outcome of a share that was 70, with a target of 90: %#', (c) => {
  const { outcome, after, early = false, few = false, better = 'high', rebound } = c
  const effect = {
    figure: { unit: 'percent', better },
    target: 90,
    directed: { before: known(70), after, few },
    others: { rebound },
  }
  expect(outcomeOf({ directive: { early }, effect: effect as Effect })).toBe(outcome)
})
