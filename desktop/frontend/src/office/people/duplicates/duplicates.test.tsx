import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test, vi } from 'vitest'
import { draw, fakeApi } from '../../../testkit/render'
import { DuplicatesPage } from './DuplicatesPage'
import type { DuplicateComparison } from './calls'

const text = (vi: string) => ({ vi, en: '' })
const a = { ref: 'residents/1', name: 'Giàng A Sử', born: '1964-03-07', hamlet: 'Nà Ca', place: 'Nà Ca' }
const b = { ...a, ref: 'residents/2', name: 'Giàng A Sứ' }
const pair = { a, b, reason: text('Cùng hộ'), sureness: text('chưa chắc'), disputed: false }

async function open(comparison: Partial<DuplicateComparison> = {}) {
  const facts = [
    { label: text('Họ và tên'), a: text(a.name), b: text(b.name), differs: true },
    { label: text('Số định danh'), a: text('099064000001'), b: text(''), differs: false },
  ]
  const decisions = [{ id: 'd1', same: true, kept: a, other: b, officer: 'Hà Thị Nhung', at_ms: 1 }]
  const api = fakeApi({
    duplicates: vi.fn(() => Promise.resolve({ pairs: [pair], total: 1, by_hamlet: {} })),
    compareDuplicates: vi.fn(() =>
      Promise.resolve({ a, b, facts, reason: pair.reason, warnings: [], one: false, ...comparison }),
    ),
    duplicateDecisions: vi.fn(() => Promise.resolve({ decisions, more: false })),
    decideDuplicate: vi.fn(() => Promise.resolve({})),
    undoDuplicateDecision: vi.fn(() => Promise.resolve({})),
  })
  await draw(<DuplicatesPage />, { api })
  return { api, user: userEvent.setup() }
}

async function compare(comparison: Partial<DuplicateComparison>) {
  const opened = await open(comparison)
  await opened.user.click(await screen.findByRole('button', { name: `Xem và gộp: ${a.name}` }))
  await screen.findByText('Họ và tên (khác)')
  return opened
}

test('a merge against a warning needs a tick, and keeps the chosen record', async () => {
  const { api, user } = await compare({ warnings: [text('Giới tính khác nhau.')] })
  await user.click(screen.getByRole('radio', { name: `Mục 2: ${b.name}` }))
  await user.click(screen.getByRole('button', { name: 'Gộp' }))
  expect(screen.getByRole('alert').textContent).toContain('Hãy kiểm tra')
  expect(api.decideDuplicate).not.toHaveBeenCalled()

  await user.click(screen.getByRole('checkbox'))
  await user.click(screen.getByRole('button', { name: 'Gộp' }))
  const verdict = { same: true, kept: b.ref, other: a.ref, checked: true }
  await waitFor(() => expect(api.decideDuplicate).toHaveBeenCalledWith(verdict))
})

test('a refused pair can only be kept apart', async () => {
  const { api, user } = await compare({ refusal: text('Hai số định danh khác nhau.') })
  expect(screen.getByRole('button', { name: 'Gộp' })).toHaveProperty('disabled', true)
  await user.click(screen.getByRole('button', { name: 'Không phải một người' }))
  await waitFor(() => expect(api.decideDuplicate).toHaveBeenCalledWith(expect.objectContaining({ same: false })))
})

test('separating asks first', async () => {
  const { api, user } = await open()
  await user.click(await screen.findByRole('button', { name: `Tách lại: ${b.name}` }))
  expect(api.undoDuplicateDecision).not.toHaveBeenCalled()
  await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Tách lại' }))
  await waitFor(() => expect(api.undoDuplicateDecision).toHaveBeenCalledWith('d1'))
})
