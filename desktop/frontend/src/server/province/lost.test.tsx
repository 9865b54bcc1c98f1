import { screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { Problem } from '../../base/api/problem'
import type { ProvinceMachine } from '../../base/api/types'
import { ActsPage } from '../../machine/audit/auditlog/ActsPage'
import { draw, fakeApi } from '../../testkit/render'
import { LostPage } from './LostPage'

const machine = (name: string, cut: ProvinceMachine['cut'] = null): ProvinceMachine => ({
  device: name,
  name,
  office: 'Xã Bảo Lâm',
  last_heard_ms: null,
  cut,
})
const stolen = machine('Máy cũ', {
  at_ms: Date.UTC(2026, 10, 2),
  by: 'Lò Thị Mẫu',
  reason: 'mất ở bến xe',
  heard: ['Máy chính'],
  waits: ['Máy hai'],
})

it('cuts a lost machine off by a reason and the password, and says who has heard', async () => {
  const answers = [
    () =>
      Promise.reject(
        new Problem('invalid', 422, 'Mật khẩu không đúng.', [
          { location: 'password', message: 'Mật khẩu không đúng.' },
        ]),
      ),
    () => Promise.resolve({ machine: 'Máy hai', office: 'Xã Bảo Lâm', office_key: false }),
  ]
  const revoke = vi.fn(() => (answers.shift() ?? (() => Promise.reject(new Error('once more'))))())
  await draw(<LostPage />, {
    api: fakeApi({ provinceMachines: () => Promise.resolve([machine('Máy hai'), stolen]), revoke }),
  })
  expect(
    await screen.findByText('Chưa xác nhận đã biết: Máy hai. Thông báo và xác nhận đi qua mạng hoặc USB.'),
  ).toBeDefined()
  await userEvent.type(screen.getByLabelText('Tìm máy hoặc xã'), 'may hai')
  await userEvent.click(screen.getByRole('button', { name: /^Thay máy/ }))
  await userEvent.click(await screen.findByLabelText('Bị mất hoặc bị trộm'))
  const dialog = await screen.findByRole('dialog')
  await userEvent.type(within(dialog).getByLabelText(/^Lý do/), 'mất trên xe')
  await userEvent.type(within(dialog).getByLabelText(/^Mật khẩu của bạn/), 'sai{Enter}')
  expect(await within(dialog).findByText('Mật khẩu không đúng.')).toBeDefined()
  await userEvent.click(within(dialog).getByRole('button', { name: 'Cắt máy này' }))
  expect(await screen.findByText('Đã cắt Máy hai, Xã Bảo Lâm.')).toBeDefined()
  expect(revoke).toHaveBeenCalledWith({ machine: 'Máy hai', reason: 'mất trên xe', password: 'sai' })
})

it('tells a main machine from its replacement by when each was certified, in the list and the dialog', async () => {
  const machines = [2, 20].map((day) => ({
    ...machine('Máy chính'),
    device: `d${day}`,
    main: true,
    certified_ms: Date.UTC(2026, 10, day),
  }))
  await draw(<LostPage />, { api: fakeApi({ provinceMachines: () => Promise.resolve(machines) }) })
  expect(await screen.findByText(/^chứng nhận lúc .*20\/11\/2026/)).toBeDefined()
  await userEvent.click(screen.getByRole('button', { name: /^Thay máy.*02\/11\/2026/ }))
  expect(await screen.findByRole('dialog', { name: /Máy chính, Xã Bảo Lâm, chứng nhận lúc .*02\/11/ })).toBeDefined()
})

it('finds an act of the log without accents', async () => {
  const act = (vi: string, about: string) => ({
    at_ms: Date.UTC(2026, 10, 2),
    by: 'Lò Thị Mẫu',
    kind: { vi, en: vi },
    about,
    sentence: { vi: `Lò Thị Mẫu đã làm việc với ${about}.`, en: '' },
    reason: { vi: 'Mất ở bến xe', en: '' },
    why: '',
    where: 'Máy chính',
  })
  await draw(<ActsPage />, {
    api: fakeApi({
      acts: () => Promise.resolve({ acts: [act('Cắt máy', 'Máy hai'), act('Sao lưu', 'USB')], total: 2 }),
    }),
  })
  await userEvent.type(await screen.findByLabelText('Tìm trong nhật ký'), 'cat may')
  expect(screen.getByRole('row', { name: /Lò Thị Mẫu đã làm việc với Máy hai\..*Mất ở bến xe/ })).toBeDefined()
  expect(screen.queryByText(/USB/)).toBeNull()
})
