import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import type { ReactNode } from 'react'
import { expect, it, vi } from 'vitest'
import type { OfficeOfficer, Session } from '../../base/api/types'
import { boat, boats, nodeState, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { SettingsPage } from './SettingsPage'
import type { FakeApi } from '../../testkit/calls'

const menu = () => screen.findByRole('navigation', { name: 'Các cài đặt' })

/** The addresses of all pages that the menu's topics and their tabs lead to. */
async function allPages(page: ReactNode, api: FakeApi) {
  await draw(page, { api })
  const topics = within(await menu())
    .getAllByRole('link')
    .map((link) => link.getAttribute('href'))
  expect(topics.length).toBeLessThanOrEqual(12)
  // Every page is found by a search without words.
  await userEvent.type(screen.getByRole('searchbox'), ' ')
  const pages = await addresses()
  expect(pages).toEqual(expect.arrayContaining(topics))
  return pages
}

const both = (vi: string) => ({ vi, en: vi })
const office = {
  ...schema,
  roles: [
    { id: 'mot-cua', label: both('Một cửa'), hint: both(''), rights: [] },
    { id: 'quan-tri', label: both('Quản trị'), hint: both(''), rights: [] },
  ],
  collections: [
    boats,
    ...Object.entries({ office_days: 'Ngày riêng', office_hours: 'Sổ giờ', moorings: 'Bến đậu' }).map(([id, name]) => ({
      ...boats,
      id,
      label: both(name),
      place: 'settings' as const,
    })),
  ],
}
const crowded = {
  ...office,
  collections: [
    ...office.collections,
    ...['office', 'hamlets', 'terms', 'copy_fees'].map((id) => ({ ...boats, id, place: 'settings' as const })),
  ],
}
const hoa: OfficeOfficer = {
  id: 'hoa',
  name: 'Lò Thị Hòa',
  roles: ['quan-tri'],
  fields: [],
  stand_in: '',
  left: null,
  password_set: true,
  last_seen_ms: null,
}
const code = { code: 'AAAA-BBBB-CCCC', until_ms: Date.UTC(2026, 10, 24, 3), device_name: 'Hộp xã' }

const usualHours = {
  weekdays: [1, 2, 3, 4, 5],
  spans: [
    { from: '7:30', to: '11:30' },
    { from: '13:30', to: '17:00' },
  ],
}
const newYear = {
  day: '2027-01-01',
  work: false,
  name: both('Tết'),
  basis: '',
  confidence: 'V',
  from: 'country',
} as const
const calendar: FakeApi['calendar'] = (year) =>
  Promise.resolve({
    year,
    known: true,
    days: year === 2027 ? [newYear] : [],
    weeks: [{ since: '', hours: [usualHours] }],
  })
const addresses = async () =>
  within(await menu())
    .queryAllByRole('link')
    .map((link) => link.getAttribute('href'))

it('marks the topic that needs attention, and says why', async () => {
  await draw(<SettingsPage schema={office} part="officers" />, { api: fakeApi({ calendar }) })
  const topics = within(await menu())
  expect(await topics.findByRole('link', { name: /^Sao lưu ?Chưa sao lưu lần nào$/ })).toBeDefined()
  expect(topics.getByRole('link', { name: 'Ngày nghỉ, giờ làm' })).toBeDefined()
  expect(topics.getByRole('link', { current: true }).textContent).toBe('Cán bộ')
  expect(screen.getByRole('link', { current: 'page' }).getAttribute('href')).toBe('/settings/officers')
})

it.each([
  [false, 'Sẵn sàng cho dữ liệu thật'],
  [true, 'Cán bộ'],
])('begins with the set-up only while some of it is open (done: %s)', async (done, heading) => {
  const items = [{ id: 'backup', done, title: both('Sao lưu'), detail: both('') }]
  const api = fakeApi({ checklist: () => Promise.resolve({ items }) })
  await draw(<SettingsPage schema={office} part={undefined} />, { api })
  expect((await screen.findByRole('heading', { level: 1 })).textContent).toBe(heading)
})

it.each([
  ['a commune', {}, ['hours', 'machines', 'province'], ['submissions', 'members', 'lost']],
  ['an organisation', { commune: { code: '03646/front', name: 'MTTQ' } }, ['hours', 'province'], ['portal']],
  [
    "the Party's server",
    { role: 'province' as const, commune: null, scope: 'p/04/party' },
    ['members', 'lost'],
    ['public', 'openData', 'submissions', 'centre', 'restricted'],
  ],
  [
    'a province',
    { role: 'province' as const },
    ['submissions', 'members'],
    ['hours', 'calendar', 'machines', 'portal'],
  ],
  [
    'the centre',
    { role: 'province' as const, scope: 'n' },
    ['officers', 'lost', 'members', 'alarms'],
    ['centre', 'tokens'],
  ],
])('shows %s only the settings that it can use', async (_, node, has, lacks) => {
  const api = fakeApi({ node: () => Promise.resolve({ ...nodeState, ...node }) })
  const pages = await allPages(<SettingsPage schema={crowded} part={undefined} />, api)
  for (const part of has) expect(pages).toContain(`/settings/${part}`)
  for (const part of lacks) expect(pages).not.toContain(`/settings/${part}`)
  expect(pages).toContain('/settings/terms')
  expect(pages.includes('/settings/moorings')).toBe(!('role' in node))
  expect(pages.includes('/settings/office_hours')).toBe('role' in node)
})

it('finds a setting without accents or case, and opens the first one on Enter', async () => {
  await draw(<SettingsPage schema={office} part={undefined} />)
  const search = await screen.findByRole('searchbox')
  await userEvent.keyboard('/khong co gi')
  expect(screen.getByText(/^Không tìm thấy/)).toBeDefined()
  await userEvent.clear(search)
  await userEvent.keyboard('NGHI tet')
  expect(await addresses()).toEqual(['/settings/calendar'])
  await userEvent.keyboard('{Enter}')
  await waitFor(() => expect(location.pathname).toBe('/settings/calendar'))
})

it.each(['hạn phản ánh', 'thoi han giai quyet'])('finds the terms by "%s"', async (typed) => {
  const terms = { ...boats, id: 'terms', label: both('Thời hạn'), place: 'settings' as const }
  const petitions = { ...boats, id: 'petitions', label: both('Phản ánh'), due: 'Han' }
  await draw(<SettingsPage schema={{ ...office, collections: [terms, petitions] }} part="moorings" />)
  await userEvent.type(await screen.findByRole('searchbox'), typed)
  expect(await addresses()).toContain('/settings/terms')
})

it('saves office hours with a Saturday morning, and refuses half a morning', async () => {
  const create = vi.fn<FakeApi['create']>(() => Promise.resolve(boat()))
  await draw(<SettingsPage schema={office} part="hours" />, { api: fakeApi({ calendar, create }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Đổi giờ làm việc' }))
  await userEvent.click(await screen.findByRole('button', { name: 'Thêm giờ riêng cho một số ngày' }))
  const second = (label: string) => screen.getAllByLabelText(label)[1] as HTMLElement
  await userEvent.click(second('thứ Bảy'))
  await userEvent.type(second('Sáng từ'), '8h{Enter}')
  expect(screen.getByRole('alert').textContent).toContain('giờ kết thúc')
  expect(create).not.toHaveBeenCalled()
  await userEvent.type(second('Sáng đến'), '11h{Enter}')
  await screen.findByText('Đã lưu.')
  expect(create.mock.calls.map(([, values]) => values)).toMatchObject([
    { TuNgay: '2026-11-23', Thu: ['1', '2', '3', '4', '5'], SangTu: '07:30', ChieuDen: '17:00' },
    { Thu: ['6'], SangTu: '08:00', SangDen: '11:00', ChieuTu: null },
    { Thu: ['7'], SangTu: null },
  ])
  expect(new Set(create.mock.calls.map(([, , key]) => key)).size).toBe(3)
})

it('shows the settings only to those who manage the office', async () => {
  const other: Session = {
    officer: { id: 'p', name: 'Páo' },
    password_set: true,
    by_code: false,
    roles: [],
    rights: ['read', 'write'],
  }
  await draw(<SettingsPage schema={office} part={undefined} />, {
    api: fakeApi({ session: () => Promise.resolve(other) }),
  })
  expect(await screen.findByText(/không có quyền/)).toBeDefined()
})

it('adds an officer and shows the code to be read to them', async () => {
  const addOfficer = vi.fn(() => Promise.resolve({ ...code, officer: { ...hoa, id: 'pao', name: 'Vàng A Páo' } }))
  await draw(<SettingsPage schema={office} part="officers" />, {
    api: fakeApi({ officeOfficers: () => Promise.resolve([hoa]), addOfficer }),
  })
  await userEvent.click(await screen.findByRole('button', { name: 'Thêm cán bộ' }))
  const dialog = await screen.findByRole('dialog')
  await userEvent.type(within(dialog).getByLabelText('Họ tên'), 'Vàng A Páo{Enter}')
  expect(within(dialog).getByText('Chọn ít nhất một vai trò.')).toBeDefined()
  await userEvent.type(within(dialog).getByLabelText('Chức vụ'), 'Văn thư')
  await userEvent.click(within(dialog).getByRole('checkbox', { name: 'Một cửa' }))
  await userEvent.click(within(dialog).getByRole('button', { name: 'Thêm cán bộ' }))
  expect(await screen.findByText('AAAA-BBBB-CCCC')).toBeDefined()
  expect(addOfficer).toHaveBeenCalledWith(
    { name: 'Vàng A Páo', post: 'Văn thư', roles: ['mot-cua'], fields: [], stand_in: '', withheld: [] },
    expect.any(String),
  )
})

it('lets who leaves keep their name, from today on', async () => {
  const changeOfficer = vi.fn(() => Promise.resolve(hoa))
  await draw(<SettingsPage schema={office} part="officers" />, {
    api: fakeApi({ officeOfficers: () => Promise.resolve([hoa]), changeOfficer }),
  })
  await userEvent.click(await screen.findByRole('button', { name: 'Việc khác' }))
  await userEvent.click(await screen.findByRole('menuitem', { name: 'Thôi làm việc' }))
  const dialog = await screen.findByRole('dialog')
  await userEvent.click(within(dialog).getByRole('button', { name: 'Thôi làm việc' }))
  await waitFor(() =>
    expect(changeOfficer).toHaveBeenCalledWith('hoa', {
      name: hoa.name,
      roles: hoa.roles,
      fields: [],
      stand_in: '',
      left: '2026-11-23',
    }),
  )
})

it('backs up onto a stick that is plugged in, and shows the recovery key once', async () => {
  const place = { path: '/media/hoa/USB', label: 'USB' } as Awaited<ReturnType<FakeApi['backups']>>['places'][number]
  const made = {
    to: '/media/hoa/USB/x',
    made_ms: Date.UTC(2026, 10, 23, 3),
    recovery: true,
    bytes: 1,
    recovery_key: 'AGE-SECRET-KEY-1XYZ',
    same_disk: false,
    left_out: [],
  }
  const backUp = vi.fn(() => Promise.resolve(made))
  await draw(<SettingsPage schema={office} part="backup" />, {
    api: fakeApi({ backups: () => Promise.resolve({ last: null, places: [place] }), backUp }),
  })
  expect(await screen.findByText('Chưa có bản sao lưu nào.')).toBeDefined()
  await userEvent.click(screen.getByRole('button', { name: 'Sao lưu vào USB' }))
  expect(await screen.findByText('AGE-SECRET-KEY-1XYZ')).toBeDefined()
  expect(backUp).toHaveBeenCalledWith('/media/hoa/USB')
})

it('leads to the hamlets', async () => {
  const hamlets = { ...boats, id: 'hamlets', label: both('Thôn, tổ dân phố') }
  await draw(<SettingsPage schema={{ ...office, collections: [hamlets] }} part={undefined} />, {
    api: fakeApi({ calendar }),
  })
  await userEvent.type(await screen.findByRole('searchbox'), 'thôn')
  expect(await addresses()).toEqual(['/settings/hamlets', '/settings/hamletMergers'])
})
