import { screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it } from 'vitest'
import { boats, schema } from '../testkit/pack'
import { draw, fakeApi } from '../testkit/render'
import { OtherPage } from './OtherPage'

it('groups what is not in the menu, says how much a register holds, and searches without accents', async () => {
  const collections = ['A', 'B', 'Đơn thư'].map((vi, i) => ({ ...boats, id: `r${i}`, label: { vi, en: vi } }))
  const api = fakeApi({ schema: () => Promise.resolve({ ...schema, collections }) })
  await draw(<OtherPage route={{ page: 'other' }} />, { api })
  await within(await screen.findByRole('region', { name: 'Các sổ' })).findByRole('link', { name: 'Đơn thư 1 mục' })
  expect(within(screen.getByRole('region', { name: 'Máy và trợ giúp' })).getByText('Máy này')).toBeDefined()
  await userEvent.keyboard('/DON')
  expect(screen.getAllByRole('link').map((link) => link.getAttribute('href'))).toEqual(['/c/r2'])
})
