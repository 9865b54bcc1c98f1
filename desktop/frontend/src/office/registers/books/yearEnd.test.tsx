import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { AllPlaces } from '../../../app/AllPlaces'
import { Problem } from '../../../base/api/problem'
import type { FakeApi } from '../../../testkit/calls'
import { schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { FindBar } from '../../dossiers/reception/today/FindBar'
import type { YearEnd } from './calls'
import { YearEndPage } from './YearEndPage'

const book = (register: string, total: number) => ({
  register,
  title: `Sổ ${register}`,
  total,
  closed: false,
  unfinished: 0,
  unsigned: 0,
  first_unsigned: [],
})

async function open(more: Partial<YearEnd> = {}, search = '') {
  history.replaceState(null, '', `/year-end${search}`)
  const books = [book('a', 3), book('b', 5), { ...book('c', 1), closed: true }]
  const end = { over: true, leads: true, machines: [], books, ...more }
  const closeBooks = vi.fn<FakeApi['closeBooks']>().mockResolvedValue(undefined)
  const yearEnd = () => Promise.resolve({ ...end })
  await draw(<YearEndPage year={undefined} />, { api: fakeApi({ yearEnd, closeBooks }) })
  await screen.findByText('Sổ a')
  return { closeBooks, end }
}

const submit = () => userEvent.click(screen.getByText(/^Khóa \d sổ năm 2025$/))

it("closes all of last year's open books with one press", async () => {
  const { closeBooks } = await open()
  await submit()
  expect(closeBooks.mock.calls).toEqual([[2025, { a: 3, b: 5 }]])
  await screen.findByText('Đã khóa 2 sổ năm 2025')
})

it('leaves a book open that she has unticked', async () => {
  const { closeBooks } = await open()
  await userEvent.click(screen.getByLabelText('Sổ a'))
  await submit()
  expect(closeBooks).toHaveBeenCalledWith(2025, { b: 5 })
})

it('ticks only the book from which she has come', async () => {
  const { closeBooks } = await open({}, '?only=a')
  await submit()
  expect(closeBooks).toHaveBeenCalledWith(2025, { a: 3 })
})

it.each([
  ['Máy B: chưa liên lạc lần nào.', { machines: [{ name: 'Máy B', last_ms: 0, unheard: true }] }],
  [
    'Sổ a: 2 mục · 07/2025 …',
    { books: [{ ...book('a', 3), unsigned: 2, first_unsigned: [{ id: 'x', number: '07/2025' }] }] },
  ],
])('closes only after she has noted the warning %j', async (warning, more) => {
  const { closeBooks } = await open(more)
  expect(document.querySelector('[data-tone="wait"]')?.textContent).toContain(warning)
  await submit()
  expect(closeBooks).not.toHaveBeenCalled()
  await userEvent.click(screen.getByLabelText('Vẫn khóa sổ bây giờ'))
  await submit()
  expect(closeBooks).toHaveBeenCalledOnce()
})

it('shows the new total after a refusal, and then sends it', async () => {
  const { closeBooks, end } = await open()
  closeBooks.mockRejectedValueOnce(new Problem('conflict', 409, 'Sổ vừa thay đổi.'))
  end.books = [book('a', 4)]
  await submit()
  await screen.findByText('Sổ vừa thay đổi.')
  await screen.findByText('4')
  await submit()
  expect(closeBooks).toHaveBeenLastCalledWith(2025, { a: 4 })
})

it.each([{ over: false }, { leads: false }])('offers no closing with %o', async (more) => {
  await open(more)
  expect(screen.getAllByText('Chưa khóa')).toHaveLength(2)
  expect(screen.queryByRole('button')).toBeNull()
})

it.each(['khóa sổ', 'khoá sổ', 'khoa so'])('is found by %j', async (typed) => {
  history.replaceState(null, '', '/')
  const api = fakeApi({ find: () => Promise.resolve({ readings: [], groups: [] }) })
  await draw(
    <AllPlaces route={{ page: 'home' }}>
      <FindBar schema={schema} />
    </AllPlaces>,
    { api },
  )
  await userEvent.type(screen.getByRole('combobox'), typed)
  await userEvent.click(await screen.findByText('Khóa sổ cuối năm'))
  expect(location.pathname).toBe('/year-end')
})

it('says first that the lists end before the year does, and offers their import', async () => {
  const short = { name: 'Cổng', until: '2025-12-25', says: { vi: 'Cổng mới có đến 25/12/2025.', en: '' } }
  const { closeBooks } = await open({ books: [{ ...book('a', 3), short_sources: [short] }] })
  screen.getByText(short.says.vi)
  expect((await screen.findByRole('link', { name: 'Nhập danh sách' })).getAttribute('href')).toBe('/portal/list')
  await submit()
  expect(closeBooks).not.toHaveBeenCalled()
})
