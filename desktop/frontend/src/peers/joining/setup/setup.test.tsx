import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { draw, fakeApi } from '../../../testkit/render'
import { SetupPage } from './SetupPage'
import type { Entering } from './calls'

const place = { code: '01290', name: 'Xã Bảo Lâm', province: 'Tỉnh Cao Bằng' }
const drive = { path: '/media/usb', label: 'usb', free: 1 }
const signedIn = {
  secret: 's',
  officer: { id: 'nong-thi-hoa', name: 'Nông Thị Hoa' },
  password_set: true,
  by_code: false,
  roles: [],
  rights: [],
}

it('founds an office by keys alone, waits for the node, and signs in', async () => {
  const looks = [true, false]
  const api = fakeApi({
    communes: () => Promise.resolve([place]),
    found: vi.fn(() => Promise.resolve({ officer: 'nong-thi-hoa' })),
    setupNeeded: () => Promise.resolve(looks.shift() ?? false),
    signIn: vi.fn(() => Promise.resolve(signedIn)),
  })
  const onFounded = vi.fn()
  await draw(<SetupPage api={api} secret="xyz" onFounded={onFounded} onJoined={vi.fn()} />, { api })
  await screen.findByLabelText('Thư mời của tỉnh')
  expect(screen.getByText(/chỉ dùng ở máy này.*đặt mật khẩu chung/)).toBeDefined()
  await userEvent.keyboard('{Tab}{Tab}')
  // The simulated keyboard has no keys for a native list, which the browser provides.
  await userEvent.selectOptions(document.activeElement as HTMLElement, 'Ủy ban nhân dân')
  await userEvent.keyboard('{Tab}bao lam')
  await screen.findByRole('option', { name: /Xã Bảo Lâm/ })
  await userEvent.keyboard('{Enter}{Tab}Nông Thị Hoa{Tab}Văn thư{Tab}mùa lúa chín vàng')
  await userEvent.click(screen.getByLabelText('Nhập lại mật khẩu'))
  await userEvent.keyboard('mùa lúa chín vàng{Enter}')
  await screen.findByText(/Hãy chọn ổ sao lưu/, { selector: 'li' })
  expect(api.checkFirstPassword).not.toHaveBeenCalled()
  await userEvent.click(screen.getByLabelText('Sao lưu hằng ngày vào đâu?', { selector: 'input' }))
  await userEvent.keyboard('{Tab} {Enter}')
  await screen.findAllByText('006697')
  expect(api.found).not.toHaveBeenCalled()
  await userEvent.keyboard('{Tab}{Enter}')
  expect(screen.queryByText('006697')).toBeNull()
  await userEvent.keyboard('000014{Enter}006697{Enter}') // Only the Enter after the last digit sends it.
  await waitFor(() => expect(onFounded).toHaveBeenCalledWith(signedIn))
  expect(api.found).toHaveBeenCalledExactlyOnceWith('xyz', {
    commune: '01290',
    post: 'Văn thư',
    shared: true,
    letter: '',
    backups: '',
    officer: { name: 'Nông Thị Hoa', password: 'mùa lúa chín vàng' },
    sheet: { code: '000014-006697', typed: '000014\n006697' },
  })
  expect(api.signIn).toHaveBeenCalledWith({ officer: 'nong-thi-hoa', password: 'mùa lúa chín vàng' })
})

it('refuses a guessable password before the sheet, until it is changed', async () => {
  const api = fakeApi({
    communes: () => Promise.resolve([place]),
    checkFirstPassword: (_, { password }) => Promise.resolve({ guessable: password === 'matkhau1' }),
    backupPlaces: () => Promise.resolve([drive]),
  })
  await draw(<SetupPage api={api} secret="xyz" onFounded={vi.fn()} onJoined={vi.fn()} />, { api })
  await userEvent.selectOptions(await screen.findByLabelText('Cơ quan'), 'Ủy ban nhân dân')
  await userEvent.type(screen.getByPlaceholderText('Gõ tên, không cần dấu'), 'bao lam')
  await screen.findByRole('option', { name: /Xã Bảo Lâm/ })
  await userEvent.keyboard('{Enter}{Tab}Hoa{Tab}{Tab}matkhau1')
  await userEvent.type(screen.getByLabelText('Nhập lại mật khẩu'), 'matkhau1{Enter}')
  await screen.findByText(/quá dễ đoán/, { selector: 'li' })
  expect(screen.queryByText('006697')).toBeNull()
  await userEvent.type(screen.getByLabelText('Mật khẩu'), ' đồi chè')
  expect(screen.queryByText(/quá dễ đoán/)).toBeNull()
  await userEvent.type(screen.getByLabelText('Nhập lại mật khẩu'), ' đồi chè{Enter}')
  await screen.findAllByText('006697')
})

