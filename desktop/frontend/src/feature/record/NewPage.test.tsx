import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Collection, Field } from '../../base/api/types'
import { boat, boats, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { NewPage } from '../../app/record/RecordPage'

/** A register with one field, which is like the first of that type in the test pack. */
function registerOf(id: string, name: string, type: Field['type']): Collection {
  const like = boats.fields.filter((field) => field.type === type && field.generated === '').slice(0, 1)
  return { ...boats, id, fields: like.map((field) => ({ ...field, name })), sections: [] }
}

async function openSetting(collection: Collection, whole: boolean, value: string | number) {
  const field = collection.fields[0]?.name ?? ''
  const values = [{ about: {}, field, value, by: 'province' as const, from: '', until: '', basis: '' }]
  const inForce = () => Promise.resolve({ settings: [{ register: collection.id, whole, values, coming: [] }] })
  const page = <NewPage schema={schema} collection={{ ...collection, place: 'settings' }} />
  await draw(page, {
    api: fakeApi({ inForce, search: () => Promise.resolve({ items: [], total: 0, next: null, as_of_ms: 0 }) }),
  })
}

it('begins new fees with those in force, and not with the built-in ones', async () => {
  await openSetting({ ...registerOf('copy_fees', 'TrangDau', 'text'), defaults: [{ TrangDau: '2000' }] }, true, '3000')
  expect(await screen.findByDisplayValue('3000')).toBeDefined()
})

it('does not begin with the built-in hours where others are in force', async () => {
  const hours = { ...registerOf('office_hours', 'SangTu', 'text'), defaults: [{ SangTu: '07:30' }] }
  await openSetting(hours, false, '8:00–11:00')
  expect(await screen.findByRole('textbox')).toHaveProperty('value', '')
})

it('proposes the office’s name as papers print it', async () => {
  await openSetting({ ...registerOf('office', 'TenCoQuan', 'text'), single: true }, false, 'ỦY BAN NHÂN DÂN XÃ BẢN PHỐ')
  expect(await screen.findByDisplayValue('ỦY BAN NHÂN DÂN XÃ BẢN PHỐ')).toBeDefined()
})

it('asks for the kind of a day, and starts from a day off', async () => {
  await draw(<NewPage schema={schema} collection={registerOf('office_days', 'LamViec', 'bool')} />)
  expect(await screen.findByDisplayValue('Ngày nghỉ')).toBeDefined()
})

it('does not ask for the name of a disaster, which the program writes', async () => {
  await draw(<NewPage schema={schema} collection={registerOf('damages', 'Dot', 'text')} />)
  expect(screen.queryByRole('textbox')).toBeNull()
})

it('saves a new review with the household that was chosen', async () => {
  const reviews = registerOf('poverty_reviews', 'Ho', 'text')
  const link = { to: 'households', label: reviews.label, asks: [], counts: false }
  const fields = reviews.fields.map((field) => ({ ...field, link }))
  const household = { ...boat(), id: 'h1', title: 'Vàng A Chá' }
  const create = vi.fn(() => Promise.resolve(boat()))
  const search = () => Promise.resolve({ items: [household], total: 1, next: null, as_of_ms: 0 })
  const api = fakeApi({ create, search, record: () => Promise.resolve(household) })
  await draw(<NewPage schema={schema} collection={{ ...reviews, fields }} />, { api })
  await userEvent.click(screen.getByRole('combobox'))
  await userEvent.click(await screen.findByRole('option', { name: /Vàng A Chá/ }))
  await userEvent.click(screen.getByRole('button', { name: /^Lưu/ }))
  expect(create).toHaveBeenCalledWith('poverty_reviews', { Ho: 'h1' }, expect.any(String))
})
