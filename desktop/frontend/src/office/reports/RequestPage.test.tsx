import { cleanup, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Rec } from '../../base/api/types'
import { fakeDrafts, reopen } from '../../testkit/drafts'
import { boat, nodeState } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { RequestPage } from './RequestPage'
import type { ReportPage } from './calls'
import type { FakeApi } from '../../testkit/calls'

const days = { from: '2026-11-01', to: '2026-11-30' }
const page = {
  blocks: [],
  computable: true,
  report: { title: 'Báo cáo', disaster: false, ...days },
  tying: {
    lines: [{ tie: { line: 'column:C4' }, axis: 'column', name: 'Số lượt', types: ['text'] }],
    figures: [],
    registers: [],
    ...days,
  },
} as unknown as ReportPage

it('continues a request when the same workbook is chosen again, and not with another', async () => {
  const { kept, calls } = fakeDrafts()
  const requestReport = vi.fn<FakeApi['requestReport']>(() => Promise.resolve({ ...page.report, id: 'r1' }))
  const api = fakeApi({
    ...calls,
    node: () => Promise.resolve({ ...nodeState, role: 'province' }),
    previewReport: () => Promise.resolve(page),
    requestReport,
  })
  const open = async (contents = 'this workbook') => {
    const { container } = await draw(<RequestPage />, { api })
    await userEvent.upload(container.querySelector('input[type=file]') as HTMLElement, new File([contents], 'mẫu.xlsx'))
    return screen.findByLabelText<HTMLInputElement>('Tên báo cáo')
  }
  await userEvent.type(await open(), ' tháng 11')
  await userEvent.type(screen.getByLabelText('Hạn gửi'), '05/12/2026')
  cleanup()
  const other = await open('that workbook')
  await userEvent.tab()
  expect(other.value).toBe('Báo cáo')

  await reopen(kept, open)
  expect(kept[0]?.title).toContain('mẫu.xlsx')
  await userEvent.click(screen.getByRole('button', { name: 'Giao cho các xã' }))
  await userEvent.selectOptions(screen.getByRole('combobox', { name: 'Số lượt' }), 'Cộng')
  expect(requestReport).not.toHaveBeenCalled()
  await userEvent.click(screen.getByRole('button', { name: 'Xác nhận và giao' }))
  await waitFor(() => expect(kept).toEqual([]))
  expect(requestReport.mock.calls[0]?.[0]).toMatchObject({
    title: 'Báo cáo tháng 11',
    ties: [{ line: 'column:C4', type: 'amount' }],
    ...days,
  })
})

it('makes an office’s own form of an attachment, and asks no commune', async () => {
  history.replaceState(null, '', '/reports/new?from=documents/d1/h1')
  const addOwnForm = vi.fn<FakeApi['addOwnForm']>(() => Promise.resolve({ id: 'own-1' }))
  const file = { hash: 'h1', name: 'biểu.xlsx', size: 4, here: true, at_province: false, picture: false }
  const api = fakeApi({
    ...fakeDrafts().calls,
    record: () => Promise.resolve({ ...boat(), files: [file] } as Rec),
    fileContent: () => Promise.resolve(new Blob(['book'])),
    previewReport: () => Promise.resolve(page),
    addOwnForm,
  })
  await draw(<RequestPage />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'Bắt đầu điền' }))
  await waitFor(() => expect(location.pathname).toBe('/reports/own-1'))
  const source = { collection: 'documents', record: 'd1', file: 'h1' }
  expect(addOwnForm).toHaveBeenCalledWith({ workbook: btoa('book'), ties: [], title: 'Báo cáo', ...days, source })
  expect(screen.queryByLabelText('Hạn gửi')).toBeNull()
})

it('has the sender of a disaster’s form confirm which cells count as casualties', async () => {
  const casualties = [{ vi: 'Số người mất tích: không có ô nào', en: 'The missing: no cell' }]
  const storm = { ...page, report: { ...page.report, disaster: true }, tying: { ...page.tying, casualties } }
  const api = fakeApi({
    ...fakeDrafts().calls,
    node: () => Promise.resolve({ ...nodeState, role: 'province' }),
    previewReport: () => Promise.resolve(storm as ReportPage),
  })
  const { container } = await draw(<RequestPage />, { api })
  await userEvent.upload(container.querySelector('input[type=file]') as HTMLElement, new File(['x'], 'bão.xlsx'))
  await userEvent.click(await screen.findByRole('button', { name: 'Giao cho các xã' }))
  expect((await screen.findByRole('dialog')).textContent).toContain('Số người mất tích: không có ô nào')
})
