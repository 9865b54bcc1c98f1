import { cleanup, fireEvent, screen, waitFor } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import type { Schemas } from '../../../base/api/calls'
import { Problem } from '../../../base/api/problem'
import type { Sibling, Values } from '../../../base/api/types'
import { chooseDraft } from '../../../base/drafts/choice'
import { useSelection, type Selection } from '../../../feature/list/useSelection'
import { fakeDrafts } from '../../../testkit/drafts'
import { boat, boats, field, schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { DamageDialog } from './DamageDialog'
import { ReliefPage } from './ReliefPage'
import { maxBatch } from '../../registers/batch/calls'
import type { AffectedHousehold } from '../calls'

const day = '2026-07-20'
const label = { vi: 'Gạo', en: 'Rice' }
const fields = [
  field('ChuHo', 'text'),
  field('Ho', 'text'),
  field('Thon', 'text'),
  field('GhiChu', 'text'),
  ...['NamSinh', 'SoKhau', 'Chet', 'MatTich'].map((name) => field(name, 'integer')),
  field('GiaSuc', 'integer'),
  field('Gao', 'integer', { label }),
]
const sections = [
  ['ChuHo', 'Thon'],
  ['Chet', 'MatTich', 'GiaSuc', 'Gao'],
].map((names) => ({ label: boats.label, fields: names }))
const pack = { schema, collection: { ...boats, id: 'damages', fields, sections } }
const entry = (id: string, values: Values) => ({ id, version: 'opened', by: 'Lan', values })
const home = (id: string) => ({ id, hamlet: 'Nà Pò', values: { ChuHo: id }, entries: [entry(id, { ChuHo: id })] })
const save = () => fireEvent.click(screen.getByRole('button', { name: 'Lưu' }))

/** Types an amount of rice. Saving fails for the household of Chu, which a colleague has deleted. */
async function giveRice(homes: AffectedHousehold[]) {
  const change = vi.fn((_: string, id: string) =>
    id === 'Chu' ? Promise.reject(new Problem('not_found', 404, '')) : Promise.resolve(boat({}, { version: 'saved' })),
  )
  const dialog = <DamageDialog pack={pack} day={day} homes={homes} listed={homes} onSaved={vi.fn()} close={vi.fn()} />
  await draw(dialog, { api: fakeApi({ change }) })
  fireEvent.change(await screen.findByLabelText(/^Gạo/), { target: { value: '15' } })
  return change
}

it.each([
  { confirmed: false, values: { Gao: 15 } },
  { confirmed: true, values: { Gao: 15, GiaSuc: 5, Ho: '1' } },
])('settles and links entries only if they are confirmed: $confirmed', async ({ confirmed, values }) => {
  const picked = entry('picked', { Ho: '1', GiaSuc: 5 })
  const entries = [picked, entry('typed', { GiaSuc: 1 })]
  const change = await giveRice([{ ...home('Hòa'), values: picked.values, differing: ['GiaSuc'], entries }])
  if (confirmed) fireEvent.click(screen.getByLabelText(/Đúng là một hộ/))
  save()
  await waitFor(() => expect(change).toHaveBeenCalledWith('damages', 'typed', { version: 'opened', values }))
})

it('shows both grades that two machines have given to one entry', async () => {
  const house = field('Nha', 'text', { label: { vi: 'Nhà ở', en: 'House' } })
  const siblings = [
    { value: 'Tốc mái', officer: 'Lan' },
    { value: 'Sập', officer: 'Hoa' },
  ] as Sibling[]
  const record = () => Promise.resolve(boat({}, { conflicts: ['Nha'], cells: { Nha: { conflict: true, siblings } } }))
  const homes = [{ ...home('Hòa'), differing: ['Nha'] }]
  const graded = { schema, collection: { ...pack.collection, fields: [...fields, house] } }
  const dialog = <DamageDialog pack={graded} day={day} homes={homes} listed={homes} onSaved={vi.fn()} close={vi.fn()} />
  await draw(dialog, { api: fakeApi({ record }) })
  expect(await screen.findByText('Nhà ở được ghi khác nhau: Tốc mái (Lan); Sập (Hoa)')).toBeDefined()
})

it('goes on after a household that fails, names it, and retries from the saved versions', async () => {
  const change = await giveRice(['Hòa', 'Chu', 'Mai'].map(home))
  save()
  await screen.findByText('Đã lưu cho 2 hộ. Chưa lưu được: Chu · Nà Pò.')
  await waitFor(() => expect(screen.getAllByRole('alert')).toHaveLength(2))
  save()
  await waitFor(() => expect(change).toHaveBeenCalledWith('damages', 'Mai', { version: 'saved', values: { Gao: 15 } }))
})

const many = Array.from({ length: maxBatch + 1 }, (_, i) => ({ id: String(i), title: '' }))

function SelectAll(selection: Selection) {
  return useSelection(many, selection, Infinity).heading
}

it('selects more rows than fit in a batch', async () => {
  const select = vi.fn()
  await draw(<SelectAll selected={[]} select={select} />)
  fireEvent.click(screen.getByRole('checkbox'))
  expect(select).toHaveBeenCalledWith(many.map(({ id }) => id))
})

const dialogOf = (homes: AffectedHousehold[]) => (
  <DamageDialog pack={pack} day={day} homes={homes} listed={homes} onSaved={vi.fn()} close={vi.fn()} />
)

async function fill(values: Record<string, string>) {
  await screen.findByLabelText(/^Gạo/)
  for (const [name, value] of Object.entries(values))
    for (const input of document.getElementsByName(name)) fireEvent.change(input, { target: { value } })
}

it('offers the matching household, and questions more casualties than it has people', async () => {
  const create = vi.fn(() => Promise.resolve(boat()))
  const items = ['Lò Hòa', 'Lò Hòa An'].map((title) => boat({ Thon: 'na' }, { id: title, title }))
  const members = [{ name: 'Lò Hòa', relation: 'Chủ hộ', born: '1961', status: 'present' }]
  const view = { id: 'h', head: 'Lò Hòa', members, reviews: [{}] } as Schemas['HouseholdView']
  const search = () => Promise.resolve({ items, total: 2, next: null, as_of_ms: 0 })
  await draw(dialogOf([]), { api: fakeApi({ create, search, household: () => Promise.resolve(view) }) })
  await fill({ ChuHo: 'lo hoa', Thon: 'na', Chet: '1', MatTich: '1' })
  fireEvent.click(await screen.findByText('Lấy thông tin hộ này'))
  save()
  await screen.findByText(/Hộ có 1 khẩu nhưng ghi 2 người/)
  expect(create).not.toHaveBeenCalled()
  save()
  const values = { Ho: 'h', ChuHo: 'Lò Hòa', Thon: 'na', NamSinh: 1961, SoKhau: 1, Chet: 1, MatTich: 1 }
  await waitFor(() => expect(create).toHaveBeenCalledWith('damages', values, expect.anything()))
})

it.each([
  [[], 'Thiệt hại: Nhập tay một hộ'],
  [['Hòa', 'Mai'], 'Thiệt hại: Hòa +1'],
])('names the draft for %j, and opens it when it is chosen', async (heads, title) => {
  const { calls, kept } = fakeDrafts()
  const list = { day, strays: 0, households: ['Hòa', 'Chu', 'Mai'].map(home) }
  const api = fakeApi({ ...calls, reliefList: () => Promise.resolve(list) })
  await draw(dialogOf(heads.map(home)), { api })
  await fill({ Gao: '15' })
  cleanup()
  await waitFor(() => expect(kept[0]?.title).toBe(title))
  chooseDraft(kept[0]?.key ?? '')
  await draw(<ReliefPage schema={{ ...schema, collections: [pack.collection] }} id="r" />, { api })
  await screen.findByDisplayValue('15')
})

it('shows a differing zero and each note, and saves both notes when it settles', async () => {
  const entries = [entry('a', { MatTich: 1, GhiChu: 'Cần bạt' }), entry('b', { MatTich: 0, GhiChu: 'Đã tìm thấy' })]
  const both = { MatTich: 1, GhiChu: 'Cần bạt; Đã tìm thấy' }
  const change = await giveRice([{ ...home('Hòa'), values: both, differing: ['GhiChu', 'MatTich'], entries }])
  expect(document.body.textContent).toMatch(/: 1; [^:]+: Cần bạt.*: 0; [^:]+: Đã tìm thấy/)
  fireEvent.click(screen.getByLabelText(/Đúng là một hộ/))
  save()
  const values = { ...both, Gao: 15 }
  await waitFor(() => expect(change).toHaveBeenCalledWith('damages', 'b', { version: 'opened', values }))
})
