import { screen, waitFor } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import type { Right } from '../base/api/types'
import { boats, nodeState, schema } from '../testkit/pack'
import { draw, fakeApi } from '../testkit/render'
import { useMenu } from './menu'
import { paths } from '../base/ui/router'
import { useMatchedRoute } from './routes'
import type { FakeApi } from '../testkit/calls'
import { reportsPaths } from '../office/reports/routes'

function Menu() {
  const { menu, others } = useMenu({ page: 'kpi' })
  return <p title={[...menu, ...others].map(({ to }) => to).join(' ')}>{menu.map(({ label }) => label).join(', ')}</p>
}

const collections = Object.entries({ dossiers: 'A', copies: 'B', petitions: 'C', tasks: 'D' }).map(([id, name]) => ({
  ...boats,
  id,
  label: { vi: name, en: name },
}))
const as = (roles: string[], ...rights: Right[]): Partial<FakeApi> => ({
  session: () =>
    Promise.resolve({ officer: { id: 'o', name: 'O' }, password_set: true, by_code: false, roles, rights }),
})
const may = (...rights: Right[]) => as([], ...rights)
const stick = { sticks: [{ path: '/media/usb', label: 'USB', free: 1 }], readers: [], ready: true }

it.each([
  ['an officer', may('read', 'write', 'figures'), 'Hôm nay, A, B, C, Báo cáo, Sổ khác'],
  [
    'an officer with a stick',
    { ...may('read', 'write', 'figures'), sticks: () => Promise.resolve(stick) },
    'Hôm nay, A, B, Báo cáo, Mang bằng USB, Sổ khác',
  ],
  [
    'a chairman',
    as(['lanh-dao'], 'read', 'write', 'figures'),
    'Sáng nay, Hôm nay, Việc đã giao, Tổng quan, Báo cáo, Sổ khác',
  ],
  [
    'an officer who sees residents',
    may('read', 'write', 'figures', 'residents'),
    'Hôm nay, A, B, Hộ dân, Báo cáo, Sổ khác',
  ],
  [
    'a specialist who sees residents',
    as(['chuyen-mon'], 'read', 'write', 'figures', 'residents'),
    'Hôm nay, A, C, Hộ dân, Báo cáo, Sổ khác',
  ],
  ['an administrator who sees no records', may('manage'), 'A, B, C, D, Cài đặt, Sổ khác'],
  [
    'a province',
    { ...may('read', 'figures'), node: () => Promise.resolve({ ...nodeState, role: 'province' as const }) },
    'Báo cáo, Chỉ đạo, Quy định, Tổng quan, A, Sổ khác',
  ],
  [
    "a province's administrator",
    {
      ...may('read', 'write', 'figures', 'manage'),
      node: () => Promise.resolve({ ...nodeState, role: 'province' as const, province: '04' }),
    },
    'Các xã, Báo cáo, Chỉ đạo, Quy định, Tổng quan, Sổ khác',
  ],
])('has at most six entries for %s', async (_, answers, want) => {
  await draw(<Menu />, { api: fakeApi({ schema: () => Promise.resolve({ ...schema, collections }), ...answers }) })
  const reachable = (await screen.findByText(want)).title.split(' ')
  expect(reachable).toEqual(expect.arrayContaining(['/machine', ...collections.map(({ id }) => `/c/${id}`)]))
})

it('counts the reports that are owed among what waits for a leader', async () => {
  function Count() {
    return <p>{useMenu({ page: 'kpi' }).menu.find(({ id }) => id === 'today')?.count}</p>
  }
  const answers = {
    leaderRows: () => Promise.resolve({ rows: [], total: 2 }),
    reports: () => Promise.resolve([{ missing: 1 }, { missing: 0 }]),
  } as unknown as Partial<FakeApi>
  await draw(<Count />, { api: fakeApi({ ...as(['lanh-dao'], 'read', 'write', 'figures'), ...answers }) })
  expect(await screen.findByText('3')).toBeDefined()
})

it('keeps the reports and their count in the menu beside a USB drive', async () => {
  function Count() {
    return <p>{useMenu({ page: 'kpi' }).menu.map(({ label, count }) => `${label}${count ?? ''};`)}</p>
  }
  const answers = {
    schema: () => Promise.resolve({ ...schema, collections }),
    sticks: () => Promise.resolve(stick),
    reports: () => Promise.resolve([{ missing: 1 }, { missing: 1 }, { missing: 0 }]),
  } as unknown as Partial<FakeApi>
  await draw(<Count />, { api: fakeApi({ ...may('read', 'write', 'figures'), ...answers }) })
  expect(await screen.findByText('Hôm nay2;A;B;Báo cáo2;Mang bằng USB;Sổ khác;')).toBeDefined()
})

it('leaves out the pages that a later phase brings', async () => {
  const roadmap = {
    phases: [],
    phase: 2,
    since: '',
    lacks: [],
    news: [],
    later: ['c/petitions', 'c/tasks', 'overview'],
  }
  const officeAsks = () => Promise.resolve({ asks: [], helps: [], unseen_rules: 0, roadmap })
  await draw(<Menu />, {
    api: fakeApi({
      schema: () => Promise.resolve({ ...schema, collections }),
      officeAsks,
      ...may('read', 'write', 'figures'),
    }),
  })
  const reachable = (await screen.findByText('Hôm nay, A, B, Báo cáo, Sổ khác')).title
  expect(reachable).toContain('/roadmap')
  expect(reachable).not.toMatch(/petitions|tasks|kpi/)
})

it("has the documents in a specialist's menu, in place of certification", async () => {
  const all = { ...schema, collections: [...collections, { ...boats, id: 'documents' }] }
  const api = fakeApi({ schema: () => Promise.resolve(all), ...as(['chuyen-mon'], 'read', 'write', 'figures') })
  await draw(<Menu />, { api })
  expect((await screen.findByText('Hôm nay, A, C, Văn bản, Báo cáo, Sổ khác')).title).toContain('/c/copies')
})

it.each([
  [0, 'Hôm nay, A, B, Hộ dân, Báo cáo, Sổ khác'],
  [1, 'Hôm nay, A, B, Văn bản, Báo cáo, Sổ khác'],
])('has the documents in the menu of an officer once she has entered some: %d', async (total, want) => {
  const all = { ...schema, collections: [...collections, { ...boats, id: 'documents' }] }
  const search = vi.fn<FakeApi['search']>(() => Promise.resolve({ items: [], total } as never))
  const hers = may('read', 'write', 'figures', 'residents')
  await draw(<Menu />, { api: fakeApi({ schema: () => Promise.resolve(all), search, ...hers }) })
  await waitFor(() => expect(search.mock.calls[0]?.[1].filters?.[0]?.field).toBe('NguoiVaoSo'))
  expect(await screen.findByText(want)).toBeDefined()
})

it("starts a province's supervisor on the first entry of her menu", async () => {
  function Start() {
    const { route, page } = useMatchedRoute()
    return route.page === 'home' ? page : null
  }
  history.replaceState(null, '', paths.home)
  const node = () => Promise.resolve({ ...nodeState, role: 'province' as const, province: '04' })
  await draw(<Start />, { api: fakeApi({ ...may('read', 'figures'), node }) })
  await waitFor(() => expect(location.pathname).toBe(reportsPaths.reports))
})
