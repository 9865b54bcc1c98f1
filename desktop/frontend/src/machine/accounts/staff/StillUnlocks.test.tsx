import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { draw } from '../../../testkit/render'
import { StillUnlocks } from './StillUnlocks'

const machines = [
  { name: 'Máy chính', here: true, unlocking: ['hoa', 'lan'] },
  { name: 'Máy lãnh đạo', here: false, unlocking: ['lan'] },
  { name: 'Máy số 2', here: false, unlocking: ['hoa', 'lan'] },
]

it('names the machines that only she unlocks, and those that have yet to hear of it', async () => {
  await draw(<StillUnlocks officer={{ id: 'lan', name: 'Lan' }} machines={machines} />)
  expect(screen.getByRole('alert').textContent).toContain('Lan là người cuối cùng mở được Máy lãnh đạo.')
  screen.getByText(/Máy lãnh đạo, Máy số 2/)
})

it('does not warn while a colleague unlocks each of her machines', async () => {
  await draw(<StillUnlocks officer={{ id: 'hoa', name: 'Hoa' }} machines={machines} />)
  expect(screen.queryByRole('alert')).toBeNull()
})
