import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { draw } from '../../testkit/render'
import { Chart, scaleOf } from './Chart'

it.each([
  { values: [1, 28], scale: [0, 10, 20, 30] },
  { values: [78.5, 96], scale: [70, 80, 90, 100] },
  { values: [0, 1], scale: [0, 1] },
  { values: [0, 0], scale: [0, 1] },
  { values: [100, 100], scale: [0, 50, 100] },
  { values: [-3, -3], scale: [-3, -2, -1, 0] },
])('gives $values a scale of round numbers', ({ values, scale }) => expect(scaleOf(values)).toEqual(scale))

it('places points by their times, so that a silence keeps its length', async () => {
  await draw(<Chart description="Unsent" times={[10, 11, 20]} series={[{ values: [0, 1, 1] }]} />)
  expect(screen.getByRole('img').querySelector('path')?.getAttribute('d')).toBe('M0 100L10 0L100 0')
})

it('breaks a line where a value is unknown, and always names the latest point', async () => {
  const labels = ['a', 'b', 'c', 'd', 'e']
  await draw(<Chart description="Overdue" labels={labels} series={[{ values: [0, 2, null, 1, 2] }]} />)
  const chart = screen.getByRole('img', { name: 'Overdue' })
  expect(chart.querySelector('path')?.getAttribute('d')).toBe('M0 100L25 0M75 50L100 0')
  expect(Array.from(chart.querySelectorAll('small'), (text) => text.textContent)).toEqual([
    '0',
    '1',
    '2',
    'a',
    'c',
    'e',
  ])
})
