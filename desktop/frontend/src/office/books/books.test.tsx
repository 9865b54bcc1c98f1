import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Collection } from '../../base/api/types'
import { DeleteButton } from '../../feature/record/Deletion'
import { boat, boats, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { BookPage } from './BookPage'
import type { YearBook } from './calls'
import type { FakeApi } from '../../testkit/calls'

const book: YearBook = {
  title: 'Sổ thử',
  year: 2025,
  years: [2025],
  over: true,
  leads: true,
  total: 3,
  unfinished: 0,
  restricted: 0,
  headings: ['Số'],
}

async function open(more: Partial<YearBook>) {
  const decideBook = vi.fn<FakeApi['decideBook']>().mockResolvedValue(undefined)
  const yearBook = () => Promise.resolve({ ...book, ...more })
  await draw(<BookPage register="boats" year="2025" />, { api: fakeApi({ yearBook, decideBook }) })
  await screen.findByText(/Năm 2025 có 3 mục/)
  return decideBook
}

it('closes a book only after the leader has noted the unheard machines', async () => {
  const decide = await open({ machines: [{ name: 'Máy B', last_ms: 0, unheard: true }] })
  await userEvent.click(screen.getByText('Khóa sổ…'))
  await screen.findByText('Máy B: chưa liên lạc lần nào.')
  await userEvent.click(screen.getByText('Khóa sổ năm 2025'))
  expect(decide).not.toHaveBeenCalled()
  await userEvent.click(screen.getByLabelText('Vẫn khóa sổ bây giờ'))
  await userEvent.click(screen.getByText('Khóa sổ năm 2025'))
  expect(decide).toHaveBeenCalledWith('boats', 2025, { action: 'close', total: 3 })
})

it.each([{ over: false }, { leads: false }])('offers no closing with %o', async (more) => {
  await open(more)
  expect(screen.queryByText('Khóa sổ…')).toBeNull()
})

it('offers to delete only the entry that no closed book holds', async () => {
  const api = fakeApi({
    schema: () => Promise.resolve({ ...schema, collections: [{ ...boats, printed: { yearly: true } } as Collection] }),
    bookLock: (_, id) => Promise.resolve({ year: id === 'locked' ? 2025 : 0, leads: false, unfinished: false }),
  })
  const entries = ['locked', 'open'].map((id) => (
    <li key={id}>
      {id}
      <DeleteButton record={boat({}, { id })} />
    </li>
  ))
  await draw(<ul>{entries}</ul>, { api })
  await waitFor(() =>
    expect(screen.getAllByRole('listitem').map((li) => li.textContent)).toEqual(['locked', 'openXóa']),
  )
})
