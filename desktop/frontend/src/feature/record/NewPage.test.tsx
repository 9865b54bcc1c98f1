import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import type { Collection, Field } from '../../base/api/types'
import { boats, nodeState, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { NewPage } from '../../app/record/RecordPage'

/** A register with one field, which is like the first of that type in the test pack. */
function registerOf(id: string, name: string, type: Field['type']): Collection {
  const like = boats.fields.filter((field) => field.type === type && field.generated === '').slice(0, 1)
  return { ...boats, id, fields: like.map((field) => ({ ...field, name })), sections: [] }
}

it('proposes the office’s name as papers print it', async () => {
  const node = () => Promise.resolve({ ...nodeState, commune: { code: '03646', name: 'Xã Bản Phố' } })
  await draw(<NewPage schema={schema} collection={registerOf('office', 'TenCoQuan', 'text')} />, {
    api: fakeApi({ node }),
  })
  expect(await screen.findByDisplayValue('ỦY BAN NHÂN DÂN XÃ BẢN PHỐ')).toBeDefined()
})

it('asks for the kind of a day, and starts from a day off', async () => {
  await draw(<NewPage schema={schema} collection={registerOf('office_days', 'LamViec', 'bool')} />)
  expect(await screen.findByDisplayValue('Ngày nghỉ')).toBeDefined()
})
