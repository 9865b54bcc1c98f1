import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { YearBook } from '../../base/api/books'
import type { Api } from '../../base/api/client'
import { draw, fakeApi } from '../../testkit/render'
import { BookPage } from './BookPage'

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
  const decideBook = vi.fn<Api['decideBook']>().mockResolvedValue(undefined)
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
