import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Collection } from '../../../base/api/types'
import { RecordActions } from '../../../feature/record/RecordActions'
import { boat, boats, schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { BookPage } from './BookPage'
import { ReasonDialog } from './Dialogs'
import type { YearBook } from './calls'
import type { FakeApi } from '../../../testkit/calls'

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
  fields: ['So'],
}

const yearly = { ...boats, printed: { yearly: true } } as Collection

async function open(more: Partial<YearBook>) {
  const yearBook = () => Promise.resolve({ ...book, ...more })
  await draw(<BookPage register="boats" year="2025" />, {
    api: fakeApi({ yearBook, schema: () => Promise.resolve({ ...schema, collections: [yearly] }) }),
  })
  await screen.findByText(/Năm 2025 có 3 mục/)
}

it("leads to the year's end, with only this book chosen", async () => {
  await open({})
  await userEvent.click(screen.getByText('Khóa sổ…'))
  expect(location.pathname + location.search).toBe('/year-end/2025?only=boats')
})

it('shows the list of a register that has no yearly book', async () => {
  await draw(<BookPage register="boats" year="2025" />, { api: fakeApi({ yearBook: () => Promise.resolve(book) }) })
  await waitFor(() => expect(location.pathname).toBe('/c/boats'))
})

it.each([{ over: false }, { leads: false }])('offers no closing with %o', async (more) => {
  await open(more)
  expect(screen.queryByText('Khóa sổ…')).toBeNull()
})

it('offers to delete only the entry that no closed book holds', async () => {
  const api = fakeApi({
    schema: () => Promise.resolve({ ...schema, collections: [yearly] }),
    bookLock: (_, id) => Promise.resolve({ year: id === 'locked' ? 2025 : 0, leads: false, unfinished: false }),
  })
  const entries = ['locked', 'open'].map((id) => (
    <li key={id}>
      {id}
      <RecordActions moves={[]} take={() => undefined} record={boat({}, { id })} />
    </li>
  ))
  await draw(<ul>{entries}</ul>, { api })
  await waitFor(() =>
    expect(screen.getAllByRole('listitem').map((li) => li.textContent)).toEqual(['locked', 'openViệc khác']),
  )
})

it('reopens a book that may have complaints with a given reason, and offers no typing', async () => {
  const decideBook = vi.fn<FakeApi['decideBook']>(() => new Promise(() => undefined))
  const reasons = [{ vi: 'Khóa nhầm sổ', en: 'Closed by mistake' }]
  await draw(<ReasonDialog register="boats" year={2025} reasons={reasons} close={() => undefined} />, {
    api: fakeApi({ decideBook }),
  })
  await userEvent.click(await screen.findByRole('button', { name: 'Mở lại sổ' }))
  expect(screen.queryByRole('textbox')).toBeNull()
  expect(decideBook.mock.calls[0]?.[2]).toMatchObject({ action: 'reopen', reason: 'Khóa nhầm sổ' })
})