it('founds a province’s server only with a drive for backups, or after “not now”', async () => {
  const code = '000014-006697'
  const api = fakeApi({
    setupDraft: () => Promise.resolve({ way: 'foundProvince', province: '04', body: 'state', name: 'Lò Thị Mẫu' }),
    provinces: () => Promise.resolve([{ code: '04', name: 'Tỉnh Cao Bằng' }]),
    safeDocument: () => Promise.resolve({ html: '', code }),
  })
  await draw(<SetupPage api={api} secret="xyz" onFounded={vi.fn()} onJoined={vi.fn()} />, { api })
  await userEvent.type(await screen.findByLabelText('Mật khẩu'), 'mùa lúa chín vàng{Enter}')
  await screen.findByText(/Hãy chọn ổ sao lưu/, { selector: 'li' })
  await userEvent.type(screen.getByLabelText('Sao lưu hằng ngày vào đâu?', { selector: 'input' }), '/mnt/hai{Enter}')
  await userEvent.type(await screen.findByLabelText(/Mã khôi phục ở mục 1/), `${code}{Enter}`)
  await waitFor(() =>
    expect(api.foundProvince).toHaveBeenCalledWith('xyz', expect.objectContaining({ backups: '/mnt/hai' })),
  )
  expect(api.checkFirstPassword).toHaveBeenCalledWith('xyz', expect.objectContaining({ place: '04' }))
})

it('says what is missing before it asks the node, and how to open the page without the link', async () => {
  const api = fakeApi()
  const { unmount } = await draw(
    <SetupPage api={api} secret="xyz" onFounded={() => undefined} onJoined={() => undefined} />,
    { api },
  )
  await userEvent.click(await screen.findByRole('button', { name: 'Tiếp tục' }))
  expect(screen.getByText(/Chọn xã trong danh sách/, { selector: 'li' })).toBeDefined()
  expect(api.found).not.toHaveBeenCalled()
  unmount()
  await draw(<SetupPage api={api} secret={null} onFounded={() => undefined} onJoined={() => undefined} />, { api })
  expect(screen.getByText(/đường dẫn mà chương trình hiện/)).toBeDefined()
})

it('joins an office by its code once the four words are the same, and keeps what was typed when a try fails', async () => {
  const none: Entering = { state: 'none', office: '', words: [], code: '', problem: null }
  const words = ['que diêm', 'chuông gió', 'phù sa', 'củ riềng']
  const states: Entering[] = [none, { ...none, state: 'words', office: 'Xã Bảo Lâm', words }]
  const api = fakeApi({
    entering: () => Promise.resolve(states.shift() ?? { ...none, state: 'joined' }),
    enterOffice: vi
      .fn()
      .mockResolvedValueOnce({ ...none, state: 'failed', problem: { vi: 'Mã gõ sai.', en: 'wrong' } })
      .mockResolvedValue({ ...none, state: 'looking' }),
    sameWords: vi.fn(() => Promise.resolve<Entering>({ ...none, state: 'waiting' })),
  })
  const onJoined = vi.fn()
  await draw(<SetupPage api={api} secret="xyz" onFounded={vi.fn()} onJoined={onJoined} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: /^Cách khác/ }))
  await userEvent.type(await screen.findByLabelText('Mã'), 'hd3z-m5fg{Enter}')
  await screen.findByText('Mã gõ sai.')
  await userEvent.type(screen.getByLabelText('Mã'), '{Enter}')
  await screen.findByText('chuông gió')
  await userEvent.click(screen.getByRole('button', { name: 'Giống hệt' }))
  await waitFor(() => expect(onJoined).toHaveBeenCalled())
  expect(api.enterOffice).toHaveBeenLastCalledWith('xyz', { code: 'hd3z-m5fg', machine: 'Máy số 2', address: '' })
  expect(api.sameWords).toHaveBeenCalledWith('xyz', true)
})
