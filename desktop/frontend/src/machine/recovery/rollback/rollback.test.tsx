import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { Problem } from '../../../base/api/problem'
import { ReachLine } from '../../../office/overview/Reach'
import { draw, fakeApi } from '../../../testkit/render'
import { RollbackNotice } from './Rollback'
import type { Reach } from '../../../office/overview/calls'
import type { RollbackReport } from './calls'

const text = (words: string) => ({ vi: words, en: words })
const none: RollbackReport = { incomplete: false, may_be_moved: false }
const restored: RollbackReport = {
  finding: text('Dữ liệu đã lùi về 02:00.'),
  came_back: [text('1 trên 2 xã đã liên lạc lại.')],
  checks: [{ text: text('Làm lại các quyết định.'), page: '/settings/acts' }],
  incomplete: true,
  may_be_moved: false,
}

function nodeWith(report: RollbackReport) {
  let now = report
  return fakeApi({
    rollback: vi.fn(() => Promise.resolve(now)),
    closeRollback: vi.fn(() => Promise.resolve((now = none))),
  })
}

it('says what has happened, and warns before it is closed early', async () => {
  const { api } = await draw(<RollbackNotice />, { api: nodeWith(restored) })
  await screen.findByText('1 trên 2 xã đã liên lạc lại.')
  expect((await screen.findByRole('link', { name: 'Mở' })).getAttribute('href')).toBe('/settings/acts')
  expect(screen.queryByText(/Chỉ chuyển sang ổ khác/)).toBeNull()
  await userEvent.click(screen.getByRole('button', { name: 'Đóng thông báo…' }))
  await screen.findByText(/Vẫn còn nơi chưa liên lạc lại/)
  await userEvent.click(screen.getByRole('button', { name: 'Đã kiểm tra xong' }))
  await waitFor(() => expect(screen.queryByText('Dữ liệu đã lùi về 02:00.')).toBeNull())
  expect(api.closeRollback).toHaveBeenCalledWith(false)
})

it('takes one click for a directory that was only moved, and shows a refusal', async () => {
  const api = nodeWith({ ...restored, may_be_moved: true })
  vi.mocked(api.closeRollback).mockRejectedValueOnce(new Problem('conflict', 409, 'Không chỉ chuyển chỗ.'))
  await draw(<RollbackNotice />, { api })
  await userEvent.click(await screen.findByRole('button', { name: /Chỉ chuyển sang ổ khác/ }))
  await screen.findByText('Không chỉ chuyển chỗ.')
  expect(api.closeRollback).toHaveBeenCalledWith(true)
})

it('says why dossiers get temporary codes, also after the notice is closed', async () => {
  await draw(<RollbackNotice />, { api: nodeWith({ ...none, temporary_codes: text('Máy này đang cấp mã TẠM.') }) })
  await screen.findByText('Máy này đang cấp mã TẠM.')
})

it.each([{ coverage: { communes: 2, gaps: [] } }, {}])('calls nothing complete until it is closed: %j', async (of) => {
  const reach: Reach = { as_of_ms: 1, machines: 2, missing: [], unsent: 0, unread: 0, ...of }
  await draw(<ReachLine reach={reach} />, { api: nodeWith({ ...restored, incomplete: false }) })
  const line = (await screen.findByText(/Có thể còn thiếu/)).closest('[data-coverage]')
  expect(line?.getAttribute('data-coverage')).toBe('incomplete')
  expect(line?.textContent).toContain('2 trên 2')
  expect(line?.textContent).not.toMatch(/đủ/i)
})
