import { act, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { afterEach, expect, it, vi } from 'vitest'
import type { Collection, Rec } from '../../base/api/types'
import { navigate, paths } from '../../base/ui/router'
import type { FakeApi } from '../../testkit/calls'
import { fakeDrafts } from '../../testkit/drafts'
import { boat, boats, field, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { RecordView } from './RecordView'

const words = (text: string) => ({ vi: text, en: text })
const crew = ['ThuyenTruong', 'MayTruong', 'DauBep', 'HoaTieu']
const ships: Collection = {
  ...boats,
  status: null,
  asks: ['Ten'],
  fields: [...boats.fields.filter(({ name }) => name === 'Ten'), ...crew.map((name) => field(name, 'text'))],
  sections: [
    { label: words('Tàu'), fields: ['Ten'] },
    { label: words('Thuyền viên'), fields: crew },
  ],
}
const ship = boat({ Ten: 'Sao Mai', ThuyenTruong: 'Páo', MayTruong: 'Sùng' })
const here = paths.record(ships.id, ship.id)

afterEach(() => history.replaceState(null, '', '/'))

async function open(address = here, { calls = {}, collection = ships, record = ship, readOnly = false } = {}) {
  history.replaceState(null, '', address)
  const change = vi.fn<FakeApi['change']>(() => Promise.resolve(record))
  const view = (shown: Rec) => <RecordView schema={schema} collection={collection} record={shown} readOnly={readOnly} />
  const page = await draw(view(record), { api: fakeApi({ ...calls, change }) })
  const saved = async () => {
    await userEvent.keyboard('{Control>}{Enter}{/Control}')
    await waitFor(() => expect(inputs()).toEqual([]))
    return change.mock.lastCall?.[2]
  }
  return { saved, unmount: page.unmount, arrives: (shown: Rec) => page.rerender(view(shown)) }
}

const input = (name: string) => screen.getByLabelText(`${name} (vi)`, { selector: 'input' })
const inputs = () => screen.queryAllByRole('textbox').map((box) => box.getAttribute('name'))
const link = (section: string) => screen.getByRole('button', { name: `Sửa: ${section}` })

it('turns one section into inputs, and returns to its link after the save', async () => {
  const { saved } = await open()
  await userEvent.click(link('Thuyền viên'))
  expect(inputs()).toEqual(['ThuyenTruong', 'MayTruong'])
  expect(screen.getByText('Sao Mai', { selector: 'dd *' })).toBeDefined()
  await userEvent.keyboard('Mỷ')
  expect(await saved()).toEqual({ version: 'v1', values: { ThuyenTruong: 'Mỷ' } })
  expect(location.pathname + location.search).toBe(here)
  await waitFor(() => expect(document.activeElement).toBe(link('Thuyền viên')))
})

it('undoes nothing that a colleague saves meanwhile, in this section or another', async () => {
  const { saved, arrives } = await open()
  await userEvent.click(link('Thuyền viên'))
  await userEvent.keyboard('Mỷ')
  arrives(boat({ ...ship.values, Ten: 'Sao Hôm', MayTruong: 'Lử' }, { version: 'v2' }))
  expect(screen.getByText('Sao Hôm', { selector: 'dd *' })).toBeDefined()
  expect(await saved()).toEqual({ version: 'v1', values: { ThuyenTruong: 'Mỷ' } })
})

it('keeps rare empty fields behind one link, and a field that she empties in sight', async () => {
  const { saved } = await open()
  await userEvent.click(link('Thuyền viên'))
  expect(screen.queryByRole('button', { name: /ô còn trống/ })).toBeNull()
  await userEvent.clear(input('MayTruong'))
  await userEvent.click(screen.getByRole('button', { name: 'Thêm 2 ô khác' }))
  expect(inputs()).toEqual(crew)
  await userEvent.keyboard('Dua')
  expect((await saved())?.values).toEqual({ MayTruong: null, DauBep: 'Dua' })
})

it('reaches a section that is all empty', async () => {
  await open(here, { record: boat({ Ten: 'Sao Mai' }) })
  await userEvent.click(screen.getByRole('button', { name: 'Hiện 4 ô còn trống' }))
  await userEvent.click(link('Thuyền viên'))
  expect(inputs()).toEqual(crew)
})

it('closes an unchanged section for the next one, and keeps a changed one open', async () => {
  const { saved } = await open()
  await userEvent.click(link('Tàu'))
  await userEvent.click(link('Thuyền viên'))
  expect(inputs()).toEqual(['ThuyenTruong', 'MayTruong'])
  await userEvent.keyboard('Mỷ')
  await userEvent.click(link('Tàu'))
  await userEvent.keyboard('Sao Hôm')
  expect((await saved())?.values).toEqual({ Ten: 'Sao Hôm', ThuyenTruong: 'Mỷ' })
})

it.each([
  ['no field', undefined, ['Ten', 'ThuyenTruong', 'MayTruong'], 'Ten'],
  ['an unknown field', 'KhongCo', ['Ten', 'ThuyenTruong', 'MayTruong'], 'Ten'],
  ['a rare field', 'HoaTieu', ['ThuyenTruong', 'MayTruong', 'HoaTieu'], 'HoaTieu'],
])('opens at the address of an edit that names %s', async (_, at, shown, focused) => {
  await open(paths.edit(ships.id, ship.id, at))
  expect(inputs()).toEqual(shown)
  expect(document.activeElement).toBe(input(focused))
})

it('opens all sections by "e", and closes them by Escape without leaving the record', async () => {
  await open()
  await userEvent.keyboard('e')
  expect(inputs()).toEqual(['Ten', 'ThuyenTruong', 'MayTruong'])
  act(() => screen.getByRole('button', { name: 'Lưu' }).focus())
  await userEvent.keyboard('{Escape}')
  expect(inputs()).toEqual([])
  expect(location.pathname).toBe(here)
})

it('shows all changes of a draft that 1.2.0 kept, whichever section she opens', async () => {
  const { calls } = fakeDrafts()
  const form = { edits: { Ten: 'Sao Hôm', HoaTieu: 'Dế' }, version: 'v0', key: 'k' }
  const address = paths.edit(ships.id, ship.id)
  await calls.keepForm({ key: 'record.boats.b1~old', revision: 1, title: 'Tàu', address, parked: false, form })
  const { saved } = await open(here, { calls })
  await userEvent.click(link('Tàu'))
  await screen.findByDisplayValue('Dế')
  expect(inputs()).toEqual(['Ten', 'HoaTieu'])
  expect(await saved()).toEqual({ version: 'v0', values: form.edits })
})

it('leaves a draft whose address opens the section again', async () => {
  const { calls, kept } = fakeDrafts()
  const before = await open(here, { calls })
  await userEvent.click(link('Thuyền viên'))
  await userEvent.keyboard('Mỷ')
  before.unmount()
  navigate('/')
  await open(kept[0]?.address, { calls })
  await screen.findByDisplayValue('Mỷ')
  expect(inputs()).toEqual(['ThuyenTruong', 'MayTruong'])
})

it('offers only what can still be changed in a frozen record', async () => {
  const collection = { ...ships, status: 'Ten', frozen: { statuses: ['Sao Mai'], except: ['MayTruong'] } }
  await open(paths.edit(ships.id, ship.id), { collection })
  expect(inputs()).toEqual(['MayTruong'])
  expect(screen.queryByRole('button', { name: /^Sửa/ })).toBeNull()
})

it('only shows the record to somebody who may not change it', async () => {
  await open(paths.edit(ships.id, ship.id), { readOnly: true })
  expect(inputs()).toEqual([])
  expect(screen.queryByRole('button', { name: /^Sửa/ })).toBeNull()
})

it('offers no next step while a section is open', async () => {
  await open(here, { collection: boats, record: boat() })
  const step = () => screen.queryByRole('button', { name: 'Chuyển sang “Đang đỗ”' })
  expect(step()).not.toBeNull()
  await userEvent.click(link('Con thuyền'))
  expect(step()).toBeNull()
})
