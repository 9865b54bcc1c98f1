import { screen, waitFor } from '@testing-library/react'
import { expect, it } from 'vitest'
import { schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { Judged, Tiles } from './Cards'
import { roundTogether } from './changeWords'
import { Findings } from './Findings'
import { KpiPage } from './KpiPage'
import { MorningPage } from './MorningPage'
import { ReachLine } from './Reach'
import { Split } from './Split'
import type { Amount, Card, Explanation, Finding } from './calls'

const period = { from: '2026-11-01', to: '2026-11-30' }
const text = (words: string) => ({ vi: words, en: words })
const known = (value: number): Amount => ({ state: 'known', value, low: value, high: value })
const card = (direction: number): Card => ({
  id: 'all.overdue',
  label: text('Overdue'),
  name: text('overdue'),
  unit: 'count',
  better: 'low',
  max: null,
  target: null,
  trend: [],
  now: known(30),
  before: known(4),
  usual: {
    verdict: direction === 0 ? 'usual' : 'outside',
    direction,
    low: 0,
    high: 12,
    left_out: 0,
    points: [3, 5, 4, 30].map((value) => ({ ...period, value })),
  },
})

it.each([
  [0, undefined, []],
  [0, 'good', ['good: good']],
  [1, undefined, ['poor: higher than usual']],
  [1, 'poor', ['poor: poor, and higher than usual']],
  [-1, 'poor', ['poor: poor, though lower than usual']],
  [1, 'good', ['fair: good, though higher than usual']],
] as const)('gives one verdict for direction %i and rating %s', async (direction, band, coloured) => {
  await draw(<Judged card={{ ...card(direction), ...(band && { band }) }} />, { language: 'en' })
  expect([...document.querySelectorAll('b')].map((b) => `${b.dataset.tone}: ${b.textContent}`)).toEqual(coloured)
})

it('rounds parts so that they still add up', () => {
  expect(roundTogether([0.14, 0.13, 0.12, 0, -1], -0.6, 1)).toEqual([0.2, 0.1, 0.1, 0, -1])
})

const part = { key: 'Land', label: text('Land'), before: known(0), now: known(24), change: 24 }
const finding: Finding = { card: card(1), period, worse: true, by: 'sector', part }

it.each([
  [/aren’t enough data/, 0, []],
  [/no large change is unusual/, 3, []],
  [/0 to 12, judging by 3 earlier periods. Of this, the sector Land stands out: from 0 .* to 24/, 3, [finding]],
])('opens with %s', async (said, judged, findings) => {
  const answer = { period, findings, judged, more: 0, unjudged: 0, incomplete: 0 }
  await draw(<Findings />, { api: fakeApi({ figureFindings: () => Promise.resolve(answer) }), language: 'en' })
  await screen.findByText(said)
  expect(screen.queryAllByRole('link')).toHaveLength(findings.length)
})

it('gives the value that was judged when communes are left out', async () => {
  const all = { ...card(1), now: known(90) }
  if (all.usual) all.usual.left_out = 2
  const reach = { as_of_ms: 0, machines: 1, missing: [], unsent: 0, unread: 0 }
  await draw(
    <>
      <ReachLine reach={reach} cards={[all]} />
      <Judged card={all} />
    </>,
    { language: 'en' },
  )
  expect(document.body.textContent).toContain('with complete data: 30, higher than usual')
  expect(document.querySelectorAll('[data-tone]')).toHaveLength(0)
})

it('opens an office’s overview with the findings', async () => {
  const answer = { period, findings: [finding], judged: 3, more: 0, unjudged: 0, incomplete: 0 }
  await draw(<KpiPage />, { api: fakeApi({ figureFindings: () => Promise.resolve(answer) }), language: 'en' })
  expect(await screen.findByText(/the sector Land stands out/)).toBeTruthy()
})

it('calls a return back to usual, without a colour', async () => {
  const returned = card(0)
  if (returned.usual) returned.usual.back = true
  await draw(<Judged card={returned} />, { language: 'en' })
  expect(screen.getByText('back to usual').dataset.tone).toBeUndefined()
})

it.each([
  [period.from, true],
  ['2026-09-01', false],
])('gives a value and a missed target only for the page’s period: from %s', async (from, given) => {
  const better = { card: { ...card(-1), target: 10 }, period: { ...period, from }, worse: false }
  const answer = { period, findings: [better], judged: 3, more: 0, unjudged: 0, incomplete: 0 }
  await draw(<Findings />, { api: fakeApi({ figureFindings: () => Promise.resolve(answer) }), language: 'en' })
  const { textContent: said } = await screen.findByRole('listitem')
  expect([said.includes('Overdue: 30'), said.includes('still misses')]).toEqual([given, given])
})

const share = (id: string): Card => ({ ...card(1), id, unit: 'percent', better: 'high', band: 'good' })

it.each([
  ['all.on_time', 1, 'fair: leaves out overdue work, which is unusually high'],
  ['all.on_time', 0, 'good: good, and higher than usual'],
  ['tasks.on_time', 1, 'good: good, and higher than usual'],
])('rates %s beside all overdue work with direction %i', async (id, direction, said) => {
  await draw(<Tiles cards={[share(id), card(direction)]} periods={[]} question={{}} />, { language: 'en' })
  const verdict = document.querySelector('b')
  expect(`${verdict?.dataset.tone}: ${verdict?.textContent}`).toBe(said)
})

function withBoard(cards: Card[], grouped: Card[]) {
  const reach = { as_of_ms: 0, machines: 1, missing: [], unsent: 0, unread: 0 }
  const frame = { period, before: period, periods: [], reach, sets: [], note: text(''), source: '', confidence: '' }
  const board = { ...frame, cards, groups: [{ label: text('Group'), cards: grouped }] }
  return { api: fakeApi({ figureSet: () => Promise.resolve(board) }), language: 'en' as const }
}

it("keeps the verdict of a group's card when communes are left out", async () => {
  const partial = card(1)
  if (partial.usual) partial.usual.left_out = 2
  await draw(<KpiPage />, withBoard([], [partial]))
  await waitFor(() => expect(document.body.textContent).toContain('with complete data: 30, higher than usual'))
})

it('shows one share on time for each register in the morning', async () => {
  await draw(
    <MorningPage schema={schema} />,
    withBoard(['dossiers.punctual', 'tasks.on_time', 'dossiers.on_time'].map(share), []),
  )
  const tiles = () => Array.from(document.querySelectorAll<HTMLElement>('[data-figure]'), (a) => a.dataset.figure)
  await waitFor(() => expect(tiles()).toEqual(['dossiers.punctual', 'tasks.on_time']))
})

it.each([{ unjudged: 9 }, { incomplete: 1 }])('gives no all-clear with %o', async (lacking) => {
  const answer = { period, findings: [], judged: 3, more: 0, unjudged: 0, incomplete: 0, ...lacking }
  await draw(<Findings />, { api: fakeApi({ figureFindings: () => Promise.resolve(answer) }), language: 'en' })
  expect(await screen.findByText(/only some figures could be judged/)).toBeDefined()
})

it('keeps the morning’s period in every link to a figure', async () => {
  await draw(<MorningPage schema={schema} />, withBoard([card(0)], []))
  const queries = () => Array.from(document.querySelectorAll<HTMLAnchorElement>('[href^="/figures/"]'), (a) => a.search)
  await waitFor(() => expect(queries()).toEqual(['?period=recent', '?period=recent']))
})

it.each([
  [card(0), { key: 'Land' }, [true, false]],
  [share('all.punctual'), {}, [false, true]],
])('explains a split under one part’s number, and a share’s contributions: %#', async (of, question, said) => {
  const change = { by: 'sector', total: 24, parts: [part], verdict: 'none' }
  const figure = { card: of, change, dimensions: ['sector'] } as Explanation
  await draw(<Split figure={figure} question={question} whole={false} ask={() => {}} />, { language: 'en' })
  expect([/about all parts/, /rate and its volume/].map((words) => screen.queryByText(words) !== null)).toEqual(said)
})

it('shows no rows of one split under the heading of the next', async () => {
  const split: Explanation['split'] = [{ key: 'Land', label: { vi: 'Đất', en: 'Land' }, now: card(0).now }]
  const figure = { card: card(0), split, dimensions: ['sector', 'kind'] } as Explanation
  const { rerender } = await draw(<Split figure={figure} question={{ by: 'sector' }} whole ask={() => {}} />)
  expect(screen.queryByText('Đất')).not.toBeNull()
  rerender(<Split figure={figure} question={{ by: 'kind' }} whole ask={() => {}} outdated />)
  expect(screen.queryByText('Đất')).toBeNull()
})
