import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Rec, Sibling } from '../../base/api/types'
import { boat, boats, field, nodeState, schema, taskWith } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { RecordView } from './RecordView'

const view = (record: Rec, readOnly = false) => (
  <RecordView schema={schema} collection={boats} record={record} readOnly={readOnly} />
)

const sibling = (value: Sibling['value'], shown: boolean, more: Partial<Sibling> = {}): Sibling => ({
  value,
  shown,
  officer: shown ? 'Lò Thị Hòa' : 'Vàng A Páo',
  device: 'd',
  device_name: shown ? 'Máy xách tay' : 'Hộp xã',
  at_ms: Date.UTC(2026, 10, 23, 9, 30),
  tick: 'here',
  ...more,
})

const conflicted = boat(
  { BenDau: '01' },
  {
    version: 'v5',
    conflicts: ['BenDau'],
    cells: { BenDau: { conflict: true, siblings: [sibling('01', true), sibling(null, false)] } },
  },
)

it('asks nobody to settle what the field’s rule has chosen, and keeps the other value at hand', async () => {
  await draw(view({ ...conflicted, conflicts: [] }))
  expect(await screen.findByText('Hai nơi đã ghi khác nhau')).toBeDefined()
  expect(screen.queryByText('Hai máy ghi khác nhau, cần chọn một')).toBeNull()
  expect(screen.getAllByRole('button', { name: /^Chọn .* cho / }).length).toBeGreaterThan(0)
})

it('shows both sides of a conflict with who, where and when, and settles by a choice', async () => {
  const change = vi.fn(() => Promise.resolve(boat()))
  await draw(view(conflicted), { api: fakeApi({ change }) })
  const table = screen.getByRole('table', { name: 'BenDau (vi)' })
  expect(within(table).getByText('Bến Thượng')).toBeDefined()
  expect(within(table).getByText('(để trống)')).toBeDefined()
  expect(within(table).getByText('Vàng A Páo')).toBeDefined()
  expect(within(table).getAllByText('23/11/2026 16:30').length).toBe(2)
  expect(within(table).getByText('đang hiển thị')).toBeDefined()
  await userEvent.click(within(table).getByRole('button', { name: /\(để trống\)/ }))
  await waitFor(() => expect(change).toHaveBeenCalledWith('boats', 'b1', { version: 'v5', values: { BenDau: null } }))
})

it('offers no change on a page that is for viewing', async () => {
  await draw(view(conflicted, true))
  expect(screen.queryAllByRole('button').map((button) => button.textContent)).toEqual([
    'Xuất Word',
    expect.stringContaining('ô còn trống'),
    expect.stringContaining('Lịch sử'),
  ])
  expect(screen.getByText('Bến Thượng', { selector: 'dd span' })).toBeDefined()
})

it('offers the next statuses of the pack and sends the version that was seen', async () => {
  const change = vi.fn(() => Promise.resolve(boat()))
  await draw(view(boat()), { api: fakeApi({ change }) })
  expect(screen.getByRole('button', { name: 'Chuyển sang “Đang đỗ”' })).toBeDefined()
  await userEvent.click(screen.getByRole('button', { name: 'Việc khác' }))
  await userEvent.click(await screen.findByRole('menuitem', { name: 'Chuyển sang “Đã rời”' }))
  await waitFor(() =>
    expect(change).toHaveBeenCalledWith('boats', 'b1', { version: 'v1', values: { TinhTrang: 'roi' } }),
  )
})

it('asks for the status where the pack names no order', async () => {
  const change = vi.fn(() => Promise.resolve(boat()))
  const unordered = (
    <RecordView schema={schema} collection={{ ...boats, statuses: null }} record={boat()} readOnly={false} />
  )
  await draw(unordered, { api: fakeApi({ change }) })
  await userEvent.click(screen.getByRole('button', { name: 'Chuyển trạng thái' }))
  await userEvent.click(await within(screen.getByRole('dialog')).findByRole('combobox'))
  await userEvent.click(await screen.findByRole('option', { name: 'Đã rời' }))
  await userEvent.click(within(screen.getByRole('dialog')).getByRole('button', { name: 'Chuyển trạng thái' }))
  await waitFor(() =>
    expect(change).toHaveBeenCalledWith('boats', 'b1', { version: 'v1', values: { TinhTrang: 'roi' } }),
  )
})

it('marks a temporary code, says what is missing, and puts flags beside their fields', async () => {
  const flags = [{ check: 'c', message: { vi: 'Đến sau khi rời', en: 'Came after it left' }, fields: ['NgayDen'] }]
  const { container } = await draw(view(boat({}, { flags })))
  expect(screen.getByText('mã tạm')).toBeDefined()
  expect(container.querySelector('[data-field="NgayDen"]')?.textContent).toContain('Đến sau khi rời')
  expect(container.querySelector('[data-field="SoNguoi"]')).toBeNull()
  await userEvent.click(screen.getByRole('button', { name: /^Hiện .* ô còn trống$/ }))
  expect(container.querySelector('[data-field="SoNguoi"]')?.textContent).toContain('chưa có')
})

it.each([
  ['here', 'Chưa máy nào khác xác nhận đã nhận'],
  ['office', 'Tỉnh chưa xác nhận'],
  ['province', 'Tỉnh đã nhận và lưu'],
] as const)('tells in words where a record at "%s" has got to', async (tick, sentence) => {
  await draw(view(boat({}, { tick })))
  expect(screen.getByText(sentence, { exact: false }).tagName).toBe('SMALL')
})

