import { fireEvent, screen, waitFor } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import type { privacyCalls } from '../../../privacy/calls'
import { draw, fakeApi } from '../../../testkit/render'
import type { Handout, handoutsCalls, Row } from './calls'
import { OneHandout } from './OneHandout'
import { RowDialog } from './RowDialog'
import { Sheets, toTable } from './Sheets'

const times = (n: number) => ({ money: n * 600_000, goods: n * 22.5 })
const base = { version: 1, members: 1, status: 'present', due: times(1), low: times(0), high: times(0) } as const
const tick = (officer: string) =>
  ({ id: officer, kind: 'paid', officer, day: '2027-01-20', amount: times(1), tick: 'open' }) as const
const rows: Row[] = [
  { ...base, id: 'a', name: 'Lý A Chứ', born: '1988' },
  {
    ...base,
    id: 'b',
    version: 3,
    name: 'Hờ A Dơ',
    born: '1979',
    low: times(1),
    high: times(2),
    warnings: ['ticked_twice'],
    history: [tick('Hoa'), tick('Đức')],
  },
  { ...base, id: 'c', name: 'Lý Văn Rạng', born: '1938', status: 'died', warnings: ['died'] },
  { ...base, id: 'd', name: 'Vi Văn Bỏ', born: '1950', removed: true },
]
const counts = { rows: 3, paid: 1, unpaid: 2, review: 2, members: 3 }
const totals = { ...counts, planned: times(3), left: times(2), low: times(1), high: times(2) }
const hamlets = [{ code: 'ha', name: 'Hạ', rows, totals }]
const facts = { id: 'h', version: 6, title: 'Quà Tết', day: '2027-01-10', goods: 'Gạo', unit: 'kg' }
const handout: Handout = { ...facts, people: false, begun: true, closed: false, totals, hamlets }

it('prints the total in words and an unsettled range, and has no dead man sign', async () => {
  await draw(<Sheets handout={handout} hamlets={hamlets} />)
  const paper = document.body.textContent
  expect(paper).toMatch(/Lý Văn Rạng \(đã mất\)1938.*Người nhận: …/)
  expect(paper).toMatch(/Cộng: 3 hộ1\.800\.00067,5.*Một triệu tám trăm nghìn đồng.*600\.000 – 1\.200\.000 đ.*chưa chốt/)
  expect(paper).not.toContain('Vi Văn Bỏ')
})

it('exports columns that add up to their totals', () => {
  const lines = toTable({ handout, hamlets }).rows.map((cells) => cells.slice(4, 10).map(Number))
  const last = lines.pop()
  expect(last).toEqual([1_800_000, 67.5, 600_000, 22.5, 1_200_000, 45])
  expect(last?.map((_, i) => lines.reduce((sum, line) => sum + (line[i] ?? 0), 0))).toEqual(last)
})

it('offers a request about personal data for somebody who was only typed in', async () => {
  const personHoldings = vi.fn(() => Promise.resolve({ records: [], unsearched: [] }))
  const row: Row = { ...base, id: 'e', name: 'Lò Thị Mẫu', born: '', typed: [{ name: 'Lò Thị Mẫu', entry: 'e1' }] }
  await draw(<RowDialog handout={handout} row={row} writes close={() => {}} />, {
    api: fakeApi<typeof privacyCalls>({ personHoldings }),
  })
  fireEvent.click(await screen.findByRole('button', { name: /Yêu cầu về dữ liệu cá nhân/ }))
  await waitFor(() => expect(personHoldings).toHaveBeenCalledWith('handout_entries', 'e1'))
})

it('marks a row that was paid twice in Excel and on paper', async () => {
  const history = ['Hoa', 'Đức'].map((officer) => ({ ...tick(officer), tick: 'counts' as const }))
  const twice = [{ code: 'ha', name: 'Hạ', totals, rows: [{ ...base, id: 'b', name: 'Hờ A Dơ', born: '', history }] }]
  expect(toTable({ handout, hamlets: twice }).rows[0]?.at(-1)).toBe('phát 2 lần')
  expect(toTable({ handout, hamlets }).rows[1]?.at(-1)).toBe('chưa chốt')
  await draw(<Sheets handout={handout} hamlets={twice} />)
  expect(document.body.textContent).toContain('phát 2 lần')
})

it('says on the screen, on paper and in Excel whom its list may have lacked', async () => {
  const short = { ...handout, gaps: { unlisted: 1, unplaced: 2, unknown: 0 } }
  const said = /có thể còn thiếu người.*1 thôn.*2 dòng hộ nghèo/
  expect(toTable({ handout: short, hamlets }).rows.at(-1)?.at(-1)).toMatch(said)
  await draw(
    <>
      <OneHandout handout={short} />
      <Sheets handout={short} hamlets={hamlets} />
    </>,
  )
  expect(await screen.findAllByText(said)).toHaveLength(2)
})

it('settles a row, and ticks only those selected rows that are unpaid and have someone to sign', async () => {
  const changeHandout = vi.fn(() => Promise.resolve({ id: 'h' }))
  await draw(<OneHandout handout={handout} />, { api: fakeApi<typeof handoutsCalls>({ changeHandout }) })
  fireEvent.click(await screen.findByRole('button', { name: 'So sánh' }))
  fireEvent.click(await screen.findByRole('button', { name: 'Chỉ phát một lần' }))
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(changeHandout).toHaveBeenCalledWith('h', expect.objectContaining({ action: 'one', rows: { b: 3 } }))
  fireEvent.click(screen.getByRole('button', { name: /^Cả đợt/ }))
  fireEvent.click(screen.getByRole('checkbox', { name: /mọi dòng/ }))
  fireEvent.click(screen.getByRole('button', { name: 'Đã phát: 1 dòng' }))
  await waitFor(() => expect(changeHandout).toHaveBeenCalledWith('h', { action: 'pay', rows: { a: 1 } }))
})
