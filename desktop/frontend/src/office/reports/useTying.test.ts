import { expect, test } from 'vitest'
import { changedTie, nextWaiting, withChoices } from './useTying'
import type { ReportLine, Tie } from './calls'

const proposed = (tie: Tie, waits = true): ReportLine => ({
  tie,
  waits,
  axis: 'row',
  name: tie.line,
  shape: 'fixed',
  types: ['count'],
  chosen: false,
})

const lines = [
  proposed({ line: 'row:A2', stage: 'done' }),
  proposed({ line: 'row:A3' }, false),
  proposed({ line: 'row:A4' }),
]

test('confirming a line leads to the next one that waits, round to the first, and then to none', () => {
  expect(nextWaiting(lines, 'row:A2')?.name).toBe('row:A4')
  const last = { line: 'row:A4', confirmed: true }
  expect(nextWaiting(withChoices(lines, [last]), 'row:A4')?.name).toBe('row:A2')
  expect(nextWaiting(withChoices(lines, [last, { line: 'row:A2', confirmed: true }]), 'row:A2')).toBeUndefined()
})

test('a type leaves the proposal as it is, and an edit replaces it', () => {
  expect(withChoices(lines, [{ line: 'row:A2', type: 'amount' }])[0]?.tie).toEqual({
    line: 'row:A2',
    stage: 'done',
    type: 'amount',
  })
  const edited = changedTie(
    { line: 'row:A2', stage: 'done', confirmed: true },
    { stage: '', confirmed: false, edited: true },
  )
  expect(withChoices(lines, [edited])[0]?.tie).toEqual({ line: 'row:A2', edited: true })
})
