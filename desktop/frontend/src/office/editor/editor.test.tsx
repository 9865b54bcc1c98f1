import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Api } from '../../base/api/client'
import type { Choice, Definition } from '../../base/api/editor'
import { draw, fakeApi } from '../../testkit/render'
import { EditorPage } from './EditorPage'
import { mergeChoice, removeField, retype, splitChoice } from './edits'
import { SendCard } from './SendCard'

const high: Choice = { id: 1, label: 'Cao', also: ['Cao', 'C'] }
const low: Choice = { id: 2, label: 'Thấp', also: ['Thấp'] }
const name = { id: 1, label: 'Chủ hộ', type: 'name', personal: true } as const
const houses: Definition = {
  id: '',
  label: 'Nhà <b>yếu</b>',
  fields: [name, { id: 2, label: 'Mức', type: 'choice', choices: [high, low] }],
  counts: [
    { id: 1, label: 'Số hộ', kind: 'count', by: 2 },
    { id: 2, label: 'Số hộ cao', kind: 'count', where: [{ field: 2, is: 'in', choices: [1] }] },
  ],
}

it('splits a spelling off and merges it elsewhere without losing it', () => {
  const split = splitChoice([high, low], high, 'C')
  expect(split.map(({ also }) => also)).toEqual([['Cao'], ['Thấp'], ['C']])
  expect(mergeChoice(split, { id: 3, label: 'C', also: ['C'] }, 2).map(({ also }) => also)).toEqual([
    ['Cao'],
    ['Thấp', 'C'],
  ])
})

it('gives a deadline the status that it needs', () => {
  const [deadline, , status] = retype(houses, name, 'deadline').fields
  expect(deadline?.personal).toBe(false)
  expect(status).toMatchObject({ id: 3, type: 'status' })
  expect(status?.choices?.at(-1)?.closes).toBe(true)
})

it('removes a field with the counts that depend on it, and keeps one that was only split by it', () => {
  expect(removeField(houses, 2).counts).toEqual([{ id: 1, label: 'Số hộ', kind: 'count', by: 0 }])
})

it('shows a refusal at its field, and keeps nothing of the dropped rows', async () => {
  const keepForm = vi.fn<Api['keepForm']>(() => Promise.resolve(undefined))
  const sources = [{ field: 1, sample: 'Giàng A Thử' }]
  const problems = [{ field: 2, message: { vi: 'Đã có ô này.', en: 'It exists.' } }]
  const api = fakeApi({
    keepForm,
    definitions: () => Promise.resolve({ registers: [], built_in: [], waves: false }),
    proposeDefinition: () =>
      Promise.resolve({ definition: houses, sources, rows: 1, skipped: 0, dropped: [], sheet: '', sheets: [] }),
    checkDefinition: (definition) => Promise.resolve({ definition, problems, preview: null }),
  })
  const { container, unmount } = await draw(<EditorPage />, { api })
  await screen.findByRole('button', { name: 'Chọn tệp' })
  await userEvent.upload(container.querySelector('input[type=file]') as HTMLElement, new File(['a,b'], 'nhà.csv'))
  await screen.findByRole('heading', { name: 'Sổ mới: Nhà <b>yếu</b>' })
  await within(container.querySelector('[data-field="2"]') as HTMLElement).findByText('Đã có ô này.')
  expect(screen.getByRole('button', { name: 'Gửi cả tỉnh' })).toHaveProperty('disabled', true)
  unmount()
  await waitFor(() =>
    expect(keepForm.mock.lastCall?.[0].form).toEqual({ definition: houses, revision: '', unsaved: true }),
  )
})

it('asks before it sends to the first communes, since that is for good', async () => {
  const send = vi.fn()
  const joined = [{ code: '00721', name: 'Xã Đồng Văn' }] as Awaited<ReturnType<Api['joinedCommunes']>>
  const api = fakeApi({ joinedCommunes: () => Promise.resolve(joined) })
  await draw(<SendCard deliveries={[]} waves={false} problems={0} busy={false} send={send} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'Gửi 1 xã' }))
  expect(send).not.toHaveBeenCalled()
  await userEvent.click(within(screen.getByRole('dialog')).getByRole('button', { name: 'Gửi' }))
  expect(send.mock.calls).toEqual([[{ communes: ['00721'] }]])
})
