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

const machine = (device: string, marked: boolean) => ({
  device,
  name: device,
  self: device === 'main',
  marked,
  all_keys: marked,
})
const markingOf = (...machines: ReturnType<typeof machine>[]) => ({
  offices: [{ encrypts: false, province: false, machines }],
  exposed: 0,
  waiting: [],
})

it('asks for the machine for complaints first, and gives a marked PC a code in place of a slip', async () => {
  const slip = { officer: 'Nông Thị Hoa', code: 'SLIP-CODE' }
  const joined = () => Promise.resolve<Invitation>({ ...waiting, state: 'joined', device: 'pc', shared: true, slip })
  let chosen = false
  const after = markingOf(machine('main', false), machine('pc', true))
  const api = await openDialog('2026-12-01', {
    addMachine: joined,
    invitation: joined,
    marking: () => Promise.resolve(chosen ? after : { ...markingOf(machine('main', false)), must_choose: true }),
    chooseComplaintsMachine: vi.fn(() => ((chosen = true), Promise.resolve(after))),
  })
  await screen.findByText(/không tắt được mã hóa/)
  expect(screen.queryByRole('radio', { checked: true })).toBeNull()
  await userEvent.click(screen.getByLabelText('Chỉ máy mới'))
  await userEvent.type(screen.getByLabelText(/Mật khẩu/, { selector: 'input' }), 'lúa{Enter}')
  await userEvent.type(await screen.findByLabelText('Mã trên máy mới'), 'a{Enter}')
  await screen.findByText('Đã đánh dấu Máy số 2')
  expect(api.chooseComplaintsMachine).toHaveBeenCalledExactlyOnceWith({ choice: 'new', password: 'lúa' })
  expect(screen.queryByText('SLIP-CODE')).toBeNull()
})

it('offers codes to those whose shared password the marked main machine no longer takes', async () => {
  const main_needed = { vi: 'Chưa kết nối với tỉnh.', en: 'No province.' }
  const marking = () => Promise.resolve({ ...markingOf(machine('main', false)), must_choose: true, main_needed })
  const working = { fields: [], last_seen_ms: null, left: null, password_set: true, roles: [], stand_in: '' }
  const officer = (id: string, name: string) => ({ ...working, id, name })
  await openDialog('2026-12-01', {
    marking,
    chooseComplaintsMachine: marking,
    officeOfficers: () => Promise.resolve([officer('lan', 'Lan'), officer('mai', 'Mai')]),
    sharedPasswords: () =>
      Promise.resolve({ shares: true, passwords: 0, behind: [], machines: [], with_password: ['lan'], with_slip: [] }),
  })
  await screen.findByText('Chưa kết nối với tỉnh.')
  expect(screen.getByLabelText<HTMLInputElement>('Chỉ máy mới').disabled).toBe(true)
  await userEvent.click(screen.getByLabelText('Máy chính này'))
  await userEvent.type(screen.getByLabelText(/Mật khẩu/, { selector: 'input' }), 'lúa{Enter}')
  await screen.findByRole('button', { name: /Lan/ })
  expect(screen.queryByRole('button', { name: /Mai/ })).toBeNull()
  await userEvent.click(screen.getByRole('button', { name: 'Tiếp tục' }))
  await screen.findByLabelText('Mã trên máy mới')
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
