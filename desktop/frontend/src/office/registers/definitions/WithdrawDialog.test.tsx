import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test, vi } from 'vitest'
import { draw, fakeApi } from '../../../testkit/render'
import { WithdrawDialog } from './WithdrawDialog'

const sent = { sent_ms: 9000, officer: 'Long', communes: 2, rows: 12, untouched: 9, edited: 3, withdrawn: 0 }
const taken = { ...sent, sent_ms: 1000, officer: 'Lan', untouched: 0, withdrawn: 9 }

test('a hand-out is taken back only after it was chosen, and only while it has untouched rows', async () => {
  const withdrawHandout = vi.fn().mockResolvedValue({ ...taken, sent_ms: sent.sent_ms })
  const onClose = vi.fn()
  const api = fakeApi({ handouts: () => Promise.resolve([sent, taken]), withdrawHandout })
  await draw(<WithdrawDialog register="tinh_nha" onClose={onClose} />, { api })
  expect(await screen.findByRole('radio', { name: /Lan/ })).toHaveProperty('disabled', true)
  expect(screen.getByRole('button', { name: 'Rút lại' })).toHaveProperty('disabled', true)
  await userEvent.click(screen.getByRole('radio', { name: /Long/ }))
  await userEvent.click(screen.getByRole('button', { name: 'Rút lại 9 dòng' }))
  await waitFor(() => expect(onClose).toHaveBeenCalled())
  expect(withdrawHandout.mock.calls).toEqual([['tinh_nha', 9000]])
})
