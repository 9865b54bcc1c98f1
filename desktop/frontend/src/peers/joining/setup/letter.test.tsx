import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { Problem } from '../../../base/api/problem'
import { draw, fakeApi } from '../../../testkit/render'
import { lettersIn } from './letterFile'
import { SetupPage } from './SetupPage'
import type { DraftValues } from './calls'
import type { FakeApi } from '../../../testkit/calls'

const letter = 'https://tinh.example.org/D6JD-ZNFC-R6XK-A824-RGGG'
const baoLam = { reached: true, code: '01290', name: 'Xã Bảo Lâm', province: 'Tỉnh Cao Bằng' }
const password = 'mùa lúa chín vàng'

const open = (api: FakeApi) =>
  draw(<SetupPage api={api} secret="xyz" onFounded={vi.fn()} onJoined={vi.fn()} />, { api })

async function paste(label: string, text: string) {
  await userEvent.click(await screen.findByLabelText(label))
  await userEvent.paste(text)
}

async function enterOfficer() {
  await paste('Họ tên của bạn', 'Nông Thị Hoa')
  await paste('Mật khẩu', password)
  await paste('Nhập lại mật khẩu', password)
  await userEvent.keyboard('{Enter}')
}

it('takes the commune from the letter, and keeps everything and the same sheet through a reload', async () => {
  let kept: DraftValues = {}
  const api = fakeApi({
    setupDraft: () => Promise.resolve(kept),
    keepSetupDraft: (_, values) => Promise.resolve({ values: (kept = values) }),
    readLetter: vi
      .fn()
      .mockResolvedValueOnce(baoLam)
      .mockReturnValue(new Promise(() => undefined)),
    backupPlaces: () => Promise.resolve([{ path: '/media/usb', label: 'usb', free: 1 }]),
    newRecoveryCode: vi.fn().mockResolvedValueOnce('000014-006697').mockResolvedValue('111111-222222'),
  })
  const { unmount } = await open(api)
  await paste('Thư mời của tỉnh', letter)
  await screen.findByDisplayValue('Xã Bảo Lâm, Tỉnh Cao Bằng')
  await enterOfficer()
  await screen.findAllByText('006697')
  await waitFor(() => expect(kept.step).toBe('sheet'))
  unmount()

  await open(api)
  await screen.findAllByText('006697')
  await userEvent.click(screen.getByRole('button', { name: 'Tôi đã in hoặc chép xong' }))
  await userEvent.keyboard('000014 006697{Control>}{Enter}{/Control}')
  await waitFor(() =>
    expect(api.found).toHaveBeenCalledExactlyOnceWith('xyz', {
      commune: '01290',
      officer: { name: 'Nông Thị Hoa', password },
      sheet: { code: '000014-006697', typed: '000014 006697' },
      post: '',
      shared: true,
      letter,
      backups: '/media/usb',
    }),
  )
})

it('founds nothing with half a letter, or with one that the province refuses', async () => {
  const api = fakeApi({
    setupDraft: () =>
      Promise.resolve({ commune: '01290', communeName: 'Xã Bảo Lâm', body: 'state', backupsLater: 'yes' }),
    readLetter: () => Promise.reject(new Problem('forbidden', 403, 'Mã gõ sai.')),
  })
  await open(api)
  await paste('Thư mời của tỉnh', letter.slice(0, -2))
  await enterOfficer()
  await screen.findByText(/gõ đủ địa chỉ/, { selector: 'li' })
  await paste('Thư mời của tỉnh', 'XX')
  await screen.findByText(/Mã gõ sai/)
  await userEvent.keyboard('{Enter}')
  expect(api.checkFirstPassword).not.toHaveBeenCalled()
})

it('refuses a wrong folder for backups before the sheet, until it is corrected', async () => {
  const api = fakeApi({
    setupDraft: () =>
      Promise.resolve({ commune: '01290', communeName: 'Xã Bảo Lâm', body: 'state', backups: '/media/us' }),
    backupPlaces: (_, check) =>
      check === '/media/us' ? Promise.reject(new Problem('not_found', 404, 'Không có thư mục.')) : Promise.resolve([]),
  })
  await open(api)
  await enterOfficer()
  await screen.findByText('Không có thư mục.')
  expect(screen.queryByText('006697')).toBeNull()
  await userEvent.type(screen.getByDisplayValue('/media/us'), 'b{Enter}')
  await screen.findAllByText('006697')
})

it('reads a letter from a file while the province cannot be reached', async () => {
  const api = fakeApi({ readLetter: vi.fn(() => Promise.resolve({ ...baoLam, reached: false })) })
  const { container } = await open(api)
  await screen.findByLabelText('Thư mời của tỉnh')
  const html = `<article data-commune="01290" data-name="Xã Bảo Lâm" data-letter="${letter}"></article>`
  const input = container.querySelector<HTMLInputElement>('input[type="file"]')
  await userEvent.upload(input ?? container, new File([html], 'thu-moi.html', { type: 'text/html' }))
  await screen.findByDisplayValue('Xã Bảo Lâm, Tỉnh Cao Bằng')
  expect(screen.getByText(/Tỉnh chưa xác nhận/)).toBeDefined()
  expect(api.readLetter).toHaveBeenCalledWith('xyz', { letter, commune: '01290' })
})

it('finds no letter in another file', async () => {
  expect(await lettersIn(new Blob(['<article>Báo cáo</article>']))).toEqual([])
})

it('founds the chosen body’s office, and says who can read it before a letter counts as consent', async () => {
  const api = fakeApi({
    setupDraft: () => Promise.resolve({ commune: '01290', communeName: 'Xã Bảo Lâm', backupsLater: 'yes' }),
    readLetter: vi.fn().mockResolvedValue({ reached: false, code: '', name: '', province: '' }),
    newRecoveryCode: () => Promise.resolve('000014-006697'),
  })
  await open(api)
  await paste('Thư mời của tỉnh', letter)
  await waitFor(() => expect(api.readLetter).toHaveBeenCalled())
  expect(screen.queryByText(/bí mật nhà nước/)).toBeNull()
  await userEvent.selectOptions(screen.getByLabelText('Cơ quan'), 'Mặt trận Tổ quốc')
  await screen.findByText(/đọc được mọi sổ.*bí mật nhà nước/)
  await enterOfficer()
  await userEvent.click(await screen.findByRole('button', { name: 'Tôi đã in hoặc chép xong' }))
  await userEvent.keyboard('000014 006697{Control>}{Enter}{/Control}')
  await waitFor(() =>
    expect(api.found).toHaveBeenCalledWith('xyz', expect.objectContaining({ commune: '01290/front' })),
  )
})

it('founds nothing without a network until the body has been chosen', async () => {
  const api = fakeApi({
    setupDraft: () => Promise.resolve({ commune: '01290', communeName: 'Xã Bảo Lâm', backupsLater: 'yes' }),
    readLetter: vi.fn().mockResolvedValue({ reached: false, code: '', name: '', province: '' }),
  })
  await open(api)
  await paste('Thư mời của tỉnh', letter)
  await screen.findByText(/Tỉnh chưa xác nhận/)
  await enterOfficer()
  await screen.findByText(/Hãy chọn cơ quan/, { selector: 'li' })
  expect(api.checkFirstPassword).not.toHaveBeenCalled()
  await userEvent.selectOptions(screen.getByLabelText('Cơ quan'), 'Ủy ban nhân dân')
  await userEvent.type(screen.getByLabelText('Chức vụ'), '{Enter}')
  await waitFor(() => expect(api.checkFirstPassword).toHaveBeenCalled())
})
