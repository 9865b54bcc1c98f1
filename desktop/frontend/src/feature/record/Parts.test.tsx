import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, onTestFinished, vi } from 'vitest'
import type { Collection, Values } from '../../base/api/types'
import { paths } from '../../base/ui/router'
import { boat, boats, field, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { RecordForm } from './RecordForm'

const crew = Array.from({ length: 12 }, (_, i) => field(`Nguoi${i}`, 'text'))
const long: Collection = {
  ...boats,
  fields: [...boats.fields, ...crew],
  sections: [...boats.sections, { label: { vi: 'Thuyền viên', en: 'Crew' }, fields: crew.map(({ name }) => name) }],
}

async function edit({ at, initial, collection = long }: { at?: string; initial?: Values; collection?: Collection }) {
  const record = boat({ Ten: 'Sao Mai' })
  const api = fakeApi({ change: vi.fn(() => Promise.resolve(record)) })
  history.replaceState(null, '', paths.edit(collection.id, record.id, at))
  onTestFinished(() => history.replaceState(null, '', '/'))
  const props = { schema, collection, record, initial, onSaved: vi.fn(), onCancel: vi.fn() }
  await draw(<RecordForm {...props} />, { api })
  return api
}

const input = (name: string) => screen.getByLabelText(`${name} (vi)`, { selector: 'input' })
const openParts = () => [...document.querySelectorAll('details[open] > summary')].map((part) => part.textContent)

it('opens only the first part of a long record', async () => {
  await edit({})
  expect(openParts()).toEqual(['Con thuyền'])
})

it('leaves a short record whole', async () => {
  await edit({ collection: boats })
  expect(document.querySelector('details')).toBeNull()
})

it('opens at the field that the address names, and saves the change', async () => {
  const api = await edit({ at: 'Nguoi3' })
  expect(openParts()).toEqual(['Thuyền viên'])
  expect(document.activeElement).toBe(input('Nguoi3'))
  await userEvent.keyboard('Mỷ{Control>}{Enter}{/Control}')
  await waitFor(() => expect(vi.mocked(api.change).mock.calls[0]?.[2].values).toEqual({ Nguoi3: 'Mỷ' }))
})

it('replaces the text of the field that the address names by what is typed', async () => {
  await edit({ at: 'Ten' })
  await userEvent.keyboard('Sao Hôm')
  expect(input('Ten')).toHaveProperty('value', 'Sao Hôm')
})

it('ignores a field that the register does not have', async () => {
  await edit({ at: 'KhongCo' })
  expect(document.activeElement).toBe(input('Ten'))
})

it('never hides a change that would be saved', async () => {
  await edit({ initial: { Nguoi0: 'Pảo' } })
  await userEvent.click(screen.getByText('Thuyền viên'))
  expect(openParts()).toEqual(['Con thuyền', 'Thuyền viên'])
})
