import { fireEvent, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { Communes } from './Communes'
import { FigureMap } from './FigureMap'
import type { Amount, Card, CommuneFigures } from './calls'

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

it('shows communes with few cases or incomplete data in grey, without a rank, and proposes no directive for them', async () => {
  const communes = [
    commune('Small', 10, { cases: 10, apart: 'few' }),
    commune('Silent', 20, { cases: 100, apart: 'incomplete' }),
    commune('Close', 94.96, { cases: 2500, band: 'fair' }),
    commune('Strong', 99, { cases: 100, band: 'good' }),
  ]
  const compared = { cards: [card], card, period: { from: '2026-12-01', to: '2026-12-31' } }
  const api = fakeApi({
    figuresByCommune: () => Promise.resolve(communes),
    directives: () => Promise.resolve({ may_issue: true, directives: [] }),
  })
  await draw(
    <>
      <Communes {...compared} ask={() => {}} />
      <FigureMap {...compared} />
    </>,
    { api, language: 'en' },
  )
  expect(await screen.findByRole('button', { name: 'Direct those off target (1)' })).toBeDefined()
  const rows = screen.getAllByRole<HTMLTableRowElement>('row').slice(1)
  expect(rows.map((row) => [...Array.from(row.cells, (cell) => cell.textContent), row.dataset['tone']])).toEqual([
    ['1', 'Strong', '', '99%', '100', undefined],
    ['2', 'Close', '', '94.9%', '2,500', undefined],
    ['–', 'Silentincomplete data', '', '20%', '100', 'muted'],
    ['–', 'Smallonly 10 cases', '', '10%', '10', 'muted'],
  ])
  expect((await screen.findByRole('link', { name: /^Silent · 20%/ })).dataset['heap']).toBe('quiet')
  // Rounded to 95%, it would seem to meet the target.
  expect(screen.getByRole('link', { name: 'Close · 94.9% · needs attention' }).dataset['heap']).toBe('wait')
})

it('begins a long ranking with those that miss the target, and turns it round on request', async () => {
  const communes = Array.from({ length: 120 }, (_, i) => commune(`C${i}`, [80, 90][i] ?? 100, { cases: 50 }))
  communes.push(commune('Small', 10, { cases: 10, apart: 'few' }))
  const api = fakeApi({
    figuresByCommune: () => Promise.resolve(communes),
    directives: () => Promise.resolve({ may_issue: false, directives: [] }),
  })
  const period = { from: '2026-12-01', to: '2026-12-31' }
  await draw(<Communes cards={[card]} card={card} period={period} ask={() => {}} />, { api, language: 'en' })
  await screen.findByText('C0')
  const first = () =>
    Array.from(document.querySelectorAll<HTMLTableRowElement>('tbody tr'), ({ cells }) => cells[0]?.textContent).slice(
      0,
      3,
    )
  expect(first()).toEqual(['120', '119', '1'])
  fireEvent.click(screen.getByText('Value'))
  expect(first()).toEqual(['1', '1', '1'])
})
