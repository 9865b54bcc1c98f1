import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { boats, nodeState, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import type { Directive } from './calls'
import { DirectivePage } from './DirectivePage'
import { DirectiveList } from './DirectivesPage'

const shell = {
  id: 'r1',
  issued: '2026-11-05',
  deadline: '2026-12-05',
  withdrawn: '',
  issued_by: 'Minh',
  owner: 'Lan',
  reach: { as_of_ms: nodeState.now_ms, machines: 1, missing: [], unsent: 0, unread: 0 },
  units: [],
  copies: [],
  effects: [],
}

const amount = (value: number) => ({ value, low: value, high: value, state: 'known' })
const figure = { id: 'dossiers.punctual', label: { vi: 'Đúng hạn', en: 'On time' }, unit: 'percent' }
const directed = { before: amount(83.5), after: amount(84), until: '2026-11-23', units: 1, few: false }
const line = { points: ['2026-11-01', '2026-11-08'].map((day) => ({ day, value: 83.5 })) }
const period = { from: '2026-10-08', to: '2026-11-04' }
const effects = [{ figure, baseline: 89.3, target: 95, directed, line }]
const measured = { ...shell, early: true, before: period, after: period, effects }

it('shows one figure for the weeks before, and explains under the method that it was once another', async () => {
  const directive = measured as unknown as Directive
  const api = fakeApi({ overviewDirective: () => Promise.resolve(directive) })
  await draw(<DirectivePage schema={schema} collection={undefined} id="r1" />, { api })
  const said = await screen.findAllByText(/89,3/)
  expect(said.map(({ textContent }) => /Lúc ban hành.*89,3.*hiện có.*83,5/.test(textContent))).toEqual([true])
})

it.each([
  ['n', /^Số liệu ở đây tính cả tỉnh/],
  ['p/04', /^Số liệu ở đây chỉ tính các xã/],
])('says what the figures of the centre’s directive cover in the scope %s', async (scope, sentence) => {
  const directive = { ...measured, from_centre: scope !== 'n' } as unknown as Directive
  const api = fakeApi({
    node: () => Promise.resolve({ ...nodeState, scope }),
    overviewDirective: () => Promise.resolve(directive),
  })
  await draw(<DirectivePage schema={schema} collection={undefined} id="r1" />, { api })
  expect(await screen.findByText(sentence)).toBeDefined()
})

it.each([
  { timely: 1, arrived: 1, communes: 18, judged: false },
  { timely: 1, arrived: 1, communes: 1, judged: false },
  { timely: 8, arrived: 18, communes: 18, judged: false },
  { timely: 9, arrived: 9, communes: 18, judged: true },
])('judges at the centre only if half of 18 communes had it in time: $timely of $communes', async (c) => {
  const rebound = { verdict: 'beyond', gain: 9, most: 2 }
  const effect = { ...effects[0], directed: { ...directed, after: amount(93) }, others: { ...directed, rebound } }
  const directive = {
    ...measured,
    collection: 'province_directives',
    early: false,
    reach: { ...shell.reach, cover: { heard: 18, communes: 56, provinces: 1, behind: 0 } },
    effects: [effect],
  } as unknown as Directive
  const provinces = [{ ...c, code: '04', name: 'Cao Bằng', state: 'passed' as const, edition: '', withdrawn: false }]
  const api = fakeApi({
    node: () => Promise.resolve({ ...nodeState, scope: 'n' }),
    overviewDirective: () => Promise.resolve(directive),
    directives: () => Promise.resolve({ directives: [directive], may_issue: false }),
    centreDeliveries: () => Promise.resolve({ provinces }),
  })
  await draw(
    <>
      <DirectivePage schema={schema} collection={undefined} id="r1" />
      <DirectiveList limit={5} />
    </>,
    { api },
  )
  await screen.findByText('đã chuyển xuống xã')
  await waitFor(() => expect(screen.getAllByText(c.judged ? 'Khá hơn' : 'Chưa kết luận được')).toHaveLength(2))
  expect(screen.queryAllByText(/có vẻ đã có tác dụng/).length > 0).toBe(c.judged)
  expect(screen.queryAllByText(/ít nhất một nửa số xã/).length > 0).toBe(!c.judged)
})

const copy = (commune: string, more = {}) => ({
  record: `r${commune}`,
  commune,
  name: `Xã ${commune}`,
  acknowledged_ms: null,
  tasks: 0,
  done: 0,
  remindable: true,
  ...more,
})
const sent = { ...shell, collection: 'province_directives' }

it('lets a province remind one commune, or all that haven’t acknowledged', async () => {
  const copies = [copy('1'), copy('2'), copy('3', { acknowledged_ms: 1, remindable: false })]
  const directive = { ...sent, copies } as unknown as Directive
  const remindDirective = vi.fn(() => Promise.resolve(directive))
  const api = fakeApi({
    node: () => Promise.resolve({ ...nodeState, role: 'province' as const }),
    directives: () => Promise.resolve({ directives: [], may_issue: true }),
    directive: () => Promise.resolve(directive),
    remindDirective,
  })
  await draw(<DirectivePage schema={schema} collection={boats} id="r1" />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'Nhắc Xã 2' }))
  await userEvent.click(await screen.findByRole('button', { name: 'Nhắc 2 xã chưa xác nhận' }))
  expect(remindDirective.mock.calls).toEqual([
    ['r1', ['2']],
    ['r1', []],
  ])
  expect(screen.queryByRole('button', { name: 'Nhắc Xã 3' })).toBeNull()
})

it('shows an office the reminder, and no way to send one', async () => {
  const copies = [copy('1', { reminded_ms: nodeState.now_ms })]
  const api = fakeApi({ directive: () => Promise.resolve({ ...sent, reminded: true, copies } as unknown as Directive) })
  await draw(<DirectivePage schema={schema} collection={boats} id="r1" />, { api })
  await screen.findByText(/tỉnh nhắc lúc/i, { selector: 'b' })
  expect(screen.queryByRole('button', { name: /^Nhắc/ })).toBeNull()
})

it('names the only commune that a directive’s figures are of', async () => {
  const directive = { ...measured, copies: [copy('1')] } as unknown as Directive
  const api = fakeApi({ overviewDirective: () => Promise.resolve(directive) })
  await draw(<DirectivePage schema={schema} collection={undefined} id="r1" />, { api })
  expect(await screen.findByRole('row', { name: /^Xã 1.*83,5/ })).toBeDefined()
})

it.each([
  ['directives', null, false],
  ['directives', 1, true],
  ['province_directives', null, true],
])('lists an office’s own directive only once it is taken: %s, %s', async (id, acknowledged_ms, isListed) => {
  const directive = { ...shell, collection: id, copies: [copy('1', { acknowledged_ms })] } as unknown as Directive
  const api = fakeApi({ directive: () => Promise.resolve(directive) })
  await draw(<DirectivePage schema={schema} collection={{ ...boats, id }} id="r1" />, { api })
  await screen.findAllByText(/Minh/)
  expect(screen.queryByRole('table') !== null).toBe(isListed)
})
