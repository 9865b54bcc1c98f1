import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { nodeState } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import type { readersCalls } from './calls'
import { ReaderAlert } from './ReaderAlert'
import { Readers } from './Readers'

it('asks a province for a reader until one is named', async () => {
  const officers = [
    { id: 'son', name: 'Sơn', reads: false },
    { id: 'mai', name: 'Mai', reads: false },
  ]
  let state = { needed: true, officers }
  const setRestrictedReaders = vi.fn((ids: string[]) => {
    state = { needed: false, officers: officers.map(({ id, name }) => ({ id, name, reads: ids.includes(id) })) }
    return Promise.resolve(state)
  })
  const api = fakeApi<typeof readersCalls>({
    node: () => Promise.resolve({ ...nodeState, role: 'province', demo: false }),
    restrictedReaders: () => Promise.resolve(state),
    setRestrictedReaders,
  })
  await draw(
    <>
      <ReaderAlert />
      <Readers />
    </>,
    { api },
  )
  await screen.findByRole('link', { name: 'Chọn người đọc' })
  await userEvent.click(screen.getByRole('button', { name: 'Chọn người đọc…' }))
  await userEvent.click(await screen.findByLabelText('Mai (mai)'))
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await screen.findByText('Mai')
  expect(setRestrictedReaders).toHaveBeenCalledWith(['mai'])
  expect(screen.queryByRole('link')).toBeNull()
})
