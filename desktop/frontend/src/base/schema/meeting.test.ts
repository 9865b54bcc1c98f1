import { expect, it } from 'vitest'
import { boats, field, schema } from '../../testkit/pack'
import { typeField } from './draft'

const meetings = { ...boats, id: 'meetings', fields: [field('Ngay', 'date'), field('Gio', 'text')] }

it.each([
  ['25/12/2026 8h', '8 giờ 00'],
  ['mai 14 giờ 30', '14 giờ 30'],
  ['25/12/2026 08.15', '8 giờ 15'],
  ['25/12/2026', 'as before'],
  ['12.11', 'as before'],
  ['25/12/2026 25h', 'as before'],
])("makes a meeting's hour of the day %j: %s", (typed, hour) => {
  expect(typeField(schema, meetings, { Gio: 'as before' }, 'Ngay', typed)).toEqual({ Ngay: typed, Gio: hour })
})
