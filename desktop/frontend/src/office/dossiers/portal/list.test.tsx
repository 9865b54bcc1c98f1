import { fireEvent, screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Comparison, ListLine } from '../../../base/api/types'
import { boats, field, schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import type { ListRequest, PortalImport } from './calls'
import { OfficialListPage } from './OfficialListPage'

const code = (theirs: string, take: boolean) => ({ field: 'MaTrenCong', ours: null, theirs, take })

const line = (row: number, id: string, more: Partial<ListLine>): ListLine => ({
  row,
  code: `H01.23-261223-000${row}`,
  by: 'name',
  doubt: 'several',
  collection: 'boats',
  id,
  version: 'v1',
  who: `Thuyền ${id}`,
  about: '',
  number: id,
  changes: [code(`H01.23-261223-000${row}`, false), { field: 'TinhTrang', ours: null, theirs: 'den', take: false }],
  safe: ['MaTrenCong', 'TinhTrang'],
  ...more,
})

const told: Comparison = {
  rows: 3,
  same: 0,
  total: 3,
  absent: 0,
  missing: [],
  words: [],
  faults: [],
  lines: [
    line(1, 'a', {
      by: 'code',
      doubt: '',
      changes: [
        { field: 'TinhTrang', ours: 'den', theirs: 'roi', take: true },
        { field: 'Ten', ours: 'Sao Mai', theirs: 'Sao Hôm', take: false },
      ],
    }),
    line(2, 'b', {}),
    line(2, 'c', {}),
  ],
}

const plan: PortalImport = {
  list: told,
  preview: { encoding: '', sheets: [], sheet: '', header: 1, columns: [], lacking: [], notes: [] },
  fields: [],
  names: [],
  further: 0,
  sources: [],
  doubtful: [],
  deleted: 0,
  repeated: 0,
  rejected: 0,
  remarks: [],
  notes: [],
  older: false,
  added: 0,
  updated: 0,
  memory: {
    familiar: true,
    dates: '',
    guessed: [],
    agreeing: [],
    kept: [],
    skipped: [],
    officer_column: '',
    officers: [],
    credited: [],
    credited_rows: 0,
  },
  reach: {
    system: { id: 'a', name: 'Cổng', until: '', ended: false },
    exported: '2026-12-23',
    further_system: false,
    several_systems: false,
    new_from: '',
    new_until: '',
    lacking: [],
    lacks: 0,
    from: '',
    gone: [],
  },
}

const procedures = vi.fn().mockResolvedValue([{ code: '1.000002', name: 'Đóng thuyền mới' }])

async function drop(answer: (request: ListRequest) => PortalImport | Promise<PortalImport>) {
  const importPortalList = vi.fn((request: ListRequest) => Promise.resolve(answer(request)))
  const collections = [{ ...boats, fields: [...boats.fields, field('MaTrenCong', 'text')] }]
  await draw(<OfficialListPage schema={{ ...schema, collections }} />, {
    api: fakeApi({ importPortalList, procedures, portalSystems: () => Promise.resolve({ systems: [] }) }),
  })
  fireEvent.drop(screen.getByRole('heading', { level: 1 }), { dataTransfer: { files: [new File(['x'], 'ds.csv')] } })
  await screen.findByRole('group', { name: 'Các dòng của tệp' })
  const saves = () => importPortalList.mock.calls.map(([request]) => request).filter(({ apply }) => apply)
  return { user: userEvent.setup(), importPortalList, saves }
}

const button = (name: string | RegExp) => screen.findByRole('button', { name })

it('holds back only the row that an open question doubts', async () => {
  const stopped = { vi: 'Ổ đĩa đầy.', en: 'The disk is full.' }
  const { user, saves } = await drop(({ apply }) => (apply ? { ...plan, updated: 1, stopped } : plan))
  await button(/^Cần bạn trả lời 1 1 dòng/)
  await user.click(await button('Cập nhật 1 hồ sơ'))
  expect((await screen.findByRole('alert')).textContent).toMatch(/cập nhật 1 hồ sơ.*Ổ đĩa đầy/)
  expect(saves()[0]?.choices).toEqual([{ row: 1, id: 'a', version: 'v1', fields: ['TinhTrang'], same: false }])
})

it('takes what is ticked, and one dossier alone for a row', async () => {
  const { user, saves } = await drop(() => plan)
  await user.click(await button('So sánh'))
  await user.click(within(screen.getByRole('region', { name: 'c' })).getByText('Đúng là hồ sơ này'))
  await button(/^Cần bạn trả lời 0/)
  await user.click(await button(/^Có thay đổi 2/))
  await user.click(within(screen.getByRole('row', { name: /Thuyền a/ })).getByText('So sánh'))
  await user.click(screen.getByRole('checkbox', { name: 'Sao Hôm', checked: false }))
  await user.click(await button('Xong'))
  await user.click(await button('Cập nhật 2 hồ sơ'))
  await button('Xem hồ sơ')
  expect(saves()[0]?.choices).toEqual([
    { row: 1, id: 'a', version: 'v1', fields: ['TinhTrang', 'Ten'], same: false },
    { row: 2, id: 'c', version: 'v1', fields: ['MaTrenCong', 'TinhTrang'], same: true },
  ])
})

it('keeps her answers when she names her commune, and saves once for a double click', async () => {
  const { user, saves } = await drop(({ apply, sources }) => {
    if (apply) return new Promise(() => {})
    const ours = sources?.['H01.23'] === true
    return {
      ...plan,
      list: { ...told, total: 1, lines: [line(2, 'b', {})], absent: ours ? 4 : 0 },
      sources: [{ name: 'H01.23', rows: 4, ours }],
      doubtful: [{ row: 9, code: 'H01.23-261223-0009', who: 'Sao Kim', about: '' }],
    }
  })
  await user.click(await button('So sánh'))
  await user.click(await button('Là hồ sơ khác, thêm mới'))
  await user.click(await button('Là hồ sơ khác'))
  await user.click(await button('Đúng'))
  await user.dblClick(await button('Thêm 6 hồ sơ'))
  expect(saves()).toMatchObject([{ sources: { 'H01.23': true }, separate: [2, 9], choices: [] }])
})

it('sends only the meanings that she has chosen, from the proposals or by searching', async () => {
  const proposals = [{ code: '1.000001', name: 'Đăng ký thuyền' }]
  const { user, saves } = await drop(() => ({
    ...plan,
    list: { ...told, total: 0, lines: [] },
    names: ['ĐK thuyền', 'Đóng mới', 'Việc khác'].map((text) => ({ text, new: 1, stored: 2, closed: 7, proposals })),
  }))
  expect(screen.getByRole('row', { name: /^ĐK thuyền/ }).textContent).toMatch(/3 hồ sơ.*7 hồ sơ thuộc năm đã khóa sổ/)
  for (const [name, answer] of [
    [/^ĐK thuyền/, '1.000001 · Đăng ký thuyền'],
    [/^Đóng mới/, 'Tìm thủ tục khác…'],
  ] as const) {
    await user.click(within(screen.getByRole('row', { name })).getByText('Chọn…'))
    await user.click(await screen.findByText(answer))
  }
  await user.type(screen.getByRole('textbox', { name: 'Thủ tục trong danh mục' }), 'đóng{Enter}')
  await user.click(await button('Ghi nhận đã đối chiếu'))
  await button('Xem hồ sơ')
  expect(saves().map((request) => request.procedures)).toEqual([{ 'ĐK thuyền': '1.000001', 'Đóng mới': '1.000002' }])
})

it('takes an answer back, and waits for a guessed column', async () => {
  const skipped = [{ row: 7, code: 'H01.23-261223-0007', who: 'Sao Kim', key: 'H01.23-261223-0007' }]
  const column = { letter: 'C', heading: 'Gọi là', field: 'Ten', by: 'content' as const, samples: [], unknown: [] }
  const { user, importPortalList, saves } = await drop(({ reading }) => ({
    ...plan,
    preview: { ...plan.preview, columns: [column] },
    memory: { ...plan.memory, skipped, guessed: reading.columns ? [] : ['C'] },
  }))
  await user.click(await button('Cập nhật 1 hồ sơ'))
  expect(saves()).toEqual([])
  await user.click(await button('Đúng'))
  await user.click(await button('Xem cách đọc và các câu đã trả lời'))
  await user.click(await button('Hỏi lại'))
  await waitFor(() => expect(importPortalList).toHaveBeenCalledTimes(3))
  await user.click(await button('Cập nhật 1 hồ sơ'))
  await button('Xem hồ sơ')
  expect(saves()).toMatchObject([{ forget: ['H01.23-261223-0007'], reading: { columns: { C: 'Ten' } } }])
})

it('names the days that a list skips, and takes her word that they had no receipts', async () => {
  const gap = { from: '2026-12-18', gap_from: '2026-12-18', gap_until: '2026-12-21' }
  const { user, saves } = await drop((request) =>
    request.no_receipts ? plan : { ...plan, reach: { ...plan.reach, ...gap } },
  )
  await screen.findByText(/Danh sách bỏ trống từ 18\/12 đến 21\/12/)
  await user.click(await button('Những ngày đó không nhận hồ sơ'))
  await waitFor(() => expect(screen.queryByText(/Danh sách bỏ trống/)).toBeNull())
  await user.click(await button('Cập nhật 1 hồ sơ'))
  expect(saves()).toMatchObject([{ no_receipts: true }])
})

it('applies no answer about a row to the row with its number in another sheet', async () => {
  const doubtful = [8, 9].map((row) => ({ row, code: `H01.23-261223-000${row}`, who: `Sao ${row}`, about: '' }))
  const sheets = [
    { name: 'Một', header: 1, rows: [] },
    { name: 'Hai', header: 1, rows: [], left_out: { vi: 'không chọn', en: '' } },
  ]
  const preview = { ...plan.preview, layout: { sheets, questions: [] } }
  const { user, saves } = await drop(() => ({ ...plan, doubtful, preview }))
  await user.click(within(screen.getByRole('row', { name: /Sao 8/ })).getByText('Bỏ qua dòng này'))
  await user.click(within(screen.getByRole('row', { name: /Sao 9/ })).getByText('Là hồ sơ khác'))
  await user.click(await button('Xem cách đọc và các câu đã trả lời'))
  await user.click(screen.getByRole('radio', { name: /Hai/ }))
  await user.click(await button(/cập nhật 1/i))
  expect(saves()).toMatchObject([{ skip: [], separate: [] }])
})

it('gives one count of changes, and names the dossiers that only follow an answer apart', async () => {
  const kept = line(4, 'd', { by: 'code', doubt: '', changes: [{ field: 'Ten', ours: 'A', theirs: 'B', take: false }] })
  const names = [{ text: 'ĐK thuyền', new: 1, stored: 5, proposals: [] }]
  const list = { ...told, total: 4, lines: [...told.lines, kept] }
  const { user } = await drop(({ apply }) => ({ ...plan, list, names, ...(apply && { updated: 6, followed: 5 }) }))
  await user.click(within(screen.getByRole('row', { name: /^ĐK thuyền/ })).getByText('Chọn…'))
  await user.click(await screen.findByText('Không có trong danh mục, giữ nguyên tên'))
  await button(/^Có thay đổi 1 /)
  await user.click(await button('Cập nhật 1 hồ sơ'))
  expect((await screen.findByRole('alert')).textContent).toMatch(/cập nhật 1 hồ sơ\.Ngoài ra.* 5 hồ sơ khác/)
})

it('says why a row under another name may be a dossier without a code', async () => {
  const lines = [line(2, 'b', { by: 'minute', doubt: 'person' })]
  const { user } = await drop(() => ({ ...plan, list: { ...told, total: 1, lines } }))
  await screen.findByText('Khác tên, nhưng cùng thủ tục và phút tiếp nhận')
  await user.click(await button('So sánh'))
  await screen.findByText(/có thể người nhà nộp thay/)
})

it('asks about the order of day and month, and sends no remembered order as her choice', async () => {
  const { user, importPortalList } = await drop(({ reading }) => ({
    ...plan,
    memory: { ...plan.memory, familiar: false, dates: 'mdy', asks_dates: reading.dates === undefined },
  }))
  expect(screen.getByLabelText<HTMLSelectElement>('05/11/2026 là').value).toBe('')
  await user.click(await button(/Ngày 5 tháng 11/))
  await waitFor(() => expect(screen.queryByText('Trong tệp này, 05/11/2026 là ngày nào?')).toBeNull())
  expect(importPortalList.mock.lastCall?.[0].reading.dates).toBe('dmy')
})

it('names no other person when only the number or the procedure differs', async () => {
  await drop(() => ({ ...plan, list: { ...told, lines: [line(1, 'a', { by: 'code', doubt: 'person' })] } }))
  await screen.findByText('Danh sách ghi số định danh hoặc thủ tục khác')
})
