import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test, vi } from 'vitest'
import { draw, fakeApi } from '../../../testkit/render'
import type { Item } from './calls'
import { HerDay } from './HerDay'
import { ZaloDialog } from './ZaloDialog'

const item: Item = {
  id: 'm1',
  version: 'v1',
  day: '2027-01-13',
  hour: '8:00',
  title: 'Hòa giải',
  chair: 'Lò Minh Thủy',
  attendees: [],
  place: 'Thôn Khe Mẫu',
}

test('her day marks a clash, and opens the meeting', async () => {
  await draw(<HerDay items={[{ ...item, clash: true }]} />)
  expect(screen.getByText('trùng giờ')).toBeTruthy()
  expect(screen.getByRole('link', { name: /Hòa giải/ }).getAttribute('href')).toBe('/c/meetings/r/m1')
})

test('an item that she unticks is stored as private, and nothing is copied before that is saved', async () => {
  const user = userEvent.setup()
  const change = vi.fn(() => new Promise<never>(() => undefined))
  const week = { today: item.day, days: [], items: [item], text: '8:00 Hòa giải' }
  await draw(<ZaloDialog week={week} writes close={vi.fn()} />, { api: fakeApi({ change }) })
  await user.click(await screen.findByRole('checkbox', { name: /Hòa giải/ }))
  await waitFor(() => expect(change).toHaveBeenCalledWith('meetings', 'm1', { version: 'v1', values: { NoiBo: true } }))
  await user.click(document.querySelector<HTMLElement>('button[type=submit]') ?? document.body)
  expect(await navigator.clipboard.readText()).toBe('')
})
