import { fireEvent, screen, waitFor, within } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { nodeState, schema as usualSchema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { AnswerDialog } from './AnswerDialog'
import { AskDialog } from './AskDialog'
import type { Answer, Grid, hamletQuestionsCalls, Row } from './calls'
import { GridPage } from './GridPage'

const at = Date.parse('2026-11-23T09:12:00+07:00')
const answer = (id: string, n: string, more?: Partial<Answer>) => ({ id, values: { 1: n }, received_ms: at, ...more })
const row = (name: string, more: Partial<Row> = {}): Row => ({
  ...{ hamlet: name, name, cells: [{}, {}], answers: [], replaced: [] },
  ...more,
})
const rows = [
  row('Khe', { telephone: '0000 771 527' }),
  row('Xa', { obstacle: 'not_sent' }),
  row('Suối', { opened_ms: at }),
  row('Hạ', { cells: [{ differs: true }, {}], answers: [answer('a', '1'), answer('b', '2', { officer: 'Hoa' })] }),
  row('Đoài', {
    cells: [{ value: '0', number: 0 }, {}],
    answers: [answer('d', '0', { late: true })],
    replaced: [answer('c', '4')],
  }),
]
const grid: Grid = {
  request: {
    ...{ id: 'q', title: 'Gia súc chết rét', text: 'Đếm từ 05/01.', asked_ms: at, due_ms: at, officer: 'Hoa' },
    ...{ closed: false, withdrawn: false, hamlets: rows.map(({ hamlet }) => hamlet) },
    questions: [
      { key: '1', label: 'Trâu chết', kind: 'number', unit: 'con' },
      { key: '2', label: 'Bò chết', kind: 'number' },
    ],
  },
  rows,
  answered: 2,
  totals: [
    { sum: 0, hamlets: 1, at_least: true },
    { sum: 0, hamlets: 0, at_least: true },
  ],
}

const saved = () => vi.fn(() => Promise.resolve({ id: 'q' }))
const items = [
  { code: 'Hạ', label: { vi: 'Hạ', en: 'Hạ' } },
  { code: 'Cũ', label: { vi: 'Cũ', en: 'Cũ' }, successor: 'Hạ' },
]
const newApi = () =>
  fakeApi<typeof hamletQuestionsCalls>({
    askHamlets: saved(),
    answerForHamlet: saved(),
    schema: () => Promise.resolve({ ...usualSchema, code_lists: { Thon: { items } } } as never),
    node: () => Promise.resolve({ ...nodeState, province: 'Cao Bằng', province_link: { state: 'down', since_ms: at } }),
  })
const type = (label: string | RegExp, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } })
const press = async (name: string) => fireEvent.click(await screen.findByRole('button', { name }))

it('never shows silence as 0, and says what a total and its news cover', async () => {
  await draw(<GridPage grid={grid} />, { api: newApi() })
  await screen.findByText(/Tin từ tỉnh tính tới 9:12/)
  const shown = screen.getAllByRole('row').slice(1)
  expect(shown.map((line) => [...line.children].slice(0, 4).map((cell) => cell.textContent.trim()))).toEqual([
    ['Khe', '–', '–', 'Chưa mở'],
    ['Xa', '–', '–', 'Chưa tới tỉnh'],
    ['Suối', '–', '–', expect.stringMatching(/^Đã mở lúc 9:12.*, chưa trả lời$/)],
    ['Hạ', 'Khác nhau', '–', 'Trả lời khác nhau'],
    ['Đoài', '0', '–', expect.stringMatching(/sửa từ 4; – · đến sau khi đóng$/)],
    ['2 trên 5 thôn', '≥ 0 (1 trên 5 thôn)', '–', expect.stringContaining('Tin từ tỉnh')],
  ])
  expect(screen.getByRole('link', { name: /0000 771 527/ }).getAttribute('href')).toBe('tel:0000771527')
  expect(screen.queryByRole('button', { name: '2 trên 5 thôn' })).toBeNull()
})

it('exports exact numbers as numbers and silence as nothing, under a title without her words', async () => {
  const api = newApi()
  await draw(<GridPage grid={grid} />, { api })
  await press('In, Excel')
  fireEvent.click(await screen.findByRole('menuitem', { name: /Excel/ }))
  await waitFor(() => expect(api.exportTable).toHaveBeenCalled())
  const [table] = vi.mocked(api.exportTable).mock.calls[0] ?? []
  expect(table?.title).toBe('Hỏi các thôn 23/11/2026')
  expect(table?.heading).toBe('Gia súc chết rét')
  expect(table?.columns[0]?.heading).toBe('Thôn')
  expect(table?.rows.map((cells) => cells[1])).toEqual([null, null, null, 'Khác nhau', 0, '≥ 0 (1 trên 5 thôn)'])
})

it('copies only the words of a request for Zalo', async () => {
  const copied: unknown[] = []
  const execCommand = () => copied.push(document.querySelector('textarea')?.value) > 0
  Object.defineProperty(document, 'execCommand', { value: execCommand, configurable: true })
  onTestFinished(() => void Reflect.deleteProperty(document, 'execCommand'))
  await draw(<GridPage grid={grid} />, { api: newApi() })
  await press('Chép cho Zalo')
  await screen.findByText(/Đã chép/)
  expect(copied).toEqual([
    `${nodeState.commune?.name}\nGia súc chết rét\nĐếm từ 05/01.\n1. Trâu chết (con)\n2. Bò chết\nHạn 23/11/2026 09:12`,
  ])
})

