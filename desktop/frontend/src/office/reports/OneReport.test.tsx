import { act, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { navigate } from '../../base/ui/router'
import { nodeState } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { OneReport } from './OneReport'
import css from './reports.module.css'
import type { Delivery } from '../../server/centre/relay/calls'
import type { ReportCommune, ReportPage } from './calls'
import type { FakeApi } from '../../testkit/calls'
import { reportsTexts } from './texts'

async function showAtCentre(...communes: Partial<ReportCommune>[]) {
  const report = { id: 'r', title: 'Bến đò', asked_ms: 1, due_ms: 0, closed: false, answered: 1, communes: 1 }
  const blocks: ReportPage['blocks'] = []
  const page = { report, blocks, communes } as ReportPage
  const closeReport = vi.fn<FakeApi['closeReport']>().mockResolvedValue(page)
  const api = fakeApi({
    node: () => Promise.resolve({ ...nodeState, role: 'province', scope: 'n' }),
    report: () => Promise.resolve(page),
    centreDeliveries: () => Promise.resolve({ provinces: [{ code: '96', state: 'unable' } as Delivery] }),
    closeReport,
  })
  await draw(<OneReport id="r" />, { api })
  return closeReport
}

it('lets the centre close a report when no answer is due', async () => {
  const closeReport = await showAtCentre()
  await userEvent.click(await screen.findByRole('button', { name: reportsTexts.vi.reports.close }))
  expect(closeReport.mock.calls).toEqual([['r', true]])
})

it('says that a province on an earlier release cannot take the request', async () => {
  await showAtCentre({ code: '96', name: 'Tỉnh Cà Mau', missing: true, arrived: true, sent_ms: 0 })
  expect(await screen.findByText(/tỉnh cần cập nhật chương trình/)).toBeDefined()
})

it('leaves an empty cell of a merged report empty, and prints one line instead of the notices', async () => {
  const input = { name: 'Nhà hỏng', kind: 'number', origin: 'register', value: '' }
  const page = {
    report: { id: 'r', title: 'Lũ quét', asked_ms: 1, due_ms: 0 },
    blocks: [{ rows: [{ cells: [{ ref: 'D15', text: '', input }] }] }],
    merged: true,
    differences: [{ commune: '', ref: 'D9', name: 'Mất tích', shown: '2', values: [{ value: '1', by: 'Lan' }] }],
  } as ReportPage
  await draw(<OneReport id="r" />, { api: fakeApi({ report: () => Promise.resolve(page) }) })
  expect((await screen.findByLabelText(/^Nhà hỏng/)).textContent).toBe('')
  expect(screen.getByText(reportsTexts.vi.reports.merged).closest(`.${css.onScreen}`)?.textContent).toContain(
    'Tạm tính: 2',
  )
  expect(document.querySelector('[data-sheets]')?.textContent).toBe('Số liệu chưa thống nhất (1 ô)')
})

it('says that a sent number differs from the list, and credits it neither to the list nor to last time', async () => {
  const counts = { vi: 'Theo danh sách', en: 'From the list' }
  const input = { name: 'Mất tích', kind: 'number', origin: 'register', value: '2', last: '2', counted: '1', counts }
  const page = {
    report: { id: 'r', title: 'Lũ quét', asked_ms: 1, due_ms: 0, disaster: true, households: true },
    blocks: [{ rows: [{ cells: [{ ref: 'D9', text: '2', input }] }] }],
    sendings: [{ at_ms: 1, by: 'Lan', tick: 'here' }],
  } as ReportPage
  const reportRows = () => Promise.resolve({ rows: [], hidden: 0, left: 0, next: 0 })
  await draw(<OneReport id="r" />, { api: fakeApi({ report: () => Promise.resolve(page), reportRows }) })
  await screen.findByText('Dùng số của danh sách hộ: 1')
  await userEvent.click(screen.getByLabelText('Mất tích 2'))
  const lines = [...document.querySelectorAll('[data-card="cell"] li')].map((line) => line.textContent)
  expect(lines).toEqual(['Mất tích: 2', 'Sổ hiện ghi 1. Theo danh sách'])
  await userEvent.click(screen.getByText(/^Lần 1/))
  expect(screen.queryByText('Dùng số của danh sách hộ: 1')).toBeNull()
})

it('has the node’s footnotes on the sheet that is printed', async () => {
  const blocks: ReportPage['blocks'] = []
  const report = { id: 'r', title: 'Hồ sơ', asked_ms: 1, due_ms: 0 }
  const page = { report, blocks, footnotes: ['Sổ chưa có số liệu.'] } as ReportPage
  await draw(<OneReport id="r" />, { api: fakeApi({ report: () => Promise.resolve(page) }) })
  expect((await screen.findByText('Sổ chưa có số liệu.')).closest('[data-sheets]')).not.toBeNull()
})

async function showSent(since: Partial<ReportPage>) {
  const cells = [
    { ref: 'D6', text: '1.200' },
    { ref: 'E6', text: '3' },
  ]
  const report = { id: 'r', title: 'Hồ sơ', asked_ms: 1, due_ms: 0 }
  const page = { report, blocks: [{ boxed: true, rows: [{ cells }] }], ...since } as ReportPage
  await draw(<OneReport id="r" />, { api: fakeApi({ report: () => Promise.resolve(page) }) })
}

it('lists and marks the cells whose count has changed since the sending, but not on paper', async () => {
  await showSent({
    later: [
      { ref: 'D6', name: 'Phí', counted: '1200', now: '1234567,8912' },
      { ref: 'D7', name: 'Tỷ lệ', counted: '50', now: '' },
    ],
  })
  const list = await screen.findByRole('list', { name: 'Sổ đã thay đổi sau khi gửi báo cáo (2 ô)' })
  expect([...list.children].map((line) => line.textContent)).toEqual([
    'Phí: lúc gửi đếm được 1.200, nay là 1.234.567,8912',
    'Tỷ lệ: lúc gửi đếm được 50, nay không có số',
  ])
  expect(list.closest(`.${css.onScreen}`)).not.toBeNull()
  expect([...document.querySelectorAll('[data-marked]')].map((cell) => cell.textContent)).toEqual(['1.200'])
})

it('says that a sent report was counted in another way', async () => {
  await showSent({ counted_otherwise: true })
  expect(await screen.findByText(reportsTexts.vi.reports.later.otherwise)).toBeDefined()
})

async function showOctober(search: string) {
  const id = 'certification_2026-10-01_2026-10-31'
  const input = { name: 'Phí', kind: 'number', origin: 'typed', value: '488000' }
  const page = {
    report: { id, title: 'Chứng thực', from: '2026-10-01', to: '2026-10-31' },
    editing: true,
    records_begin: '2026-11-02',
    blocks: [
      { boxed: false, rows: [{ cells: [{ ref: 'A2', text: 'CHỨNG THỰC' }] }] },
      {
        boxed: true,
        rows: [
          {
            cells: [
              { ref: 'D5', text: 'chưa có số', sum: true },
              { ref: 'E5', text: '488.000', input },
            ],
          },
        ],
      },
    ],
  } as ReportPage
  navigate(`/reports/${id}${search}`)
  await draw(<OneReport id={id} />, { api: fakeApi({ report: () => Promise.resolve(page) }) })
}

it('opens on the first month that has records', async () => {
  await showOctober('?opening')
  await waitFor(() => expect(location.href).toMatch(/certification_2026-11-01_2026-11-30$/))
})

it('shows an earlier month that is chosen, with one title and a mark for an unknown total', async () => {
  await showOctober('')
  const cell = await screen.findByTitle('chưa có số')
  expect(cell.querySelector('[class*=onScreen]')?.textContent).toBe('…')
  expect(cell.querySelector('[class*=onPaper]')?.textContent).toBe('chưa có số')
  expect(screen.getByText('CHỨNG THỰC').closest(`.${css.onPaper}`)).not.toBeNull()
})

it('separates the thousands of an amount until it is edited', async () => {
  await showOctober('')
  const amount = await screen.findByDisplayValue<HTMLInputElement>('488.000')
  act(() => amount.focus())
  expect([amount.value, amount.selectionStart, amount.selectionEnd]).toEqual(['488000', 0, 6])
  act(() => amount.blur())
  expect(amount.value).toBe('488.000')
})

it('offers the import while a source ends before the period does, and still lets her send', async () => {
  const page = {
    report: { id: 'r', title: 'Tháng 3', asked_ms: 1, due_ms: 0 },
    blocks: [] as ReportPage['blocks'],
    editing: true,
    short_sources: [{ name: 'Nội vụ', until: '2027-03-26', says: { vi: 'Nội vụ mới có đến 26/03/2027.', en: '' } }],
  } as ReportPage
  await draw(<OneReport id="r" />, { api: fakeApi({ report: () => Promise.resolve(page) }) })
  await screen.findByRole('button', { name: 'Mới có số liệu đến 26/03/2027' })
  await userEvent.click(screen.getByRole('button', { name: reportsTexts.vi.reports.send }))
  expect((await screen.findByRole('dialog')).textContent).toContain('Nội vụ mới có đến 26/03/2027')
  expect((await screen.findByRole('link', { name: 'Nhập danh sách' })).getAttribute('href')).toBe('/portal/list')
  expect(screen.getByRole('button', { name: reportsTexts.vi.reports.sendNow }).hasAttribute('disabled')).toBe(false)
})

it('leaves the unanswered rows of a sent disaster report to the paper', async () => {
  const rows = [
    ['1', 'Nhà sập', 'cái', '2', 'x'],
    ['2', 'Nhà ngập', 'cái', '', 'x'],
  ].map((texts, row) => ({ cells: texts.map((text, i) => ({ ref: `${'ABCDE'[i]}${row + 1}`, text })) }))
  const report = { id: 'r', title: 'Lũ quét', asked_ms: 1, due_ms: 0, disaster: true, households: true }
  const page = {
    report,
    blocks: [{ boxed: true, rows }],
    sendings: [{ at_ms: 1, by: 'Lan', tick: 'here' }],
  } as ReportPage
  await draw(<OneReport id="r" />, { api: fakeApi({ report: () => Promise.resolve(page) }) })
  await userEvent.click(await screen.findByText(/^Lần 1/))
  expect((await screen.findByText('Nhà ngập')).closest(`.${css.onPaper}`)).not.toBeNull()
  expect(screen.getByText('Nhà sập').closest(`.${css.onPaper}`)).toBeNull()
})
