import { fireEvent, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { SendButton, Warnings } from './SendButton'
import type { ReportPage } from './calls'

it('names the report, and says which number cells hold words, since no sum includes them', async () => {
  const cells = [
    { name: 'Số tiền', kind: 'number', origin: 'typed', value: '1200,5' },
    { name: 'Ghi chú', kind: 'text', origin: 'typed', value: 'đang chờ' },
    { name: 'Chỉ tiêu', kind: 'number', origin: 'empty', value: '85% trở lên' },
    { name: 'Đã xử lý', kind: 'number', origin: 'typed', value: 'ba' },
  ].map((input) => ({ input }))
  const report = { title: 'Giảm nghèo, tháng 12', to: '2026-12-14' }
  const page = { report, blocks: [{ rows: [{ cells }] }], computable: true }
  await draw(<SendButton id="r" page={page as unknown as ReportPage} saving={false} />, { api: fakeApi() })
  fireEvent.click(screen.getByRole('button', { name: 'Gửi tỉnh' }))
  expect(await screen.findByText(/^1 ô số đang ghi bằng chữ, như ô “Đã xử lý”/)).toBeDefined()
  expect(screen.getByRole('dialog').textContent).toContain(report.title)
})

it.each([
  ['ending', /Hộ tịch lệch 1.*Có 1 việc chưa rõ ngày kết thúc/],
  ['channel', /Hộ tịch lệch 1$/],
])('says whether an unknown %s can be why a row doesn’t add up', async (fact, said) => {
  const page = { computable: true, doubts: ['Hộ tịch lệch 1'], unknown: [{ fact, count: 1, says: { vi: '', en: '' } }] }
  await draw(<Warnings page={page as unknown as ReportPage} />)
  expect(screen.getByText(/^Chưa khớp/).closest('[data-tone]')?.textContent).toMatch(said)
})

it('says how many cells wait for hamlets, and asks for no 0 in an unused row', async () => {
  const row = (...values: string[]) => ({
    cells: values.map((value, i) => ({
      input: { name: 'Ô', kind: i === 0 ? 'text' : 'number', origin: value ? 'typed' : 'empty', value },
    })),
  })
  const rows = [row('Hạ', '1', ''), row('Trung', 'Đang thống kê', 'Đang thống kê'), row('', '', '')]
  const page = { report: { title: 'Rét' }, blocks: [{ rows, next_row: 'B5+1' }], hamlets: { cells: [] } }
  await draw(<SendButton id="r" page={page as unknown as ReportPage} saving={false} />, { api: fakeApi() })
  fireEvent.click(screen.getByRole('button', { name: 'Gửi tỉnh' }))
  const said = (await screen.findByRole('dialog')).textContent
  expect(said).toMatch(/2 ô còn chờ số của các thôn.*1 ô số còn trống/)
  expect(said).not.toContain('bằng chữ')
})
