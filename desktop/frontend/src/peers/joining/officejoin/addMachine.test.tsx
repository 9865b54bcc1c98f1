import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { Problem } from '../../../base/api/problem'
import { JoinCode } from '../setup/JoinCode'
import { draw, fakeApi } from '../../../testkit/render'
import { AddMachine } from './AddMachine'
import type { FakeApi } from '../../../testkit/calls'
import type { Invitation } from './calls'

const waiting: Invitation = {
  state: 'waiting',
  code: '',
  addresses: ['192.168.1.5'],
  until_ms: 0,
  machine: 'Máy số 2',
  words: [],
  agreed: false,
  device: '',
  problem: null,
}

async function openDialog(day: string | undefined, answers: Partial<FakeApi>) {
  const office = { main: true, visited: false, shares: day !== undefined, machines: [], ...(day && { day }) }
  const api = fakeApi({ officeSheet: () => Promise.resolve(office), ...answers })
  await draw(<AddMachine />, { api })
  await userEvent.click(screen.getByRole('button', { name: 'Thêm máy' }))
  return api
}

it('takes a code again after a mistake, and shows the administrator’s slip', async () => {
  const slip = { officer: 'Nông Thị Hoa', code: 'SLIP-CODE' }
  const api = await openDialog('2026-12-01', {
    addMachine: vi.fn<FakeApi['addMachine']>(({ code }) =>
      code === 'ab' ? Promise.reject(new Problem('invalid', 422, 'Mã gõ sai.')) : Promise.resolve(waiting),
    ),
    invitation: () => Promise.resolve({ ...waiting, state: 'joined', shared: true, slip }),
  })
  const field = await screen.findByLabelText('Mã trên máy mới')
  await userEvent.type(field, 'ab{Enter}')
  await screen.findByText('Mã gõ sai.')
  await userEvent.type(field, 'c{Enter}')
  await screen.findByText('SLIP-CODE')
  await screen.findByText(/Hồ sơ đang được chép sang/)
  expect(api.addMachine).toHaveBeenLastCalledWith({ code: 'abc', machine: 'Máy số 2' })
  expect(api.inviteMachine).not.toHaveBeenCalled()
})

it.each([true, false])('offers to mark the PC only if the node does: %s', async (offer_first) => {
  const offices = [{ encrypts: false, province: false, machines: [] }]
  const marking = () => Promise.resolve({ offices, exposed: 0, waiting: [], offer_first })
  const slip = { officer: 'Nông Thị Hoa', code: 'SLIP-CODE' }
  const joined = () => Promise.resolve<Invitation>({ ...waiting, state: 'joined', device: 'pc', shared: true, slip })
  const api = await openDialog('2026-12-01', {
    addMachine: joined,
    invitation: joined,
    marking,
    markMachine: vi.fn(marking),
  })
  await userEvent.type(await screen.findByLabelText('Mã trên máy mới'), 'a{Enter}')
  await screen.findByText('SLIP-CODE')
  const offer = () => screen.queryByRole('button', { name: /^Đánh dấu để/ })
  await waitFor(() => expect(offer() !== null).toBe(offer_first))
  if (!offer_first) return
  await userEvent.click(screen.getByText(/^Đánh dấu để/))
  await screen.findByText(/không tắt lại được/)
  await userEvent.keyboard('lúa{Enter}')
  await screen.findByText('Đã đánh dấu Máy số 2')
  expect(api.markMachine).toHaveBeenCalledExactlyOnceWith('pc', { marked: true, password: 'lúa' })
  expect(screen.queryByText('SLIP-CODE')).toBeNull() // A marked machine takes no slip.
})

const short = () => Promise.resolve({ ...waiting, code: 'WXYZ-2345' })

it('keeps the short code behind the other ways', async () => {
  await openDialog('2026-12-01', { inviteMachine: short, invitation: short })
  await userEvent.click(await screen.findByRole('button', { name: /^Cách khác/ }))
  expect(await screen.findByText('WXYZ-2345')).toBeDefined()
})

it('begins with the short code where each machine has its own sheet', async () => {
  await openDialog(undefined, { inviteMachine: short, invitation: short })
  await screen.findByText('WXYZ-2345')
  expect(screen.queryByText(/sẽ cần tờ khôi phục riêng/)).not.toBeNull()
})

it('shows a new PC’s code, calls a typed address, and goes on when its node has opened', async () => {
  let joined = false
  const api = fakeApi({
    joinCode: vi.fn<FakeApi['joinCode']>((_, address) => {
      const state = joined ? 'joined' : 'looking'
      joined ||= address !== undefined
      return Promise.resolve({ state, code: 'ABCD-EFGH', office: '', words: [], problem: null })
    }),
  })
  const onJoined = vi.fn()
  await draw(<JoinCode api={api} secret="s" onJoined={onJoined} />, { api })
  await screen.findByText('ABCD-EFGH')
  await userEvent.type(screen.getByLabelText('Địa chỉ máy chính'), ' 192.168.1.5{Enter}')
  expect(api.joinCode).toHaveBeenCalledWith('s', '192.168.1.5')
  await waitFor(() => expect(onJoined).toHaveBeenCalledOnce())
})
