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
