import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { draw, fakeApi } from '../../../testkit/render'
import type { readersCalls } from './calls'
import { Readers } from './Readers'

it.each([
  { by_role: true, sent: ['mai'], shown: 'Mai' },
  { by_role: false, sent: ['son', 'mai'], shown: 'Sơn, Mai' },
])('keeps a named reader ticked, but not one who reads by his role: $by_role', async ({ by_role, sent, shown }) => {
  const officers = [
    { id: 'son', name: 'Sơn', reads: true },
    { id: 'mai', name: 'Mai', reads: false },
  ]
  let state = { by_role, officers }
  const setRestrictedReaders = vi.fn((ids: string[]) => {
    state = { by_role: false, officers: officers.map(({ id, name }) => ({ id, name, reads: ids.includes(id) })) }
    return Promise.resolve(state)
  })
  const api = fakeApi<typeof readersCalls>({ restrictedReaders: () => Promise.resolve(state), setRestrictedReaders })
  await draw(<Readers />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'Chọn người đọc…' }))
  expect(screen.queryByText(/ai có vai trò Giám sát/) !== null).toBe(by_role)
  await userEvent.click(await screen.findByLabelText('Mai (mai)'))
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await screen.findByText(shown)
  expect(setRestrictedReaders).toHaveBeenCalledWith(sent)
})
