import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { Problem } from '../../base/api/problem'
import { fakeDrafts } from '../../testkit/drafts'
import { nodeState } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { OneReport } from './OneReport'
import { RequestPage } from './RequestPage'
import type { ReportPage } from './calls'
import type { FakeApi } from '../../testkit/calls'
import { reportsTexts } from './texts'

const days = { from: '2026-12-01', to: '2026-12-31' }
const report = { id: 'r', title: 'Bến đò', asked_ms: 1, due_ms: 0, ...days }
const pageWith = (more: object) => ({ report, blocks: [], computable: true, ...more }) as unknown as ReportPage
const table = (ref: string, text: string) => [{ boxed: true, rows: [{ cells: [{ ref, text, rows: 1, cols: 1 }] }] }]
const upload = () =>
  userEvent.upload(document.querySelector('input[type=file]') as HTMLElement, new File(['x'], 'mẫu.xlsx'))

it('shows the trial total again when a column is no longer added, and makes a cell fillable', async () => {
  const lines = [
    { tie: { line: 'column:C2', hand: true }, axis: 'column', name: 'Ngày', types: ['count'], waits: true },
  ]
  const previewReport = vi.fn<FakeApi['previewReport']>(({ ties }) => {
    const total = { blocks: table('C2', ties ? 'xem từng xã' : '30'), answers: { C2: ['10', '20'] } }
    const tying = { lines, figures: [], registers: [], total, ...days }
    return Promise.resolve(pageWith({ blocks: table('C4', ''), tying }))
  })
  const node = () => Promise.resolve({ ...nodeState, role: 'province' as const })
  await draw(<RequestPage />, { api: fakeApi({ ...fakeDrafts().calls, node, previewReport }) })
  await upload()
  const trial = within(await screen.findByRole('region', { name: reportsTexts.vi.totals.trial }))
  expect(trial.getByText('30').previousSibling?.textContent).toBe('10 và 20')
  await userEvent.selectOptions(screen.getByRole('combobox', { name: reportsTexts.vi.reports.tie.type }), 'rate')
  await trial.findByText('xem từng xã')
  await userEvent.click(screen.getByRole('button', { name: 'C4' }))
  await userEvent.click(screen.getByRole('button', { name: 'Cho điền ô C4' }))
  await waitFor(() =>
    expect(previewReport.mock.lastCall?.[0].ties).toEqual([
      { line: 'column:C2', type: 'rate' },
      { line: 'cell:C4', type: 'amount' },
    ]),
  )
})

it('takes a workbook for another period only after a question', async () => {
  const page = pageWith({ editing: true })
  const fillReport = vi.fn<FakeApi['fillReport']>().mockResolvedValue(page)
  fillReport.mockRejectedValueOnce(new Problem('conflict', 409, 'Tệp này ghi tháng 11.'))
  await draw(<OneReport id="r" />, { api: fakeApi({ report: () => Promise.resolve(page), fillReport }) })
  await screen.findByRole('button', { name: 'Nhập từ Excel' })
  await upload()
  expect((await screen.findByRole('dialog')).textContent).toContain('tháng 11')
  await userEvent.click(screen.getByRole('button', { name: reportsTexts.vi.totals.takeAnyway }))
  await waitFor(() => expect(fillReport.mock.calls.map(([, body]) => body.confirmed)).toEqual([false, true]))
})
