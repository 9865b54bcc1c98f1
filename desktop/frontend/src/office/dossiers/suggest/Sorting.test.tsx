import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Schema } from '../../../base/api/types'
import { boats, field, schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { SortingSuggestion } from './Sorting'
import { switchesRegister } from './switches'
import type { FakeApi } from '../../../testkit/calls'

const collection = { ...boats, fields: [field('LinhVuc', 'text'), field('BoPhan', 'code', { list: 'BoPhan' })] }
const suggested = { score: 0.9, why: { vi: 'vì', en: 'because' } }
const fields = [
  { field: 'LinhVuc', value: 'roads', suggested },
  { field: 'BoPhan', value: 'Kinh tế', suggested },
]

it.each([
  [['Kinh tế'], { LinhVuc: 'roads', BoPhan: 'Kinh tế' }],
  [[], { LinhVuc: 'roads' }],
])('suggests only a department that the office has: %j', async (departments, accepted) => {
  const items = departments.map((code) => ({ code, label: { vi: code, en: code } }))
  const pack = {
    ...schema,
    collections: [{ ...boats, id: switchesRegister }],
    code_lists: { BoPhan: { ...schema.code_lists.Ben, records: 'departments', items } },
  } as unknown as Schema
  const answers = {
    schema: () => Promise.resolve(pack),
    sorting: () => Promise.resolve({ fields, elsewhere: null, people: 0, earlier: [] }),
  } as unknown as Partial<FakeApi>
  const onAccept = vi.fn()
  const typed = (name: string) => (name === 'NoiDung' ? 'Đường vào thôn bị sạt' : '')
  await draw(
    <SortingSuggestion schema={pack} collection={collection} id={undefined} typed={typed} onAccept={onAccept} />,
    {
      api: fakeApi(answers),
    },
  )
  await screen.findByText('roads')
  await userEvent.click(screen.getAllByRole('button')[0] as HTMLElement)
  expect(onAccept).toHaveBeenCalledWith(accepted)
})
