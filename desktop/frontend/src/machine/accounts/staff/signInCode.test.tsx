import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { OfficeOfficer } from '../../../base/api/types'
import { schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { OfficersPage } from './OfficersPage'
import type { FakeApi } from '../../../testkit/calls'

const officer: OfficeOfficer = {
  id: 'hoa',
  name: 'Hoa',
  roles: [],
  fields: [],
  left: null,
  last_seen_ms: null,
  password_set: true,
  stand_in: '',
}

it("makes a sign-in code for another of the province's members", async () => {
  const node = await fakeApi().node()
  const officerCode = vi.fn<FakeApi['officerCode']>(() => new Promise(() => {}))
  const members = [
    { device: 'd1', name: 'Máy chủ 1', here: true },
    { device: 'd2', name: 'Máy chủ 2', here: false },
  ]
  const api = fakeApi({
    node: () => Promise.resolve({ ...node, role: 'province', peers: [] }),
    officeOfficers: () => Promise.resolve([officer]),
    provinceMembers: () => Promise.resolve({ members } as Awaited<ReturnType<FakeApi['provinceMembers']>>),
    officerCode,
  })
  await draw(<OfficersPage schema={schema} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: /^Cấp mã đăng nhập/ }))
  await userEvent.click(await screen.findByRole('combobox'))
  await userEvent.click(await screen.findByText('Máy chủ 2'))
  expect(screen.queryByText('Máy chủ 1')).toBeNull()
  await userEvent.click(screen.getByRole('button', { name: 'Cấp mã' }))
  expect(officerCode).toHaveBeenCalledWith('hoa', 'd2')
})

it("doesn't offer a revoked machine beside its replacement", async () => {
  const node = await fakeApi().node()
  const officerCode = vi.fn<FakeApi['officerCode']>(() => new Promise(() => {}))
  const laptop = {
    name: 'Laptop A',
    role: 'laptop',
    connected: false,
    cut: false,
    last_contact_ms: null,
    why_not: null,
  }
  const peers = [
    { ...laptop, device: 'stolen', lost: true },
    { ...laptop, device: 'new' },
  ]
  const api = fakeApi({
    node: () => Promise.resolve({ ...node, peers }),
    officeOfficers: () => Promise.resolve([officer]),
    officerCode,
  })
  await draw(<OfficersPage schema={schema} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: /^Cấp mã đăng nhập/ }))
  await userEvent.click(await screen.findByRole('combobox'))
  await userEvent.click(await screen.findByText('Laptop A'))
  await userEvent.click(screen.getByRole('button', { name: 'Cấp mã' }))
  expect(officerCode).toHaveBeenCalledWith('hoa', 'new')
})
