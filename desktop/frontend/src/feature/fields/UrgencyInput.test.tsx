import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Collection, Rec, Schema } from '../../base/api/types'
import { SavedSorting } from '../../office/dossiers/suggest/Sorting'
import { switchesRegister } from '../../office/dossiers/suggest/switches'
import { boat, boats, field, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { NextSteps } from '../record/RecordActions'
import { RecordForm } from '../record/RecordForm'

const collection: Collection = {
  ...boats,
  id: 'petitions',
  title: 'NoiDung',
  fields: [field('NoiDung', 'multiline'), field('LinhVuc', 'text'), field('Khan', 'bool')],
  sections: [],
  asks: ['NoiDung', 'LinhVuc', 'Khan'],
}
const pack: Schema = { ...schema, collections: [collection, { ...boats, id: switchesRegister }] }
const landslide = 'Đất đồi đang sạt lở'
const saveKeys = '{Control>}{Enter}{/Control}'
const suggested = { score: 0.9, why: { vi: 'vì có “sạt lở”', en: '' } }
const petition = (more: Partial<Rec> = {}) => boat({ NoiDung: landslide }, { collection: 'petitions', ...more })

function node(urgent = true) {
  const fields = [
    { field: 'LinhVuc', value: 'roads', suggested },
    { field: 'Khan', value: urgent, suggested },
  ]
  const saved = () => Promise.resolve(petition())
  return fakeApi({
    schema: () => Promise.resolve(pack),
    sorting: () => Promise.resolve({ fields, elsewhere: null, people: 0, earlier: [] }),
    create: vi.fn(saved),
    change: vi.fn(saved),
    move: vi.fn(saved),
  })
}

const form = (record: Rec | null) => (
  <RecordForm schema={pack} collection={collection} record={record} onSaved={vi.fn()} onCancel={vi.fn()} />
)

it.each([
  [true, '2', false],
  [false, '1', true],
])('saves only her own answer when the model says %s and she presses %s', async (model, key, Khan) => {
  const api = node(model)
  await draw(form(null), { api })
  await userEvent.keyboard(landslide)
  await screen.findByText('roads')
  expect(screen.queryAllByText(/có thể là việc khẩn/i)).toHaveLength(model ? 1 : 0)
  expect(document.querySelector('[data-suggested-field="Khan"]')).toBeNull()
  await userEvent.keyboard(`{Alt>}{Enter}{/Alt}${saveKeys}`)
  expect(screen.queryByRole('radio', { checked: true })).toBeNull()
  expect(api.create).not.toHaveBeenCalled()
  await userEvent.keyboard(`{Enter}${saveKeys}`)
  expect(api.create).not.toHaveBeenCalled()

  await userEvent.keyboard(key)
  expect(screen.queryByText(/có thể là việc khẩn/i)).toBeNull()
  await userEvent.keyboard(saveKeys)
  const values = { NoiDung: landslide, LinhVuc: 'roads', Khan }
  await waitFor(() => expect(api.create).toHaveBeenCalledWith('petitions', values, expect.any(String)))
})

it('asks right after the text', async () => {
  await draw(form(null), { api: node() })
  await userEvent.keyboard(`${landslide}{Tab}1`)
  screen.getByRole('radio', { name: /^Khẩn/, checked: true })
})

it.each([
  [{}, 0],
  [{ ended: 'on_time' as const }, 1],
])('asks in the edit of an unanswered petition unless it has ended: %j', async (more, saves) => {
  const api = node()
  await draw(form(petition(more)), { api })
  await userEvent.type(screen.getByLabelText('LinhVuc (vi)'), `x${saveKeys}`)
  expect(api.change).toHaveBeenCalledTimes(saves)
})

it('asks on the page of a petition that came without an answer', async () => {
  const api = node()
  await draw(<SavedSorting schema={pack} collection={collection} record={petition()} />, { api })
  screen.getByRole('radio', { name: /^Khẩn/ }).focus()
  await userEvent.keyboard('{ArrowDown}')
  expect(document.activeElement).toBe(screen.getByRole('radio', { name: /^Không khẩn/ }))
  expect(api.change).not.toHaveBeenCalled()
  await userEvent.keyboard('1')
  expect(vi.mocked(api.change).mock.calls[0]?.[2].values).toEqual({ Khan: true })
})

it('takes no step that offers the question until it is answered', async () => {
  const api = node()
  const sort = {
    id: 'sort',
    label: { vi: 'Phân loại', en: '' },
    asks: [],
    offers: ['Khan'],
    values: {},
    slip: '',
    next: true,
  }
  await draw(<NextSteps schema={pack} collection={collection} record={petition({ moves: [sort] })} />, { api })
  await userEvent.click(screen.getByRole('button', { name: 'Phân loại' }))
  const submit = () => userEvent.click(document.querySelector('form [type="submit"]') as Element)
  const ordinary = await screen.findByRole('radio', { name: /^Không khẩn/ })
  await submit()
  expect(api.move).not.toHaveBeenCalled()
  await userEvent.click(ordinary)
  await submit()
  await waitFor(() => expect(vi.mocked(api.move).mock.calls[0]?.[3].values).toEqual({ Khan: false }))
})
