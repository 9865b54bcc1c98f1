import { fireEvent, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Comparison, ListLine } from '../../base/api/types'
import { boats, field, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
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
}

const procedures = vi.fn().mockResolvedValue([{ code: '1.000002', name: 'Đóng thuyền mới' }])

async function drop(answer: (request: ListRequest) => PortalImport | Promise<PortalImport>) {
  const importPortalList = vi.fn((request: ListRequest) => Promise.resolve(answer(request)))
  const collections = [{ ...boats, fields: [...boats.fields, field('MaTrenCong', 'text')] }]
  await draw(<OfficialListPage schema={{ ...schema, collections }} />, {
    api: fakeApi({ importPortalList, procedures }),
  })
  fireEvent.drop(screen.getByRole('heading', { level: 1 }), { dataTransfer: { files: [new File(['x'], 'ds.csv')] } })
  await screen.findByText(/dòng đã khớp/)
  const saves = () => importPortalList.mock.calls.map(([request]) => request).filter(({ apply }) => apply)
  return { user: userEvent.setup(), importPortalList, saves }
}

it('takes over what is proposed and what is ticked, and one dossier alone for a row', async () => {
  const stopped = { vi: 'Ổ đĩa đầy.', en: 'The disk is full.' }
  const { user, importPortalList, saves } = await drop(({ apply }) => (apply ? { ...plan, updated: 1, stopped } : plan))
  screen.getByRole('checkbox', { name: 'TinhTrang (vi): Đã đến → Đã rời', checked: true })
  screen.getByRole('checkbox', { name: 'Ten (vi): Sao Mai → Sao Hôm', checked: false })
  screen.getByText(/^1 dòng có thể trùng/)
  for (const same of screen.getAllByLabelText(/^Đúng là hồ sơ này/)) await user.click(same)
  expect(screen.queryByText(/dòng có thể trùng/)).toBeNull()
  await user.click(screen.getByRole('button', { name: 'Cập nhật 2 hồ sơ' }))
  await waitFor(() => expect(importPortalList).toHaveBeenCalledTimes(3))
  expect(saves()[0]?.choices).toEqual([
    { row: 1, id: 'a', version: 'v1', fields: ['TinhTrang'] },
    { row: 2, id: 'b', version: 'v1', fields: [] },
    { row: 2, id: 'c', version: 'v1', fields: ['MaTrenCong', 'TinhTrang'] },
  ])
  expect((await screen.findByRole('alert')).textContent).toMatch(/cập nhật 1 hồ sơ.*Ổ đĩa đầy/)
})

it('keeps her answers when she names her commune, and saves once for a double click', async () => {
  const { user, saves } = await drop(({ apply, sources }) => {
    if (apply) return new Promise(() => {})
    const ours = sources['H01.23'] === true
    return {
      ...plan,
      list: { ...told, total: 1, lines: [line(2, 'b', {})], absent: ours ? 4 : 0 },
      sources: [{ name: 'H01.23', rows: 4, ours }],
      doubtful: [{ row: 9, code: 'H01.23-261223-0009', who: 'Sao Kim', about: '' }],
    }
  })
  await user.click(screen.getByLabelText(/^Đúng là hồ sơ này/))
  await user.click(screen.getByLabelText('Là hồ sơ khác, thêm mới'))
  await user.click(screen.getByLabelText(/Sao Kim/))
  await user.click(screen.getByLabelText('H01.23: 4 hồ sơ'))
  await user.dblClick(await screen.findByRole('button', { name: 'Thêm 6 hồ sơ' }))
  expect(saves()).toMatchObject([{ sources: { 'H01.23': true }, separate: [2, 9], choices: [{ fields: [] }] }])
})

it('sends only the meanings that she has chosen, from the proposals or by searching', async () => {
  const proposals = [{ code: '1.000001', name: 'Đăng ký thuyền' }]
  const { user, saves } = await drop(() => ({
    ...plan,
    list: { ...told, total: 0, lines: [] },
    names: ['ĐK thuyền', 'Đóng mới', 'Việc khác'].map((text) => ({ text, new: 0, stored: 2, proposals })),
  }))
  screen.getByText('Tên thủ tục máy chưa hiểu: 3')
  await user.selectOptions(screen.getByLabelText('“ĐK thuyền” nghĩa là'), '1.000001 · Đăng ký thuyền')
  await user.selectOptions(screen.getByLabelText('“Đóng mới” nghĩa là'), 'Tìm thủ tục khác…')
  await user.type(screen.getByRole('textbox', { name: 'Thủ tục trong danh mục' }), 'đóng{Enter}')
  await user.click(await screen.findByRole('button', { name: 'Cập nhật 4 hồ sơ' }))
  expect(saves().map((request) => request.procedures)).toEqual([{ 'ĐK thuyền': '1.000001', 'Đóng mới': '1.000002' }])
})
