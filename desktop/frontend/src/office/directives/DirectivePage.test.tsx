import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { nodeState, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import type { Directive } from './calls'
import { DirectivePage } from './DirectivePage'

it.each([
  ['n', /^Số liệu ở đây tính cả tỉnh/],
  ['p/04', /^Số liệu ở đây chỉ tính các xã/],
])('says what the figures of the centre’s directive cover in the scope %s', async (scope, sentence) => {
  const directive = {
    id: 'r1',
    from_centre: scope !== 'n',
    issued: '2026-11-05',
    deadline: '2026-12-05',
    withdrawn: '',
    issued_by: 'Minh',
    owner: 'Lan',
    reach: { as_of_ms: nodeState.now_ms, machines: 1, missing: [], unsent: 0, unread: 0 },
    units: [],
    copies: [],
    effects: [],
  } as unknown as Directive
  const api = fakeApi({
    node: () => Promise.resolve({ ...nodeState, scope }),
    overviewDirective: () => Promise.resolve(directive),
  })
  await draw(<DirectivePage schema={schema} collection={undefined} id="r1" />, { api })
  expect(await screen.findByText(sentence)).toBeDefined()
})
