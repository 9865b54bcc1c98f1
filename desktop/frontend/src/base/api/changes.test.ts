import { expect, it } from 'vitest'
import { boats, field, schema } from '../../testkit/pack'
import { touches } from './changes'
import type { Field } from './types'

const origins = { meetings: [], conclusions: ['meetings'], petitions: [], tasks: ['tasks', 'conclusions', 'petitions'] }
const collections = Object.entries(origins).map(([id, links]) => ({
  ...boats,
  id,
  fields: links.map((to) => field(to, 'text', { link: { to } as NonNullable<Field['link']> })),
}))

it.each([
  ['meetings', 'tasks', true],
  ['tasks', 'meetings', true],
  ['petitions', 'petitions', true],
  ['petitions', 'meetings', false],
  ['tasks', 'residents', false],
])('follows links one way at a time: %s, after a change in %s', (shown, changed, expected) => {
  const change = { registers: [changed], delivered: false }
  expect(touches(change, { ...schema, collections }, ({ id }) => id === shown)).toBe(expected)
})
