import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { CoveredDevice } from '../../base/api/types'
import { SignInPage } from '../../machine/accounts/signin/SignInPage'
import { draw, fakeApi } from '../../testkit/render'
import { MachinesPage } from '../../machine/machines/MachinesPage'

const laptop = { device: 'd2', name: 'Máy hai', role: 'laptop', self: false, last_heard_ms: null } as CoveredDevice

it('blocks a lost machine after a reason and the password', async () => {
  let lost = {}
  const blockMachine = vi.fn(() => {
    lost = { lost: { at_ms: 1, reason: 'mất ở bến xe', blocked: true } }
    return Promise.resolve({ machine: 'Máy hai' })
  })
  const machines = () => Promise.resolve([{ ...laptop, ...lost }])
  await draw(<MachinesPage />, { api: fakeApi({ machines, blockMachine }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Việc khác' }))
  await userEvent.click(await screen.findByRole('menuitem', { name: 'Thay máy…' }))
  await userEvent.click(await screen.findByLabelText('Bị mất hoặc bị trộm'))
  await userEvent.type(await screen.findByLabelText(/Lý do/), 'mất ở bến xe')
  await userEvent.type(screen.getByLabelText(/Mật khẩu của bạn/), 'mật khẩu{Enter}')
  expect(await screen.findByText(/Đã chặn .*: mất ở bến xe/)).toBeDefined()
  expect(blockMachine).toHaveBeenCalledWith('d2', { reason: 'mất ở bến xe', password: 'mật khẩu' })
  expect(screen.queryByRole('button', { name: 'Chặn máy này' })).toBeNull()
})

it('calls a blocked main machine the former one, beside its successor', async () => {
  const old = { ...laptop, device: 'd1', name: 'Máy một', role: 'box', lost: { at_ms: 1, reason: '', blocked: true } }
  const machines = () => Promise.resolve([old, { ...laptop, role: 'box', self: true }] as CoveredDevice[])
  await draw(<MachinesPage />, { api: fakeApi({ machines }) })
  expect((await screen.findByText('Máy chính cũ')).closest('tr')?.dataset.machine).toBe('d1')
  expect(screen.getByText('Máy chính của cơ quan').closest('tr')?.dataset.machine).toBe('d2')
})

it('says what to do instead where this machine cannot block', async () => {
  const blocking = () => Promise.resolve({ obstacle: { vi: 'Máy mất do tỉnh cắt.', en: '' } })
  await draw(<MachinesPage />, { api: fakeApi({ machines: () => Promise.resolve([laptop]), blocking }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Việc khác' }))
  await userEvent.click(await screen.findByRole('menuitem', { name: 'Thay máy…' }))
  await userEvent.click(await screen.findByLabelText('Bị mất hoặc bị trộm'))
  expect(await screen.findByText('Máy mất do tỉnh cắt.')).toBeDefined()
  expect(screen.queryByRole('button', { name: 'Chặn máy này' })).toBeNull()
})

it.each([
  { main: true, inOffice: true, steps: ['letter', 'found', 'certify', 'officers', 'rescue'] },
  { main: false, inOffice: true, steps: ['rescue', 'add'] },
  { main: false, inOffice: false, steps: [] },
])(
  'shows the reason and the steps $steps instead of the sign-in form on a revoked machine',
  async ({ steps, ...kind }) => {
    const api = fakeApi({ revoked: () => Promise.resolve({ why: { vi: 'Tỉnh đã cắt máy này.', en: '' }, ...kind }) })
    await draw(<SignInPage api={api} code={null} reason="expired" officer={null} onEnter={vi.fn()} />, { api })
    expect(await screen.findByText('Tỉnh đã cắt máy này.')).toBeDefined()
    expect(screen.queryByRole('button', { name: 'Đăng nhập' })).toBeNull()
    expect(screen.queryAllByRole('listitem').map((item) => item.dataset['step'])).toEqual(steps)
  },
)