it('shows a warning once, and leaves the title to the heading', async () => {
  const flags = [
    { check: 'c', message: { vi: 'Đến sau khi rời', en: 'Came after it left' }, fields: ['NgayDen', 'GioRoi'] },
    { check: 'd', message: { vi: 'Cần xem lại', en: 'Look again' }, fields: [] },
  ]
  await draw(view(boat({}, { flags, title: 'Sao Mai' })))
  expect(screen.getAllByText('Đến sau khi rời').length).toBe(1)
  expect(screen.getAllByText('Cần xem lại').length).toBe(1)
  expect(screen.getByText('Sao Mai').tagName).toBe('H1')
})

it('awaits no province in an office that has joined none', async () => {
  const node = () => Promise.resolve({ ...nodeState, province: '' })
  await draw(view(boat({}, { tick: 'office' })), { api: fakeApi({ node }) })
  await screen.findByText(/chưa tham gia tỉnh/)
  expect(screen.queryByText('Tỉnh đã nhận')).toBeNull()
})

it('marks urgent work in red until it is done', async () => {
  const { rerender } = await draw(view(boat({}, { task: taskWith({ urgent: true }) })))
  expect(screen.getByText('Khẩn').dataset.tone).toBe('urgent')
  const due = { vi: 'Đã xong', en: 'Done', done: true, late: false, urgent: false }
  rerender(view(boat({}, { task: taskWith({ urgent: true, due }) })))
  expect(screen.queryByText('Khẩn')).toBeNull()
})

it('keeps a restricted record’s text out of its heading and the window’s title', async () => {
  await draw(view(boat({}, { title: 'Sao Mai', secret: true })))
  expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('Nội dung hạn chế người xem')
  expect(document.title).not.toContain('Sao Mai')
  expect(screen.getByText('Sao Mai').closest('dd')).not.toBeNull()
})

it.each([
  [202612, '12/2026', '/scores/2026-12/lan'],
  [202600, '2026', '/scores/2026/lan'],
])("shows a score's period %d as %s, and leads to its sheet in place of the packed points", async (Ky, shown, to) => {
  const fields = [field('Ky', 'integer'), field('CanBo', 'text'), field('NoiDung', 'list')]
  const collection = { ...boats, id: 'score_steps', kept_by: 'scores', fields, sections: [] }
  const record = boat({ Ky, CanBo: 'lan', NoiDung: ['rNY9+/cu'.repeat(20)] }, { collection: collection.id })
  await draw(<RecordView schema={{ ...schema, collections: [collection] }} {...{ collection, record }} readOnly />)
  expect(screen.getAllByRole('definition').map((dd) => dd.textContent)).toEqual([shown, 'lan'])
  expect(screen.getByRole('heading', { level: 1 }).textContent).toContain(`lan · ${shown}`)
  expect(screen.getByRole('link', { name: 'Mở phiếu chấm điểm' }).getAttribute('href')).toBe(to)
})

it("shows what a province's rule sets, and nothing that only the program reads", async () => {
  const terms = { ...boats, id: 'terms', fields: [{ ...field('GioXong', 'integer'), form: 'hours' as const }] }
  const fields = [field('NoiDung', 'multiline'), field('DaApDung', 'text')]
  const collection = { ...boats, id: 'province_rules', kept_by: 'rules', fields, sections: [] }
  const values = { Loai: 'terms', NoiDung: '{"GioXong":24}', DaApDung: 'myi6fu8f' }
  const record = boat(values, { collection: collection.id })
  const pack = { ...schema, collections: [collection, terms] }
  await draw(<RecordView schema={pack} {...{ collection, record }} readOnly />)
  expect(screen.getAllByRole('definition').map((dd) => dd.textContent)).toEqual(['24 giờ làm việc'])
})

it('shows a long word that somebody has typed', async () => {
  await draw(view(boat({ GhiChu: 'a'.repeat(100) })))
  expect(screen.getByText('a'.repeat(100))).toBeDefined()
})

it('names the record in the dialog of a step, which may cover the heading', async () => {
  const move = {
    id: 'back',
    label: { vi: 'Đã về', en: 'Back' },
    asks: ['GhiChu'],
    offers: [],
    values: {},
    slip: '',
    next: true,
  }
  await draw(view(boat({}, { title: 'Sao Mai', moves: [move] })))
  await userEvent.click(screen.getByRole('button', { name: 'Đã về' }))
  expect(within(await screen.findByRole('dialog')).getByText('Sao Mai')).toBeDefined()
})

it.each([
  ['{"a":1}', 'reports', undefined],
  [`petitions/${'e1c7'.repeat(8)}`, 'reports', undefined],
  ['D6=14;6|D13=37,6', 'reports', undefined],
  ['boats', 'reports', boats.label.vi],
  ['[Khẩn] Cầu treo', 'reports', '[Khẩn] Cầu treo'],
  ['{"a":1}', undefined, '{"a":1}'],
])('shows %s in a register kept by %s as %s', async (Ma, keeper, shown) => {
  const collection = { ...boats, ...(keeper && { kept_by: keeper }), fields: [field('Ma', 'text')], sections: [] }
  const record = boat({ Ma })
  await draw(<RecordView schema={{ ...schema, collections: [collection] }} {...{ collection, record }} readOnly />)
  expect(screen.queryByRole('definition')?.textContent).toBe(shown)
})

it('draws no stage between open and done where the register has none', async () => {
  const status = boats.fields.find(({ name }) => name === boats.status)
  const list = schema.code_lists[status?.list ?? '']
  const items = list?.items.slice(0, 2) ?? []
  const short = {
    ...schema,
    code_lists: { ...schema.code_lists, [status?.list ?? '']: { ...list, items } },
  } as typeof schema
  const record = boat({ [boats.status ?? '']: items[0]?.code ?? '' })
  await draw(<RecordView schema={short} collection={{ ...boats, due: 'GioRoi' }} record={record} readOnly />)
  expect(screen.getByText('Xử lý xong').closest('ol')?.children).toHaveLength(2)
})
