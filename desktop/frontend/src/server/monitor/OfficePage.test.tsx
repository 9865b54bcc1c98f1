import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, it, vi } from 'vitest'
import type { Schemas } from '../../base/api/calls'
import type { Office, Session } from '../../base/api/types'
import type { Directive } from '../../office/directives/calls'
import type { Board } from '../../office/overview/calls'
import type { Report } from '../../office/reports/calls'
import type { FakeApi } from '../../testkit/calls'
import { fakeDrafts } from '../../testkit/drafts'
import { office } from '../../testkit/offices'
import { nodeState } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { OfficePage } from './OfficePage'
import type { AttentionItem, OfficeMachine } from './calls'

const now = Date.UTC(2026, 11, 23, 5)
const dayMs = 86_400_000
const words = (text: string) => ({ vi: text, en: text })
const amount = (value: number) => ({ value, low: value, high: value, state: 'known' })
const figure = {
  id: 'dossiers.punctual',
  label: words('Đúng hạn'),
  name: words('Đúng hạn'),
  unit: 'percent',
  max: null,
}
const board = {
  cards: [{ ...figure, now: amount(91), before: amount(90), target: null, trend: [] }],
  period: { from: '2026-12-01', to: '2026-12-23' },
  periods: [],
  reach: { machines: 1, missing: [], unsent: 0, unread: 0, as_of_ms: now },
} as unknown as Board

const report = (id: string, more: Partial<Report>) =>
  ({ id, title: id, asked_ms: now - 9 * dayMs, answered: 0, sent_ms: 0, due_ms: 0, ...more }) as Report

const directive = (text: string, ...communes: string[]) =>
  ({
    id: text,
    text,
    collection: 'province_directives',
    issued: '2026-10-01',
    withdrawn: '',
    copies: communes.map((commune) => ({ commune, record: text + commune, acknowledged_ms: 1, tasks: 0, done: 0 })),
    effects: [{ figure, target: 95, directed: { before: amount(81), after: amount(97) } }],
  }) as unknown as Directive

const machine = {
  device: 'd1',
  name: 'Máy quầy',
  connected: true,
  said_ms: null,
  contact_days: '00000000000011',
  stretches: [],
  points: [],
} as unknown as OfficeMachine

beforeEach(() => history.replaceState(null, '', '/offices/01'))

async function show(more: Partial<Office> = {}, calls: Partial<FakeApi> = {}) {
  const one = office('Xã Thử', { code: '01', last_ms: now, ...more })
  const api = fakeApi({
    ...fakeDrafts().calls,
    node: () => Promise.resolve({ ...nodeState, role: 'province' }),
    office: () => Promise.resolve({ now_ms: now, office: one, proposed: null, touched: [], machines: [machine] }),
    offices: () => Promise.resolve({ now_ms: now, offices: [one], unsent: [], silences: [], notices: [] }),
    roadmap: () => Promise.resolve({ communes: [], phases: [], reasons: {}, releases: [], rollouts: [] }),
    figureSet: () => Promise.resolve(board),
    communeReports: () => Promise.resolve([]),
    directives: () => Promise.resolve({ directives: [], may_issue: true }),
    ...calls,
  })
  await draw(<OfficePage commune="01" />, { api })
  await screen.findByRole('heading', { name: 'Xã Thử' })
}

const workRows = async () =>
  [...(await screen.findByRole('table', { name: 'Báo cáo và chỉ đạo' })).querySelectorAll('tbody tr')].map((row) =>
    [...row.children].map(({ textContent }) => textContent.replace(/\s/g, ' ')),
  )

it('opens each figure for this commune, and keeps charts and forms behind their links', async () => {
  await show({ phone: '0000 502 401' })
  const door = await screen.findByRole('link', { name: 'Đúng hạn' })
  expect(door.getAttribute('href')).toBe('/figures/dossiers.punctual?period=recent&commune=01')
  expect(screen.getByRole('link', { name: 'Gọi 0000 502 401' }).getAttribute('href')).toBe('tel:0000502401')
  expect(document.querySelector('figure, form')).toBeNull()
  await userEvent.click(screen.getByRole('button', { name: 'Biểu đồ' }))
  const dialog = within(await screen.findByRole('dialog'))
  dialog.getByText('Giờ có liên lạc, 90 ngày')
  dialog.getByRole('button', { name: 'Báo mất' })
})

