import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { CodeList } from '../../base/api/types'
import { boats, field, schema } from '../../testkit/pack'
import { draw } from '../../testkit/render'
import { FieldInput } from './FieldInput'

it.each([
  ['na m', [['Thon', 'Nà Mẫu']]],
  ['na', []],
  ['', []],
])('takes a hamlet on Tab only if the letters %j leave one', async (letters, chosen) => {
  const names = ['Nà Mẫu', 'Nà Pồng', ...Array.from({ length: 8 }, (_, n) => `Tổ ${n + 1}`)]
  const items = names.map((name) => ({ code: name, label: { vi: name, en: name } }))
  const list = { ...schema.code_lists.Ben, items } as CodeList
  const onType = vi.fn()
  const props = { collection: boats, field: field('Thon', 'code'), list, onType }
  await draw(<FieldInput {...props} typed="" error={undefined} />)
  await userEvent.type(screen.getByRole('combobox'), `${letters}{Tab}`)
  expect(onType.mock.calls).toEqual(chosen)
})

async function drawOfficers(type: 'code' | 'list', typed = '') {
  const items = ['Hoa', 'Lan', 'Mai'].map((name) => ({ code: name, label: { vi: name, en: name } }))
  const list = { ...schema.code_lists.Ben, items, records: 'officers' } as CodeList
  const onType = vi.fn()
  const props = { collection: boats, field: field('CanBo', type), list, onType }
  await draw(<FieldInput {...props} typed={typed} error={undefined} />)
  return onType
}

it.each([
  ['code', 'l'],
  ['code', 'lan'],
  ['list', 'l'],
  ['list', 'lan'],
] as const)('takes the marked officer of a %s on Enter after %j', async (type, letters) => {
  const onType = await drawOfficers(type)
  await userEvent.keyboard(`{Tab}${letters}{Enter}`)
  expect(onType.mock.calls).toEqual([['CanBo', 'Lan']])
})

it('adds nobody else to a list on a second Enter', async () => {
  const onType = await drawOfficers('list')
  await userEvent.keyboard('{Tab}lan{Enter}{Enter}')
  expect(onType.mock.calls).toEqual([['CanBo', 'Lan']])
})

it('keeps an officer who is chosen again, and clears the field when her name is erased', async () => {
  const onType = await drawOfficers('code', 'Lan')
  await userEvent.click(screen.getByRole('combobox'))
  await userEvent.click(await screen.findByText('Lan'))
  expect(onType).not.toHaveBeenCalledWith('CanBo', '')
  await userEvent.clear(screen.getByRole('combobox'))
  expect(onType).toHaveBeenLastCalledWith('CanBo', '')
})

it.each([
  ['Holder', []],
  ['About', [['About', 'Mai']]],
])('offers an officer who may not open records only where she gets no work: %s', async (name, chosen) => {
  const items = ['Hoa', 'Mai'].map((code) => ({ code, label: { vi: code, en: code }, no_work: code === 'Mai' }))
  const list = { ...schema.code_lists.Ben, items, records: 'officers' } as CodeList
  const onType = vi.fn()
  const collection = { ...boats, assigned: 'Holder', assignable: true }
  const props = { collection, field: field(name, 'code'), list, onType }
  await draw(<FieldInput {...props} typed="" error={undefined} />)
  await userEvent.type(screen.getByRole('combobox'), 'mai{Tab}')
  expect(onType.mock.calls).toEqual(chosen)
})
