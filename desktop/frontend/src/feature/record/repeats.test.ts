import { expect, it } from 'vitest'
import type { Rec } from '../../base/api/types'
import { boat, boats, schema } from '../../testkit/pack'
import { isRepeated } from './repeats'

const twice = { DiaChi: 'Thôn Đông', Thon: 'Thôn Đông' }

it.each<[string, Rec, boolean, boolean]>([
  ['is only the hamlet', boat(twice), true, true],
  ['says more than the hamlet', boat({ ...twice, DiaChi: 'Số 3, Thôn Đông' }), true, false],
  ['can be edited', boat(twice), false, false],
  ['is disputed', boat(twice, { conflicts: ['DiaChi'] }), true, false],
])('judges an address that %s', (_, record, readOnly, repeated) => {
  expect(isRepeated({ schema, collection: boats, record, readOnly }, 'DiaChi')).toBe(repeated)
})
