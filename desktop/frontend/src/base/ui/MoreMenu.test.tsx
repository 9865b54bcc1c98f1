import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { draw } from '../../testkit/render'
import { MoreMenu } from './MoreMenu'

async function open(count: number) {
  const actions = Array.from({ length: count }, (_, i) => ({ label: `Việc ${i + 1}`, run: vi.fn() }))
  await draw(<MoreMenu actions={actions} />)
  await userEvent.click(screen.getByRole('button', { name: 'Việc khác' }))
  return actions
}

it.each([6, 7, 13])('shows six entries at first for %i actions', async (count) => {
  await open(count)
  expect(await screen.findAllByRole('menuitem')).toHaveLength(6)
})

it('opens the rare actions in the same menu', async () => {
  const actions = await open(13)
  await userEvent.click(await screen.findByRole('menuitem', { name: 'Việc ít gặp (8)' }))
  await userEvent.click(await screen.findByRole('menuitem', { name: 'Việc 13' }))
  expect(actions.filter(({ run }) => run.mock.calls.length > 0)).toEqual([actions[12]])
})

it('is absent without actions', async () => {
  await draw(<MoreMenu actions={[]} />)
  expect(screen.queryByRole('button')).toBeNull()
})
