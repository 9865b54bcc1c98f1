import { fireEvent, screen, waitFor, within } from '@testing-library/react'
import { expect, it } from 'vitest'
import { schema, taskWith } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { Judged, Tiles } from './Cards'
import { roundTogether } from './changeWords'
import { Findings } from './Findings'
import { KpiPage } from './KpiPage'
import { MorningPage } from './MorningPage'
import { ReachLine } from './Reach'
import { Rows } from './Rows'
import { Split } from './Split'
import type { Amount, Card, Explanation, Finding } from './calls'

const period = { from: '2026-11-01', to: '2026-11-30' }
const reach = { as_of_ms: 0, machines: 1, missing: [], unsent: 0, unread: 0 }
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

const remark = () => {
  const element = document.querySelector('[data-remark]')
  return { text: element?.textContent, tone: element?.querySelector('b')?.dataset.tone }
}

it.each([
  [0, undefined, null, 'Up 26', undefined],
  [0, 'good', 40, 'Meets the target of 40', undefined],
  [0, 'fair', 20, 'Above the limit of 20', 'fair'],
  [0, undefined, 0, 'Up 26', undefined],
  [1, undefined, null, 'Higher than usual', 'poor'],
  [1, 'good', 40, 'Higher than usual', 'poor'],
  [-1, 'poor', 20, 'Above the limit of 20', 'poor'],
  [-1, 'poor', null, 'Poor', 'poor'],
  [-1, 'good', 40, 'Lower than usual', undefined],
] as const)(
  'makes one remark for direction %i, rating %s and target %s',
  async (direction, band, target, text, tone) => {
    await draw(<Judged card={{ ...card(direction), target, ...(band && { band }) }} />, { language: 'en' })
    expect(remark()).toEqual({ text, tone })
  },
)

it('rounds parts so that they still add up', () => {
  expect(roundTogether([0.14, 0.13, 0.12, 0, -1], -0.6, 1)).toEqual([0.2, 0.1, 0.1, 0, -1])
})

const part = { key: 'Land', label: text('Land'), before: known(0), now: known(24), change: 24 }
const finding: Finding = { card: card(1), period, worse: true, by: 'sector', part }

it.each([
  [/too early to tell/, 0, []],
  [/No change is unusual/, 3, []],
  [/^30, and usually 0 to 12. Of this, the sector Land stands out: from 0 to 24/, 3, [finding]],
])('opens with %s', async (said, judged, findings) => {
  const answer = { period, findings, judged, more: 0, unjudged: 0, incomplete: 0 }
  await draw(<Findings />, { api: fakeApi({ figureFindings: () => Promise.resolve(answer) }), language: 'en' })
  await screen.findByText(said)
  expect(screen.queryAllByRole('link')).toHaveLength(findings.length)
})

it('draws the usual range of one finding at a time', async () => {
  const other = { ...finding, card: { ...card(1), id: 'tasks.overdue', label: text('Tasks') } }
  const answer = { period, findings: [finding, other], judged: 3, more: 0, unjudged: 0, incomplete: 0 }
  await draw(<Findings />, { api: fakeApi({ figureFindings: () => Promise.resolve(answer) }), language: 'en' })
  await screen.findByRole('img', { name: /11\/2026: 30; usual range: 0 – 12$/ })
  fireEvent.click(screen.getByRole('button', { name: 'Late tasks are piling up' }))
  expect(screen.getAllByRole('listitem').map((row) => within(row).queryAllByRole('img').length)).toEqual([0, 1])
})

it.each([
  ['dossiers.punctual', 'sector', true, 'Hồ sơ về đất đai trễ nhiều hơn thường lệ', /^Đúng hạn 30,/],
  ['petitions.punctual', 'hamlet', false, 'Phản ánh ở Đất đai đúng hạn nhiều hơn thường lệ', /^Đúng hạn 30,/],
  ['all.overdue', 'sector', true, 'Việc trễ hẹn về đất đai đang dồn lại', /^Kỳ này: 30,/],
  ['tinh_boats.sunk', 'commune', true, 'Overdue ở Đất đai đang cao hơn thường lệ', /^Kỳ này: 30,/],
] as const)('tells a change of %s in a sentence', async (id, by, worse, name, values) => {
  const found = { card: { ...card(1), id }, period, worse, by, only: { key: 'land', label: text('Đất đai') } }
  const answer = { period, findings: [found], judged: 3, more: 0, unjudged: 0, incomplete: 0 }
  await draw(<Findings />, { api: fakeApi({ figureFindings: () => Promise.resolve(answer) }) })
  expect((await screen.findByRole('button', { name })).nextElementSibling?.textContent).toMatch(values)
})

it('gives the value that was judged when communes are left out', async () => {
  const all = { ...card(1), now: known(90) }
  if (all.usual) all.usual.left_out = 2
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
  expect(remark()).toEqual({ text: 'Back to usual', tone: undefined })
})

it.each([
  [period.from, true],
  ['2026-09-01', false],
])('gives a value and a missed target only for the page’s period: from %s', async (from, given) => {
  const better = { card: { ...card(-1), target: 10 }, period: { ...period, from }, worse: false }
  const answer = { period, findings: [better], judged: 3, more: 0, unjudged: 0, incomplete: 0 }
  await draw(<Findings />, { api: fakeApi({ figureFindings: () => Promise.resolve(answer) }), language: 'en' })
  const { textContent: said } = await screen.findByRole('listitem')
  expect([said.includes('30, and usually'), said.includes('still misses')]).toEqual([given, given])
})

const share = (id: string): Card => ({ ...card(1), id, unit: 'percent', better: 'high', band: 'good' })

