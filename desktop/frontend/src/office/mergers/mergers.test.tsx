import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test, vi } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { MergersPage } from './MergersPage'
import type { Mergers } from './calls'

const says = { vi: 'Từ 01/07/2027, Nà Pù đổi tên thành Đoàn Kết.', en: '' }
const mergers: Mergers = {
  kind: 'hamlets',
  units: [
    { code: 'Nà Pù', name: 'Nà Pù' },
    { code: 'Nà Cũ', name: 'Nà Cũ', successor: 'Nà Pù' },
  ],
  decisions: [{ id: 'd1', from: '2027-07-01', says, basis: '', state: 'planned' }],
}

async function open() {
  const api = fakeApi({
    mergers: vi.fn(() => Promise.resolve(mergers)),
    previewMerger: vi.fn(() => Promise.resolve({ says, year: 2026, figures: [], rows: [] })),
    addMerger: vi.fn(() => Promise.resolve(mergers)),
    withdrawMerger: vi.fn(() => Promise.resolve(mergers)),
  })
  await draw(<MergersPage />, { api })
  await screen.findByText('Chưa tới ngày')
  return { api, user: userEvent.setup() }
}

test('a decision is saved only after its preview', async () => {
  const { api, user } = await open()
  await user.click(screen.getByRole('button', { name: 'Thêm thay đổi' }))
  await user.click(await screen.findByRole('button', { name: 'Xem trước' }))
  expect(await screen.findByText('Hãy chọn trong danh sách')).toBeTruthy()

  await user.type(screen.getByRole('combobox', { name: 'Thôn giữ lại' }), 'na')
  expect(screen.queryByText('Nà Cũ')).toBeNull()
  await user.keyboard('{Enter}')
  await user.type(screen.getByLabelText('Tên mới'), 'Đoàn Kết')
  await user.type(screen.getByLabelText('Có hiệu lực từ ngày'), '1/7/2027{Enter}')
  const save = await screen.findByRole('button', { name: 'Lưu' })
  expect(api.addMerger).not.toHaveBeenCalled()
  await user.click(save)
  const draft = { into: 'Nà Pù', merged: [], name: 'Đoàn Kết', from: '2027-07-01', basis: '' }
  await waitFor(() => expect(api.addMerger).toHaveBeenCalledWith(draft))
})

test('a withdrawal asks first', async () => {
  const { api, user } = await open()
  await user.click(screen.getByRole('button', { name: `Thu hồi: ${says.vi}` }))
  const confirm = await screen.findByRole('button', { name: 'Thu hồi' })
  expect(api.withdrawMerger).not.toHaveBeenCalled()
  await user.click(confirm)
  await waitFor(() => expect(api.withdrawMerger).toHaveBeenCalledWith('d1'))
})