it('shows its own reports and directives, and credits it only with an effect that is its own', async () => {
  const reports = [report('Mưa đá', { answered: 1, sent_ms: now - dayMs }), report('Gia súc', { due_ms: now + dayMs })]
  const directives = [directive('Riêng', '01'), directive('Chung', '01', '02'), directive('Xã khác', '02')]
  await show(
    {},
    {
      communeReports: () => Promise.resolve(reports),
      directives: () => Promise.resolve({ directives, may_issue: true }),
    },
  )
  expect(await workRows()).toEqual([
    ['Mưa đá', 'Đã gửi 22/12'],
    ['Gia súc', 'Chưa gửi · hạn 24/12'],
    ['Riêng', expect.stringMatching(/^81 ?% → 97 ?%/)],
    ['Chung', 'Đã xác nhận'],
  ])
  expect(screen.getByRole('link', { name: 'Mưa đá' }).getAttribute('href')).toMatch(/\?commune=01$/)
})

it('shows six of its reports at first, and all on request', async () => {
  await show({}, { communeReports: () => Promise.resolve('ABCDEFGH'.split('').map((id) => report(id, {}))) })
  expect(await workRows()).toHaveLength(6)
  await userEvent.click(screen.getByRole('button', { name: 'Xem tất cả' }))
  await waitFor(async () => expect(await workRows()).toHaveLength(8))
})

it('asks for no figure, report or directive for an officer who only manages', async () => {
  const [figureSet, communeReports, directives] = [vi.fn(), vi.fn(), vi.fn()]
  const session = { officer: { id: 'o1', name: 'Hòa' }, roles: [], rights: ['manage'] } as unknown as Session
  await show({}, { session: () => Promise.resolve(session), figureSet, communeReports, directives })
  await screen.findByRole('row', { name: /Máy quầy/ })
  for (const call of [figureSet, communeReports, directives]) expect(call).not.toHaveBeenCalled()
  expect(screen.queryByText('Báo cáo và chỉ đạo')).toBeNull()
})

it('saves a site without making the office’s own telephone or its habits the province’s entry', async () => {
  const expectOffice = vi.fn<FakeApi['expectOffice']>()
  const setSite = vi.fn<FakeApi['setSite']>()
  await show({ phone: '0000 502 401' }, { expectOffice, setSite })
  await userEvent.click(screen.getByRole('button', { name: 'Sửa' }))
  expect((await screen.findByLabelText('Điện thoại liên hệ')).getAttribute('placeholder')).toBe('0000 502 401')
  await userEvent.selectOptions(screen.getByLabelText('Khu vực'), 'III')
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(expectOffice.mock.calls).toEqual([['01', { ...office('').expected, usual: true }]])
  expect(setSite.mock.calls).toEqual([['01', { region: 3, feeder: '', line: '' }]])
})

it('leaves a report or directive that needs attention to that list', async () => {
  const item = (subject: string, topic: 'report' | 'directive'): AttentionItem => ({
    id: subject,
    kind: topic,
    topic,
    subject,
    gravity: 'warning',
    step: 'remind',
    rank: 1,
    text: words('Quá hạn'),
    advice: words('Hãy nhắc.'),
  })
  await show(
    { attention: [item('Gia súc', 'report'), item('Riêng01', 'directive')] },
    {
      communeReports: () => Promise.resolve([report('Gia súc', {}), report('Mưa đá', {})]),
      directives: () => Promise.resolve({ directives: [directive('Riêng', '01')], may_issue: true }),
    },
  )
  expect(await workRows()).toEqual([['Mưa đá', 'Chưa gửi']])
})

it('shows a province at the centre without what only heartbeats tell', async () => {
  const split = { region_iii: { communes: 40, joined: 10, well: 7 }, others: { communes: 16, joined: 2, well: 2 } }
  const roadmapProgress = vi.fn<FakeApi['roadmapProgress']>()
  roadmapProgress.mockResolvedValue({ provinces: [{ code: '01', stale: false, split }] } as Schemas['RoadmapProgress'])
  await show({}, { node: () => Promise.resolve({ ...nodeState, role: 'province', scope: 'n' }), roadmapProgress })
  await screen.findByText('12 trên 56 xã đã tham gia, 9 xã có máy bình thường')
  await screen.findByRole('link', { name: 'Đúng hạn' })
  await waitFor(() => expect(screen.queryByText('Sao lưu gần nhất')).toBeNull())
  expect(screen.queryByRole('button', { name: 'Gửi câu hỏi, lời nhắn' })).toBeNull()
})