it.each([
  ['all.on_time', 1, { text: 'Leaves out overdue work, which is unusually high', tone: 'fair' }],
  ['all.on_time', 0, { text: 'Higher than usual' }],
  ['tasks.on_time', 1, { text: 'Higher than usual' }],
])('rates %s beside all overdue work with direction %i', async (id, direction, said) => {
  await draw(<Tiles cards={[share(id), card(direction)]} frame={{ periods: [], reach }} question={{}} />, {
    language: 'en',
  })
  expect(remark()).toEqual(said)
})

it('marks a figure that lacks a machine’s data, and names the machine behind the mark', async () => {
  const missing = [{ name: 'Police', commune: '1', office: '', connected: false, heard_ms: null, unsent: null }]
  const frame = { periods: [], reach: { ...reach, missing } }
  await draw(<Tiles cards={[card(0)]} frame={frame} question={{}} />, { language: 'en' })
  expect(screen.queryByText(/Police/)).toBeNull()
  fireEvent.click(screen.getByRole('button', { name: 'Incomplete: see why' }))
  expect(await screen.findByText(/^Police never heard from/)).toBeDefined()
})

function withBoard(cards: Card[], grouped: Card[]) {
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

it('names the morning’s figures briefly, and leaves the score of the data to the overview', async () => {
  const punctual = { ...share('dossiers.punctual'), label: text('Dossiers on time (with overdue)') }
  await draw(<MorningPage schema={schema} />, withBoard([punctual, card(0), share('quality.score')], []))
  const link = await screen.findByRole('link', { name: 'Dossiers on time' })
  expect(link.title).toBe('Dossiers on time (with overdue)')
  const names = Array.from(document.querySelectorAll('[data-figure] > a'), (a) => a.textContent)
  expect(names).toEqual(['Dossiers on time', 'Work running late'])
})

it('says which of the longest overdue were extended, because their own lists show them as on time', async () => {
  const rows = [[text('extended, first due on 07/12/2026')], []].map((why, i) => ({
    task: taskWith({ id: String(i), who: `Person ${i}` }),
    commune: '',
    why,
    steps: [],
    date_ms: null,
  }))
  await draw(<Rows brief title="Late" rows={rows} empty="" />, { language: 'en' })
  expect((await screen.findByText('by first deadline')).closest('tr')?.textContent).toContain('Person 0')
})

it.each([{ unjudged: 9 }, { incomplete: 1 }])('gives no all-clear with %o', async (lacking) => {
  const answer = { period, findings: [], judged: 3, more: 0, unjudged: 0, incomplete: 0, ...lacking }
  await draw(<Findings />, { api: fakeApi({ figureFindings: () => Promise.resolve(answer) }), language: 'en' })
  expect(await screen.findByText(/No figure with enough data to compare/)).toBeDefined()
})

it('keeps the morning’s period in every link to a figure', async () => {
  await draw(<MorningPage schema={schema} />, withBoard([card(0)], []))
  const queries = () => Array.from(document.querySelectorAll<HTMLAnchorElement>('[href^="/figures/"]'), (a) => a.search)
  await waitFor(() => expect(queries()).toEqual(['?period=recent', '?period=recent']))
})

it.each([
  [card(0), { key: 'Land' }, true],
  [share('all.punctual'), {}, false],
])('explains a split only under one part’s number: %#', async (of, question, said) => {
  const change = { by: 'sector', total: 24, parts: [part], verdict: 'none' }
  const figure = { card: of, change, dimensions: ['sector'] } as Explanation
  await draw(<Split figure={figure} question={question} whole={false} ask={() => {}} />, { language: 'en' })
  expect(screen.queryByText(/about all parts/) !== null).toBe(said)
})

it('names the only split in its heading, and offers no tab', async () => {
  const change = { by: 'commune', total: 24, parts: [part], verdict: 'none' }
  const figure = { card: card(0), change, dimensions: ['hamlet'] } as Explanation
  await draw(<Split figure={figure} question={{}} whole ask={() => {}} />)
  screen.getByRole('heading', { name: 'Chia theo xã' })
  expect(screen.queryByRole('button', { name: 'Xã' })).toBeNull()
})

it('shows no rows of one split under the heading of the next', async () => {
  const split: Explanation['split'] = [{ key: 'Land', label: { vi: 'Đất', en: 'Land' }, now: card(0).now }]
  const figure = { card: card(0), split, dimensions: ['sector', 'kind'] } as Explanation
  const { rerender } = await draw(<Split figure={figure} question={{ by: 'sector' }} whole ask={() => {}} />)
  expect(screen.queryByText('Đất')).not.toBeNull()
  rerender(<Split figure={figure} question={{ by: 'kind' }} whole ask={() => {}} outdated />)
  expect(screen.queryByText('Đất')).toBeNull()
})

it.each([
  ['2026-12-31', 30, 'Như kỳ trước'],
  ['2026-12-05', 30, 'Như cùng kỳ 01/12–05/12'],
  ['2026-12-05', 4, 'Tăng 26 so với 01/12–05/12'],
  ['2026-12-05', null, 'Cùng kỳ 01/12–05/12 chưa có số liệu'],
])('names the days that a card compares with, if the month before counts until %s', async (to, value, text) => {
  const before = { state: value === null ? 'unknown' : 'known', value, low: value, high: value } as const
  const periods = [
    { from: '2026-12-01', to },
    { from: '2027-01-01', to: '2027-01-31' },
  ]
  await draw(<Judged card={{ ...card(0), before }} periods={periods} />)
  expect(remark().text).toBe(text)
})