it('settles only the answers that she saw when she began, and refuses a number that it cannot read', async () => {
  const api = newApi()
  const { rerender } = await draw(<GridPage grid={grid} />, { api })
  await press('Chốt')
  await screen.findByRole('dialog')
  const later = rows.map((one) => ({ ...one, answers: [...one.answers, answer('later', '9')] }))
  rerender(<GridPage grid={{ ...grid, rows: later }} />)
  type('Trâu chết (con)', 'vài')
  await press('Lưu')
  await within(screen.getByRole('dialog')).findAllByText(/Hãy ghi một số/)
  type('Trâu chết (con)', '1,125 con')
  await within(screen.getByRole('dialog')).findAllByText(/1125 hay 1,1250/)
  type('Trâu chết (con)', '1,1250 con')
  await waitFor(async () => {
    await press('Lưu')
    expect(api.answerForHamlet).toHaveBeenCalled()
  })
  expect(api.answerForHamlet).toHaveBeenCalledWith('q', {
    hamlet: 'Hạ',
    values: { 1: '1.1250', 2: '' },
    seen: ['a', 'b'],
  })
})

it.each([
  ['ha', 1.125, '1.1250'],
  ['đồng', 500_000, '500000'],
  ['đồng', 2_500_000_000, '2500000000'],
])('saves again unchanged a number of %s that a phone has sent: %d', async (unit, number, value) => {
  const api = newApi()
  const request = { ...grid.request, questions: [{ key: '1', label: 'Thiệt hại', kind: 'number' as const, unit }] }
  const answered = row('Hạ', { cells: [{ value, number }], answers: [answer('a', value)] })
  await draw(<AnswerDialog grid={{ ...grid, request }} row={answered} close={() => {}} />, { api })
  await press('Lưu')
  await waitFor(() =>
    expect(api.answerForHamlet).toHaveBeenCalledWith('q', { hamlet: 'Hạ', values: { 1: value }, seen: ['a'] }),
  )
})

it('asks all hamlets that still exist, and needs a deadline only for questions', async () => {
  const api = newApi()
  await draw(<AskDialog close={() => {}} />, { api })
  await screen.findByLabelText('Tất cả 1 thôn')
  screen.getByText(/Đừng ghi tên/)
  screen.getByRole('button', { name: 'Gửi thông báo' })
  type(/Tiêu đề/, 'Rét')
  await press('Thêm câu hỏi')
  type('Câu hỏi 1', 'Trâu chết')
  await press('Gửi câu hỏi')
  await screen.findAllByText(/Hãy ghi ngày giờ/)
  type(/Hạn trả lời/, '24/11/2026 17:00')
  await waitFor(async () => {
    await press('Gửi câu hỏi')
    expect(api.askHamlets).toHaveBeenCalled()
  })
  const questions = [{ kind: 'number', label: 'Trâu chết', unit: '', place: '' }]
  expect(api.askHamlets).toHaveBeenCalledWith(
    { title: 'Rét', text: '', report: '', hamlets: ['Hạ'], questions, due_ms: Date.parse('2026-11-24T17:00+07:00') },
    expect.any(String),
  )
})

it('takes only whole numbers of what is counted', async () => {
  const api = newApi()
  const questions = [{ key: '1', label: 'Trâu chết', kind: 'number' as const, unit: 'con', whole: true }]
  const counted = { ...grid, request: { ...grid.request, questions } }
  await draw(<AnswerDialog grid={counted} row={row('Hạ')} close={() => {}} />, { api })
  type('Trâu chết (con)', '2,5')
  await press('Lưu')
  await screen.findAllByText(/Hãy ghi một số nguyên/)
  type('Trâu chết (con)', '1.125 con')
  await waitFor(async () => {
    await press('Lưu')
    expect(api.answerForHamlet).toHaveBeenCalledWith('q', { hamlet: 'Hạ', values: { 1: '1125' }, seen: [] })
  })
})

it.each([
  ['own-1', 'Theo biểu của sở, ngành'],
  ['1', 'Theo yêu cầu của tỉnh'],
])('says whose form the report %s is', async (report, name) => {
  await draw(<GridPage grid={{ ...grid, request: { ...grid.request, report } }} />, { api: newApi() })
  expect((await screen.findByRole('link', { name })).getAttribute('href')).toBe(`/reports/${report}`)
})

it('offers to call a hamlet that left a question out, and not one that has finished', async () => {
  const [cell, answers] = [{ value: '3', number: 3 }, [answer('a', '3')]]
  const both = [
    row('Hạ', { cells: [cell, {}], answers, telephone: '0000 771 527' }),
    row('Đoài', { cells: [cell, cell], answers, telephone: '0000 771 528' }),
  ]
  await draw(<GridPage grid={{ ...grid, rows: both }} />, { api: newApi() })
  await screen.findByText(/^Trả lời chưa đủ/)
  expect(screen.getAllByRole('link', { name: /0000/ }).map((a) => a.getAttribute('href'))).toEqual(['tel:0000771527'])
})

it('dates the news in an export while the province is connected', async () => {
  const api = newApi()
  api.node = () =>
    Promise.resolve({ ...nodeState, province: 'Cao Bằng', province_link: { state: 'connected', since_ms: at } })
  await draw(<GridPage grid={grid} />, { api })
  await screen.findByText('Đang nối với tỉnh')
  await press('In, Excel')
  fireEvent.click(await screen.findByRole('menuitem', { name: /Excel/ }))
  await waitFor(() => expect(api.exportTable).toHaveBeenCalled())
  const [table] = vi.mocked(api.exportTable).mock.calls[0] ?? []
  expect(table?.rows.at(-1)?.[3]).toMatch(/^Tin từ tỉnh tính tới \d\d\/\d\d\/\d{4} \d\d:\d\d$/)
})
