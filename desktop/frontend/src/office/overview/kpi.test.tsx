import { fireEvent, screen } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { verdict } from '../directives/verdict'
import { draw, fakeApi } from '../../testkit/render'
import { UnknownParts, Value } from './Cards'
import { Communes } from './Communes'
import { Gaps } from './Coverage'
import { FigurePage } from './FigurePage'
import { axisLabel, beside, showPeriod } from './periods'
import { ReachLine } from './Reach'
import { useFigureWords } from './words'
import type { Effect } from '../directives/calls'
import type { About, Amount, Explanation, Gap, LeaderRow } from './calls'
import { directivesTexts } from '../directives/texts'

const words = { vi: 'đúng hạn', en: 'on time' }
const figure: About = { id: 'boats.on_time', label: words, name: words, unit: 'percent', better: 'high', max: null }
const known = (value: number, low: number | null = value, high: number | null = value): Amount => ({
  state: 'known',
  value,
  low,
  high,
})
const periodOf = (text: string) => ({ from: text.slice(0, 10), to: text.slice(12) })
const none = (state: Amount['state']): Amount => ({ state, value: null, low: null, high: null })

it.each([
  ['0 %', null, known(0)],
  ['chưa biết', /không có nghĩa là bằng 0/, none('unknown')],
  ['không phát sinh', null, none('not_applicable')],
  ['99,9 %', null, known(99.99)],
  ['84 %', 'Có thể từ 80 đến 88,1 %.', known(84, 80.09, 88.01)],
  ['84 %', 'Số thực tế có thể khác.', known(84, null, null)],
])('shows %s, and behind a mark %s', async (text, reason, amount) => {
  await draw(
    <h1>
      <Value of={figure} amount={amount} />
    </h1>,
  )
  expect(screen.getByRole('heading').textContent).toBe(text)
  const marks = screen.queryAllByRole('button')
  marks.forEach((mark) => fireEvent.click(mark))
  expect(reason === null ? marks : await screen.findAllByText(reason)).toHaveLength(reason === null ? 0 : 1)
})

it('names the machines that are missing, and what they declared', async () => {
  const machine = {
    name: 'Police',
    commune: '1',
    office: 'Bảo Lâm',
    connected: false,
    heard_ms: Date.UTC(2026, 11, 22, 9),
    unsent: 6,
  }
  await draw(<ReachLine reach={{ as_of_ms: 0, machines: 5, missing: [machine], unsent: 6, unread: 0 }} />, {
    language: 'en',
  })
  expect(screen.getByText('Synced: 4 of 5 machines').parentElement?.textContent).toMatch(
    /Police not heard from since .*22\/12\/2026.*unsent: 6.*can’t be known/,
  )
})

it.each([0, 3])('mentions undecided records only if there are any: %i', async (undecided) => {
  const reach = { as_of_ms: 0, machines: 1, missing: [], unsent: 0, unread: 0, undecided }
  await draw(<ReachLine reach={reach} />, { language: 'en' })
  expect(screen.queryAllByText(new RegExp(`await a decision.*: ${undecided}`))).toHaveLength(Math.sign(undecided))
})

it('says which time is unknown', async () => {
  const reach = { as_of_ms: 0, machines: 1, missing: [], unsent: 0, unread: 0 }
  await draw(<ReachLine reach={{ ...reach, records_begin: '2026-11-02' }} />, { language: 'en' })
  expect(screen.getByText(/time before 02\/11\/2026/)).toBeDefined()
})

it('shows the unknown part beside a figure, and opens its list', async () => {
  const label = { vi: 'Hồ sơ chưa rõ kênh nộp', en: 'Dossiers without a channel' }
  const unknown = [{ id: 'dossiers.no_channel', label, count: 3, at_least: true }]
  const card = { ...figure, now: known(84), before: known(80), target: null, trend: [], unknown }
  await draw(<UnknownParts card={card} question={{}} />, { language: 'en' })
  const link = screen.getByRole('link', { name: 'Dossiers without a channel: ≥ 3' })
  expect(link.getAttribute('href')).toContain('dossiers.no_channel')
})

it('keeps all caveats behind one link', async () => {
  const mergers = ['A joined B.', 'C joined D.'].map((en) => ({ vi: en, en }))
  const reach = { as_of_ms: 0, machines: 1, missing: [], unsent: 0, unread: 2, undecided: 3, mergers }
  const card = { ...figure, now: known(84, 80, 88), before: known(80), target: null, trend: [] }
  await draw(<ReachLine reach={reach} cards={[card]} />, { language: 'en' })
  fireEvent.click(screen.getByRole('button', { name: 'Method and caveats' }))
  expect((await screen.findByRole('dialog')).textContent).toMatch(
    /Damaged.*2.*await a decision.*3.*A joined B. C joined D.*80.*88/,
  )
})

