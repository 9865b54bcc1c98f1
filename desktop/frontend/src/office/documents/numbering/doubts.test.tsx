import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Collection, Rec, Values } from '../../../base/api/types'
import { RecordForm } from '../../../feature/record/RecordForm'
import { boat, boats, field, schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { incoming, isSameDocument } from './doubts'
import { NumberNote } from './Notes'
import type { FakeApi } from '../../../testkit/calls'

const documents: Collection = {
  ...boats,
  id: incoming,
  fields: [
    field('SoVanBan', 'text'),
    field('CoQuan', 'text'),
    field('NgayVanBan', 'date'),
    field('NgayDen', 'datetime'),
  ],
  sections: [],
}
const paper = { SoVanBan: '05/QĐ-UBND', NgayVanBan: '2020-03-02', CoQuan: 'UBND tỉnh' }
const entry = (values: Values): Rec => ({ ...boat(), collection: incoming, title: 'Rà soát cầu treo', values })
const earlier = entry({ ...paper, SoDen: '17', NgayDen: '2020-03-04T01:00:00Z' })

async function form(initial: Values, record: Rec | null = null, answers: Partial<FakeApi> = {}) {
  const save = vi.fn(() => Promise.resolve(boat()))
  const search = () => Promise.resolve({ items: [earlier], total: 1, next: null, as_of_ms: 0 })
  const api = fakeApi({ create: save, change: save, search, ...answers })
  const props = { schema, collection: documents, record, initial, onSaved: vi.fn(), onCancel: vi.fn() }
  await draw(<RecordForm {...props} />, { api })
  await waitFor(() => expect(api.node).toHaveResolved())
  return { save, press: () => userEvent.click(screen.getByRole('button', { name: 'Lưu' })) }
}

it.each<[Values, boolean]>([
  [{ SoVanBan: 'Số 5/qd – ubnd', CoQuan: 'Ủy ban nhân dân tỉnh Cao Bằng' }, true],
  [{ NgayVanBan: null, CoQuan: null }, true],
  [{ SoVanBan: '50/QĐ-UBND' }, false],
  [{ NgayVanBan: '2021-03-02' }, false],
  [{ CoQuan: 'UBND xã' }, false],
])('takes a document with %j for the same one: %s', (other, same) => {
  expect([isSameDocument(paper, { ...paper, ...other }), isSameDocument({ ...paper, ...other }, paper)]).toEqual([
    same,
    same,
  ])
})

it.each<[string, Values, Rec | null, RegExp]>([
  ['a repeated document', paper, null, /đã vào sổ với số đến 17/],
  ['an arrival in the future', { NgayDen: '2090-01-05T01:00:00Z' }, null, /Ngày đến 05\/01\/2090 chưa tới/],
  ['a date in the future', { NgayVanBan: '2090-01-05' }, null, /Ngày văn bản 05\/01\/2090 chưa tới/],
  ['an arrival in an earlier year', { NgayDen: '2020-12-31T18:00:00Z' }, null, /sổ năm 2021/],
])('points out %s, and saves it at the second try', async (_, typed, record, says) => {
  const { save, press } = await form(typed, record)
  await press()
  await screen.findByText(says)
  expect(save).not.toHaveBeenCalled()
  await press()
  await waitFor(() => expect(save).toHaveBeenCalledOnce())
})

it.each<[string, Values, Rec | null]>([
  ['another document', { ...paper, SoVanBan: '06/QĐ-UBND' }, null],
  ['an edit of the entry itself', { CoQuan: 'UBND tỉnh Cao Bằng' }, earlier],
])('saves %s at once', async (_, typed, record) => {
  const { save, press } = await form(typed, record)
  await press()
  await waitFor(() => expect(save).toHaveBeenCalledOnce())
})

it('says so if it could not look for an earlier entry', async () => {
  const { save, press } = await form(paper, null, { search: () => Promise.reject(new Error('no index yet')) })
  await press()
  await screen.findByText(/chưa kiểm tra được/)
  expect(save).not.toHaveBeenCalled()
})

it.each([
  ['2027-01-05T01:00:00Z', /sang năm 2027 mới được cấp số/],
  ['2025-06-05T01:00:00Z', /sổ giấy năm 2025/],
])('says why a document that arrived at %s waits for its number', async (NgayDen, says) => {
  const record = entry({ NgayDen })
  const series = { id: incoming, register: incoming, kinds: [], state: 'ready', waiting: [record.id] }
  const status = { today: '2026-11-23', series: [series], duplicates: [], machines: [] }
  const api = fakeApi({ numbering: vi.fn().mockResolvedValue(status) })
  await draw(<NumberNote collection={documents} record={record} readOnly={false} />, { api })
  expect(await screen.findByText(says)).toBeDefined()
})

it.each([
  [{ state: 'ready', doubted: true }, /chờ đến khi có người xác nhận ngày giờ/],
  [{ state: 'elsewhere', holder_name: 'Máy chính' }, /mở trang của Máy chính/],
])('leads to the clock’s question while a document waits in the series %j', async (how, says) => {
  const record = entry({})
  const series = { id: incoming, register: incoming, kinds: [], waiting: [record.id], ...how }
  const status = { today: '2026-11-23', series: [series], duplicates: [], machines: [] }
  const api = fakeApi({ numbering: vi.fn().mockResolvedValue(status) })
  await draw(<NumberNote collection={documents} record={record} readOnly={false} />, { api })
  expect(await screen.findByText(says)).toBeDefined()
})
