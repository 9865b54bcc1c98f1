import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { draw } from '../../testkit/render'
import { EffectLine, positionAmong } from './EffectLine'
import type { Effect } from './calls'

const days = ['2026-10-25', '2026-11-01', '2026-11-08']

function Drawing({ values }: { values: (number | null)[] }) {
  const points = days.map((day, i) => ({ day, value: values[i] ?? null }))
  const effect = { figure: { unit: 'percent' }, target: 90, line: { points } } as Effect
  return <EffectLine effect={effect} issued="2026-11-02" />
}

it('puts the day of issue between the points around it', () => {
  expect(positionAmong(days, '2026-11-01')).toBe(1)
  expect(positionAmong(days, '2026-11-02')).toBeCloseTo(8 / 7)
})

it('describes the line in words, and shows a gap as unknown', async () => {
  await draw(<Drawing values={[25, null, 100]} />)
  expect(screen.getByRole('img').getAttribute('aria-label')).toBe(
    'Ban hành 02/11/2026; 25/10/2026: 25 %; 01/11/2026: –; 08/11/2026: 100 %',
  )
})

it.each([
  [[60, 70, 91], 'true'],
  [[60, 70, 70], 'false'],
  [[91, 70, 91], 'false'],
])('moves the name of the target away from a line that ends on it: %j', async (values, crossed) => {
  await draw(<Drawing values={values} />)
  expect(screen.getByText('mục tiêu 90 %').parentElement?.dataset.crossed).toBe(crossed)
})

it('draws nothing while no value is known', async () => {
  await draw(<Drawing values={[]} />)
  expect(screen.queryByRole('img')).toBeNull()
})
