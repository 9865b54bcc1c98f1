import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { nodeState, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import type { Directive } from './calls'
import { DirectivePage } from './DirectivePage'

const shell = {
  id: 'r1',
  issued: '2026-11-05',
  deadline: '2026-12-05',
  withdrawn: '',
  issued_by: 'Minh',
  owner: 'Lan',
  reach: { as_of_ms: nodeState.now_ms, machines: 1, missing: [], unsent: 0, unread: 0 },
  units: [],
  copies: [],
  effects: [],
}

it('shows one figure for the weeks before, and explains under the method that it was once another', async () => {
  const amount = (value: number) => ({ value, low: value, high: value, state: 'known' })
  const figure = { id: 'dossiers.punctual', label: { vi: 'Đúng hạn', en: 'On time' }, unit: 'percent' }
  const directed = { before: amount(83.5), after: amount(84), until: '2026-11-23', units: 1, few: false }
  const line = { points: ['2026-11-01', '2026-11-08'].map((day) => ({ day, value: 83.5 })) }
  const period = { from: '2026-10-08', to: '2026-11-04' }
  const effects = [{ figure, baseline: 89.3, target: 95, directed, line }]
  const directive = { ...shell, early: true, before: period, after: period, effects } as unknown as Directive
  const api = fakeApi({ overviewDirective: () => Promise.resolve(directive) })
  await draw(<DirectivePage schema={schema} collection={undefined} id="r1" />, { api })
  const said = await screen.findAllByText(/89,3/)
  expect(said.map(({ textContent }) => /Lúc ban hành.*89,3.*hiện có.*83,5/.test(textContent))).toEqual([true])
})

it.each([
  ['n', /^Số liệu ở đây tính cả tỉnh/],
  ['p/04', /^Số liệu ở đây chỉ tính các xã/],
])('says what the figures of the centre’s directive cover in the scope %s', async (scope, sentence) => {
  const directive = { ...shell, from_centre: scope !== 'n' } as unknown as Directive
  const api = fakeApi({
    node: () => Promise.resolve({ ...nodeState, scope }),
    overviewDirective: () => Promise.resolve(directive),
  })
  await draw(<DirectivePage schema={schema} collection={undefined} id="r1" />, { api })
  expect(await screen.findByText(sentence)).toBeDefined()
})