it.each([0, 20])('says why the centre’s ranges are wide only if saves are missing: %i', async (unsent) => {
  const cover = { as_of_ms: 0, provinces: 1, heard: 2, communes: 2, behind: 0, since_ms: 0, unread: 0, differs: false }
  await draw(<ReachLine reach={{ as_of_ms: 0, machines: 1, missing: [], unsent, unread: 0, cover }} />, {
    language: 'en',
  })
  expect(screen.queryAllByText(/which communes those saves belong to.*wider/)).toHaveLength(Math.sign(unsent))
})

it('opens the method at the figure that she came from, and reads no other until it is unfolded', async () => {
  const reach = { as_of_ms: 0, machines: 1, missing: [], unsent: 0, unread: 0 }
  const cards = ['first', 'second'].map((id) => {
    return { ...figure, id, label: { vi: id, en: id }, now: known(84), before: known(80), target: null, trend: [] }
  })
  const explainFigure = vi.fn((id: string) => {
    const note = { vi: `Nghĩa của ${id}`, en: '' }
    return Promise.resolve({ card: cards[0], note, source: '', parts: [] } as unknown as Explanation)
  })
  await draw(<ReachLine reach={reach} cards={cards} chosen="second" />, { api: fakeApi({ explainFigure }) })
  expect(explainFigure).not.toHaveBeenCalled()
  fireEvent.click(screen.getByRole('button', { name: 'Cách tính' }))
  await screen.findByText('Nghĩa của second')
  expect(screen.getByRole('dialog').querySelector('details[open] summary')?.textContent).toMatch(/^Second/)
  expect(explainFigure).toHaveBeenCalledTimes(1)
  fireEvent.click(screen.getByText('First'))
  await screen.findByText('Nghĩa của first')
})

it('has no mark without a caveat', async () => {
  await draw(<ReachLine reach={{ as_of_ms: 0, machines: 1, missing: [], unsent: 0, unread: 0 }} />)
  expect(screen.getByRole('button', { name: 'Cách tính' }).children).toHaveLength(0)
})

const never: Gap = { code: '1', name: 'Lũng Cú', reason: 'never', last_ms: null, unsent: 0 }

it('doesn’t count the unsent saves of a commune that was never in touch as 0', async () => {
  await draw(<Gaps gaps={[never]} />, { language: 'en' })
  expect((await screen.findByRole('row', { name: /Lũng Cú/ })).textContent).toMatch(/unknown$/)
})

it('says of the communes only that they have synced, since their lists may be short', async () => {
  const reach = { as_of_ms: 0, machines: 1, missing: [], unsent: 0, unread: 0, coverage: { communes: 1, gaps: [] } }
  await draw(<ReachLine reach={reach} />)
  expect(screen.getByText('Có số liệu: 1 trên 1 xã')).toBeDefined()
  expect(document.body.innerHTML).not.toMatch(/đủ số liệu/i)
})

it('says that the total includes the rows handed out to a commune whose figures are unknown', async () => {
  const coverage = { communes: 1, gaps: [never] }
  const reach = { as_of_ms: 0, machines: 1, missing: [], unsent: 0, unread: 0, coverage }
  const api = fakeApi({
    figuresByCommune: () =>
      Promise.resolve([{ code: '1', name: 'Lũng Cú', reach, values: [none('unknown')], standings: [] }]),
  })
  const period = { from: '2026-12-01', to: '2026-12-31' }
  const card = { ...figure, now: known(84), before: known(80), target: null, trend: [] }
  await draw(<Communes cards={[card]} card={card} period={period} ask={() => {}} />, { api, language: 'en' })
  fireEvent.click(await screen.findByRole('button', { name: 'Incomplete: see why' }))
  expect(await screen.findByText(/handed out to it still count/)).toBeDefined()
})

function Verdict({ early, after, of = figure }: { early: boolean; after: Amount; of?: About }) {
  const compared = { before: known(71), until: '', units: 1, few: false }
  const effect: Effect = {
    figure: of,
    baseline: 71,
    target: 80,
    directed: { ...compared, after },
    others: { ...compared, after: known(69) },
  }
  return (
    <h1>
      {verdict({ early, after: { from: '2026-12-01', to: '2026-12-28' } }, effect, useFigureWords(directivesTexts))}
    </h1>
  )
}

it.each([
  [/^It is too early to say: four full weeks end on 28\/12\/2026.$/, true, known(99)],
  [/rose by 13 percentage points.*fell by 2 .*usually recovers.*The target is met.*don’t prove/, false, known(84)],
  [/^(?!.*recover).*fell by 15/, false, known(56)],
  [/^(?!.*recover).*fell by 2/, false, known(71)],
  [/may or may not be met/, false, known(84, 78, 90)],
  [/^There is nothing to compare/, false, none('not_applicable')],
])('claims no more than %s', async (said, early, after) => {
  await draw(<Verdict early={early} after={after} />, { language: 'en' })
  expect(screen.getByRole('heading').textContent).toMatch(said)
})

