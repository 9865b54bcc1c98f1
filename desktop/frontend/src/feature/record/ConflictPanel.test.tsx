import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import type { Rec } from '../../base/api/types'
import { boat, boats, field, schema } from '../../testkit/pack'
import { draw } from '../../testkit/render'
import { ConflictPanel } from './ConflictPanel'

it("doesn't show the id of a document's template", async () => {
  const collection = { ...boats, id: 'outgoing', fields: [field('Mau', 'text')] }
  const siblings = ['9f86d081', null].map((value) => ({ value, officer: 'Lan', at_ms: 0, tick: 'here' }))
  const record = { ...boat(), conflicts: ['Mau'], cells: { Mau: { siblings } } } as unknown as Rec
  await draw(<ConflictPanel schema={schema} collection={collection} record={record} readOnly={false} />)
  await screen.findByText(/Mẫu riêng/)
  screen.getByText('Theo loại văn bản')
  expect(screen.queryByText(/9f86d081/)).toBeNull()
})
