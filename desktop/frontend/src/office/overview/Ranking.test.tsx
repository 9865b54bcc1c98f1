import { screen, within } from '@testing-library/react'
import { expect, it } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { Ranking } from './Ranking'
import type { Amount, Board, Card, CommuneFigures } from './calls'

const known = (value: number): Amount => ({ state: 'known', value, low: value, high: value })
const reach = { as_of_ms: 0, machines: 1, missing: [], unsent: 0, unread: 0 }
const commune = (name: string, value: number, standing: CommuneFigures['standings'][number]) => ({
  code: name,
  name,
  reach,
  values: [known(value)],
  standings: [standing],
})
const card = {
  id: 'dossiers.punctual',
  label: { vi: 'Đúng hạn', en: 'On time' },
  unit: 'percent',
  better: 'high',
  max: null,
  target: 95,
  now: known(90),
  before: known(90),
} as Card

it('shows communes with few cases or incomplete data apart, and proposes no directive for them', async () => {
  const communes = [
    commune('Strong', 99, { cases: 100, band: 'good' }),
    commune('Close', 94.96, { cases: 2500, band: 'fair' }),
    commune('Small', 10, { cases: 10, apart: 'few' }),
    commune('Silent', 20, { cases: 100, apart: 'incomplete' }),
  ]
  const board = { cards: [card], period: { from: '2026-12-01', to: '2026-12-31' } } as Board
  const api = fakeApi({
    figuresByCommune: () => Promise.resolve(communes),
    directives: () => Promise.resolve({ may_issue: true, directives: [] }),
  })
  await draw(<Ranking board={board} ask={() => {}} />, { api, language: 'en' })
  expect(await screen.findByRole('button', { name: 'Direct these communes (1)' })).toBeDefined()
  screen.getByRole('table', { name: 'Lowest of those ranked (2 not ranked)' })
  const apart = within(screen.getByRole('table', { name: /^Not ranked/ }))
  expect(apart.getByRole('row', { name: /Small/ }).textContent).toContain('only 10 cases')
  expect(apart.getByRole('row', { name: /Silent/ }).textContent).toContain('incomplete data')
  expect((await screen.findByRole('link', { name: /^Silent · 20%/ })).dataset['heap']).toBe('quiet')
  // Rounded to 95%, it would seem to meet the target.
  expect(screen.getByRole('link', { name: 'Close · 94.9% · needs attention' }).dataset['heap']).toBe('wait')
})
