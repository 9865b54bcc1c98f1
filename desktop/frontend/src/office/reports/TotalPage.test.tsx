import { screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { FakeApi } from '../../testkit/calls'
import { nodeState } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { OneReport } from './OneReport'
import css from './reports.module.css'
import type { ReportPage } from './calls'
import { reportsTexts } from './texts'

const report = { id: 'r', title: 'Bến đò', asked_ms: 1, due_ms: 0, missing: 0, answered: 1, communes: 1 }
const pageWith = (more: object) => ({ report, blocks: [], computable: true, ...more }) as unknown as ReportPage
const block = (boxed: boolean, ...cells: object[]) => ({
  boxed,
  rows: cells.map((cell, i) => ({ cells: [{ ref: `${boxed ? 'C' : 'A'}${i + 1}`, rows: 1, cols: 1, ...cell }] })),
})
const commune = (name: string, more: object = {}) => ({
  code: name,
  name: `Xã ${name}`,
  sent_ms: 0,
  reminded_ms: 0,
  arrived: true,
  missing: false,
  ...more,
})

async function show(page: ReportPage, calls: Partial<FakeApi> = {}) {
  const node = () => Promise.resolve({ ...nodeState, role: 'province' as const })
  await draw(<OneReport id="r" />, { api: fakeApi({ node, report: () => Promise.resolve(page), ...calls }) })
  await screen.findByRole('heading', { name: 'Toàn tỉnh' })
}

const textsOf = (selector: string) => [...document.querySelectorAll(selector)].map(({ textContent }) => textContent)

it('separates the thousands of all amounts and sums, and leaves years and codes as they are', async () => {
  const amounts = ['5867', '33.922', '≥ 1250,5', '-12000', '1400 (chưa đủ)', '0,12345'].map((text) => ({
    text,
    amount: true,
  }))
  await show(pageWith({ blocks: [block(true, ...amounts, { text: '60000', sum: true }, { text: '2026' })] }))
  expect(textsOf('td')).toEqual([
    '5.867',
    '33.922',
    '≥ 1.250,5',
    '-12.000',
    '1.400 (chưa đủ)',
    '0,12345',
    '60.000',
    '2026',
  ])
})

it('aligns a crossed-out cell with the amounts of its column', async () => {
  await show(pageWith({ blocks: [block(true, { text: 'x', words: true }, { text: '5', amount: true })] }))
  expect(textsOf('td[data-amount]')).toEqual(['x', '5'])
})

it('leaves the form’s letterhead to paper, but not its unit or a table’s caption', async () => {
  const repeated = ['TOÀN TỈNH (1/1 XÃ, PHƯỜNG)', 'Từ ngày 15/11/2026 đến ngày 14/12/2026']
  const lines = [...repeated, 'ĐVT: HA', 'I. VỤ ĐÔNG', '2027'].map((text) => ({ text }))
  await show(pageWith({ blocks: [block(false, ...lines)] }))
  expect(textsOf(`.${css.onPaper}`)).toEqual(repeated)
})

it('leaves the labels of the form’s last blanks to paper, but not one that heads a text', async () => {
  const lines = ['Ghi chú:', 'Tính cả hồ sơ kỳ trước', 'Tỷ lệ (%):', 'Khó khăn, đề nghị:']
  await show(pageWith({ blocks: [block(true, { text: '5' }), block(false, ...lines.map((text) => ({ text })))] }))
  expect(textsOf(`.${css.onPaper}`)).toEqual(lines.slice(2))
})

it('lists who needs attention beside the total, the gravest first, and opens an answer by its address', async () => {
  const communes = [
    commune('An', { sent_ms: 1 }),
    commune('Ba', { sent_ms: 1 }),
    commune('Cao', { missing: true }),
    commune('Dao', { missing: true, arrived: false }),
    commune('Em', { sent_ms: 1, outdated: true }),
  ]
  const total = pageWith({
    communes,
    short_by_commune: {
      Ba: [{ name: 'Cổng', until: '2026-12-11', says: { vi: 'Danh sách từ Cổng mới có đến 11/12/2026', en: '' } }],
    },
  })
  const read = vi.fn<FakeApi['report']>((_, which) => Promise.resolve(which.commune ? pageWith({}) : total))
  await show(total, { report: read })
  expect(textsOf('[data-senders] tbody th')).toEqual(['Dao', 'Cao', 'Ba', 'Em'])
  expect(textsOf(`.${css.trouble}`)).toEqual([
    'Yêu cầu chưa tới xã',
    'Chưa gửi',
    'Danh sách từ Cổng mới có đến 11/12/2026',
    'Số đã cũ, chờ duyệt lại',
  ])
  await userEvent.click(screen.getByRole('button', { name: 'Đã gửi 3' }))
  await userEvent.click(screen.getByRole('link', { name: 'An' }))
  await userEvent.click(await screen.findByRole('button', { name: 'Về bảng tổng hợp' }))
  await screen.findByRole('heading', { name: 'Toàn tỉnh' })
  expect(read).toHaveBeenCalledWith('r', { commune: 'An' })
})

it('names beside the total, and on paper, the communes whose answers were combined', async () => {
  await show(pageWith({ communes: [commune('Một', { sent_ms: 1, merged: true }), commune('Hai', { sent_ms: 1 })] }))
  const [onScreen] = screen.getAllByText(/^Số liệu của Xã Một được gộp.*tính trùng/)
  expect(onScreen?.closest(`.${css.onScreen}`)).not.toBeNull()
  expect(document.querySelector('[data-sheets]')?.textContent).toBe(onScreen?.textContent)
})

it('says what a total lacks, and switches a sum off', async () => {
  const page = pageWith({
    blocks: [block(true, { text: '140 (chưa đủ)' })],
    sums: [{ line: 'column:C2', axis: 'column', name: 'Ngày', off: false }],
    without_total: [{ why: { vi: 'Không cộng được', en: 'No sum' }, names: ['Xếp loại'], refs: ['E2'] }],
  })
  const switchReportSum = vi.fn<FakeApi['switchReportSum']>().mockResolvedValue(page)
  await show(page, { switchReportSum })
  screen.getByText(reportsTexts.vi.totals.incomplete)
  await userEvent.click(screen.getByRole('button', { name: 'Cách cộng' }))
  const dialog = await screen.findByRole('dialog')
  expect(dialog.textContent).toContain('Không cộng được: Xếp loại')
  await userEvent.click(within(dialog).getByRole('checkbox', { name: /Ngày/ }))
  expect(switchReportSum.mock.calls).toEqual([['r', 'column:C2', true]])
})
