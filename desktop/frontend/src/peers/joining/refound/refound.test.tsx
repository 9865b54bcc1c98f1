import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { draw, fakeApi } from '../../../testkit/render'
import { Refound } from './Refound'

const open = 'Lấy máy này làm máy chính…'

it('makes her accept the loss of restricted records, and then signs her in with the new sheet', async () => {
  const api = fakeApi({
    refounding: () => Promise.resolve({ needs_sheet: true, others: [], readers: ['Máy chủ tịch'] }),
    refound: vi.fn(() => Promise.resolve({})),
    recover: vi.fn().mockRejectedValueOnce(new Error('it is reopening')).mockResolvedValue({ sign_in_code: 'ABCD' }),
  })
  await draw(<Refound />, { api })
  expect(await screen.findByRole('button', { name: open })).toHaveProperty('disabled', true)
  await userEvent.click(screen.getByRole('checkbox'))
  await userEvent.click(screen.getByRole('button', { name: open }))
  await userEvent.click(await screen.findByRole('button', { name: 'Tôi đã in hoặc chép xong' }))
  await userEvent.keyboard('000014')
  await userEvent.type(screen.getByLabelText(/Mật khẩu của bạn/), 'mật khẩu{Enter}')
  await waitFor(() => expect(location.hash).toBe('#code=ABCD'))
  await screen.findByText(/Máy này đã là máy chính/)
  expect(api.refound).toHaveBeenCalledExactlyOnceWith({
    password: 'mật khẩu',
    sheet: { code: '000014-006697', typed: '000014' },
  })
})

it('says why it cannot be done here', async () => {
  const obstacle = { vi: 'Máy chính đang kết nối.', en: '' }
  const api = fakeApi({ refounding: () => Promise.resolve({ obstacle, needs_sheet: false, others: [], readers: [] }) })
  await draw(<Refound />, { api })
  await screen.findByText(obstacle.vi)
  expect(screen.queryByRole('button', { name: open })).toBeNull()
})