it.each([
  ['2026-03-01', '2026-03-31', '02/2026'],
  ['2026-01-01', '2026-03-31', 'Q4/2025'],
  ['2026-03-03', '2026-03-05', '28/02 – 02/03/2026'],
])('goes back from %s..%s to %s', (from, to, before) => expect(showPeriod(beside({ from, to }, -1))).toBe(before))

it.each([120, 5001])('exports all %i rows behind a figure, or says why not', async (n) => {
  const period = { from: '2026-12-01', to: '2026-12-31' }
  const listed = { ...figure, now: known(n), direct: false, counts: true, file: '', definition: [] }
  const frame = {
    period,
    before: period,
    periods: [],
    reach: { as_of_ms: 0, machines: 1, missing: [], unsent: 0, unread: 0 },
  }
  const card = { ...listed, before: known(0), target: null, trend: [] }
  const explained: Explanation = {
    ...frame,
    card,
    listed,
    note: words,
    source: '',
    confidence: '',
    pack: 1,
    parts: [],
    dimensions: [],
    split: [],
  }
  const api = fakeApi({
    explainFigure: () => Promise.resolve(explained),
    figureRows: (_, { limit }) =>
      Promise.resolve({
        rows: Array.from({ length: Math.min(n, limit) }, () => ({ task: {} }) as LeaderRow),
        more: n > limit,
      }),
  })
  await draw(<FigurePage id={figure.id} />, { api, language: 'en' })
  fireEvent.click(await screen.findByText(/^Export/))
  fireEvent.click(await screen.findByText(/CSV/))
  const said = await screen.findByRole('dialog') // the fake node makes no file
  expect(vi.mocked(api.exportTable).mock.calls.map(([{ rows }]) => rows.length)).toEqual(n > 5000 ? [] : [n])
  expect(said.textContent.includes('more than 5,000 rows')).toBe(n > 5000)
})

it.each([
  [56, true],
  [84, false],
])('speaks of recovery only after a fall if low is better: %i', async (after, said) => {
  await draw(<Verdict early={false} after={known(after)} of={{ ...figure, better: 'low' }} />, { language: 'en' })
  expect(screen.getByRole('heading').textContent.includes('recovers')).toBe(said)
})

it.each([
  ['2026-12-01..2026-12-02', '2027-01-01..2027-01-31', '12/2026 01/2027', '01/12 – 02/12/2026'],
  ['2026-11-01..2026-11-30', '2026-12-01..2026-12-31', '11/2026 12/2026', undefined],
  ['2026-11-04..2026-12-03', '2026-12-04..2027-01-02', '03/12/2026 02/01/2027', undefined],
  ['2026-12-21..2026-12-23', '2026-12-28..2027-01-03', '23/12/2026 30/12/2026', '21/12 – 23/12/2026'],
])('dates %s and %s alike, and says if the first is shortened', async (first, second, labels, shortened) => {
  const [before, period] = [periodOf(first), periodOf(second)]
  expect([before, period].map((point) => axisLabel(point, [before, period])).join(' ')).toBe(labels)
  const reach = { as_of_ms: 0, machines: 1, missing: [], unsent: 0, unread: 0 }
  await draw(<ReachLine reach={reach} compared={{ period, before }} />, { language: 'en' })
  expect(/have passed: (.*?)\./.exec(document.body.textContent)?.[1]).toBe(shortened)
})

it.each([
  ['2026-12-01..2026-12-05', /cùng kỳ 01\/12 – 05\/12\/2026: 2.*Các kỳ trước chỉ tính cùng số ngày/],
  ['2026-12-01..2026-12-31', /kỳ trước 2(?!.*cùng số ngày)/],
])('says beside a figure that it is compared with %s', async (before, said) => {
  const card = { ...figure, now: known(5), before: known(2), target: null, trend: [] }
  const explained = {
    period: periodOf('2027-01-01..2027-01-31'),
    before: periodOf(before),
    periods: [],
    reach: { as_of_ms: 0, machines: 1, missing: [], unsent: 0, unread: 0 },
    card,
    listed: card,
    note: words,
    parts: [],
    dimensions: [],
    split: [],
  } as unknown as Explanation
  await draw(<FigurePage id={figure.id} />, { api: fakeApi({ explainFigure: () => Promise.resolve(explained) }) })
  expect((await screen.findByText(/^Tăng 3/)).closest('[data-figure]')?.textContent).toMatch(said)
})
