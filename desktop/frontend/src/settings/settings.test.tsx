import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Api } from '../api/client'
import type { OfficeOfficer, Session } from '../api/types'
import { boats, schema } from '../testing/pack'
import { draw, fakeApi } from '../testing/render'
import { SettingsPage } from './SettingsPage'

const both = (vi: string) => ({ vi, en: vi })
const office = {
  ...schema,
  roles: [
    { id: 'mot-cua', label: both('Một cửa'), hint: both(''), rights: [] },
    { id: 'quan-tri', label: both('Quản trị'), hint: both(''), rights: [] },
  ],
  collections: [boats, { ...boats, id: 'office_days', label: both('Ngày nghỉ'), place: 'settings' as const }],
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

it('lists what is set here, each with what it is for, and only for who manages the office', async () => {
  const { unmount } = await draw(<SettingsPage schema={office} part={undefined} />)
  expect((await screen.findByRole('link', { name: /^Ngày nghỉ/ })).textContent).toContain('Ngày nghỉ và làm bù riêng')
  expect(screen.queryByRole('link', { name: /^Thuyền/ })).toBeNull()
  unmount()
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
  await userEvent.click(within(dialog).getByRole('checkbox', { name: 'Một cửa' }))
  await userEvent.click(within(dialog).getByRole('button', { name: 'Thêm cán bộ' }))
  expect(await screen.findByText('AAAA-BBBB-CCCC')).toBeDefined()
  expect(addOfficer).toHaveBeenCalledWith(
    { name: 'Vàng A Páo', roles: ['mot-cua'], fields: [], stand_in: '' },
    expect.any(String),
  )
})

it('lets who leaves keep their name, from today on', async () => {
  const changeOfficer = vi.fn(() => Promise.resolve(hoa))
  await draw(<SettingsPage schema={office} part="officers" />, {
    api: fakeApi({ officeOfficers: () => Promise.resolve([hoa]), changeOfficer }),
  })
  await userEvent.click(await screen.findByRole('button', { name: 'Thôi làm việc' }))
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
  const place = { path: '/media/hoa/USB', label: 'USB' } as Awaited<ReturnType<Api['backups']>>['places'][number]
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
