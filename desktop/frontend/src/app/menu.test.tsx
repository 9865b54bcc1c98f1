import { screen, waitFor } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import type { Right, Session } from '../base/api/types'
import { boats, nodeState, schema } from '../testkit/pack'
import { draw, fakeApi } from '../testkit/render'
import { useMenu } from './menu'
import { AllPlaces } from './AllPlaces'
import { Nav } from './Nav'
import { paths } from '../base/ui/router'
import { SessionProvider } from '../base/ui/session'
import { useMatchedRoute } from './routes'
import type { FakeApi } from '../testkit/calls'
import type { Report } from '../office/reports/calls'
import { reportsPaths } from '../office/reports/paths'

function Menu() {
  const { menu, others } = useMenu({ page: 'kpi' })
  const labels = menu.map(({ label, count }) => (count === undefined ? label : `${label} ${count}`))
  return <p title={[...menu, ...others].map(({ to }) => to).join(' ')}>{labels.join(', ')}</p>
}

const collections = Object.entries({ dossiers: 'A', copies: 'B', petitions: 'C', tasks: 'D', documents: 'E' }).map(
  ([id, name]) => ({
    ...boats,
    id,
    label: { vi: name, en: name },
  }),
)
const as = (seat: Pick<Session, 'leads' | 'desk'>, ...rights: Right[]): Partial<FakeApi> => ({
  session: () =>
    Promise.resolve({
      officer: { id: 'o', name: 'O' },
      password_set: true,
      by_code: false,
      roles: [],
      rights,
      ...seat,
    }),
})
const may = (...rights: Right[]) => as({}, ...rights)
const stick = { sticks: [{ path: '/media/usb', label: 'USB', free: 1 }], readers: [], ready: true }

const counter = may('read', 'write', 'figures', 'residents')
const at = (more: Partial<typeof nodeState>) => ({ node: () => Promise.resolve({ ...nodeState, ...more }) })
const atProvince = at({ role: 'province', province: '04' })
const whole = 'Hôm nay, A, B, C, Văn bản, Hộ dân, Báo cáo, Sổ khác'

it.each([
  ['an officer', may('read', 'write', 'figures'), 'Hôm nay, A, B, C, Văn bản, Báo cáo, Sổ khác'],
  ['an officer who sees residents', counter, whole],
  [
    'a specialist who sees residents',
    as({ desk: 'specialist' }, 'read', 'write', 'figures', 'residents'),
    'Hôm nay, A, C, Văn bản, Hộ dân, Báo cáo, Sổ khác',
  ],
  [
    'a chairman',
    as({ leads: true }, 'read', 'write', 'figures', 'residents'),
    'Hôm nay, Việc đã giao, Tổng quan, Báo cáo, Sổ khác',
  ],
  ['an administrator who sees no records', may('manage'), 'Quy định của tỉnh, Cài đặt, Sổ khác'],
  ['a viewer of figures', may('figures'), 'Tổng quan, Chỉ đạo, Sổ khác'],
  [
    'the Fatherland Front',
    { ...may('read', 'write'), ...at({ commune: { code: '01290/front', name: 'MTTQ' } }) },
    'Hôm nay, D, Văn bản, Báo cáo, Sổ khác',
  ],
  [
    "the Front's chair",
    { ...as({ leads: true }, 'read', 'write', 'figures'), ...at({ commune: { code: '01290/front', name: 'MTTQ' } }) },
    'Hôm nay, Việc đã giao, Văn bản, Chỉ đạo, Tổng quan, Báo cáo, Sổ khác',
  ],
  [
    'a chairman who also works at the counter',
    as({ leads: true, desk: 'counter' }, 'read', 'write', 'figures', 'residents'),
    whole,
  ],
  ['a province', { ...may('read', 'figures'), ...atProvince }, 'Báo cáo, Chỉ đạo, Quy định, Tổng quan, Sổ khác'],
  [
    "a province's administrator",
    { ...may('read', 'write', 'figures', 'manage'), ...atProvince },
    'Các xã, Báo cáo, Chỉ đạo, Quy định, Tổng quan, Lộ trình, Sổ khác',
  ],
])('has the entries of %s', async (_, answers, want) => {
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
  await draw(<Count />, { api: fakeApi({ ...as({ leads: true }, 'read', 'write', 'figures'), ...answers }) })
  expect(await screen.findByText('3 chờ')).toBeDefined()
})

it('keeps its entries with a USB drive, entered documents, owed reports and a new register', async () => {
  const answers = {
    schema: () => Promise.resolve({ ...schema, collections: [{ ...boats, id: 'tinh_boats' }, ...collections] }),
    sticks: () => Promise.resolve(stick),
    search: () => Promise.resolve({ items: [], total: 1 }),
    reports: () => Promise.resolve([{ missing: 1 }, { missing: 1 }, { missing: 0 }]),
  } as unknown as Partial<FakeApi>
  const session = { secret: '', officer: { id: 'o', name: 'O' }, passwordSet: true, byCode: false }
  const nav = (
    <SessionProvider value={{ session, signOut: vi.fn(), lock: vi.fn(), askPassword: vi.fn() }}>
      <AllPlaces route={{ page: 'kpi' }}>
        <Nav route={{ page: 'kpi' }} onHelp={vi.fn()} />
      </AllPlaces>
    </SessionProvider>
  )
  await draw(nav, { api: fakeApi({ ...counter, ...answers }) })
  expect((await screen.findByRole('link', { name: 'Mang bằng USB' })).getAttribute('href')).toBe('/stick')
  const entries = () => screen.getAllByRole('listitem').map((entry) => entry.textContent)
  await waitFor(() => expect(entries().join(', ')).toBe(whole.replace('Hôm nay', '$&2 chờ').replace('Báo cáo', '$&2')))
})

it('leaves out the pages that a later phase brings, even if something waits there', async () => {
  const roadmap = {
    phases: [],
    phase: 2,
    since: '',
    lacks: [],
    news: [],
    later: ['c/petitions', 'c/tasks', 'c/documents', 'overview', 'reports'],
  }
  const officeAsks = () => Promise.resolve({ asks: [], helps: [], unseen_rules: 0, roadmap })
  await draw(<Menu />, {
    api: fakeApi({
      schema: () => Promise.resolve({ ...schema, collections }),
      officeAsks,
      reports: () => Promise.resolve([{ missing: 1 }] as Report[]),
      ...may('read', 'write', 'figures'),
    }),
  })
  const reachable = (await screen.findByText('Hôm nay 1 chờ, A, B, Sổ khác')).title
  expect(reachable).toContain('/roadmap')
  expect(reachable).not.toMatch(/petitions|tasks|kpi/)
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
