import { useQueryClient } from '@tanstack/react-query'
import { fireEvent, screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { Adding } from './Adding'
import type { lawCalls, LawHit, LawText } from './calls'
import { LawPage } from './LawPage'
import { TextPage } from './TextPage'

type Calls = ReturnType<typeof lawCalls>

const text: LawText = { id: 'a', number: '01/2020', title: 'Quy chế bến đò', in_force: '2020-01-01' }
const link = { id: 'b', name: '07/2026', in_force: '2026-09-01' }
const hit: LawHit = {
  text: { ...text, amended_by: [link] },
  part: 3,
  number: '2',
  heading: 'Giá',
  lead: [{ text: 'Người đi đò nộp:' }],
  quote: [{ text: '2. ' }, { text: '<b>Xe máy</b>', marked: true }, { text: ' trả theo bảng giá.' }],
  clause: '2',
  clauses: 4,
  district: true,
}

it('quotes a clause with its source and marks, and asks for replaced texts only when told to', async () => {
  const searchLaw = vi.fn<Calls['searchLaw']>(() => Promise.resolve({ hits: [hit] }))
  const texts = [text, { ...text, id: 'c', replaced: true, replaced_by: [link] }]
  const api = fakeApi<typeof lawCalls>({ searchLaw, lawLibrary: () => Promise.resolve({ texts }) })
  await draw(<LawPage />, { api })
  await userEvent.type(screen.getByLabelText(/Câu hỏi/), 'xe may')
  const row = within(await screen.findByRole('listitem'))
  expect(row.getByText('<b>Xe máy</b>').closest('p')?.textContent).toBe(
    'Người đi đò nộp:\n2. <b>Xe máy</b> trả theo bảng giá.',
  )
  expect(row.getAllByRole('link').map((one) => one.getAttribute('href'))).toEqual(['/law/a/3', '/law/b'])
  row.getByText('Quy chế bến đò số 01/2020 · khoản 2 trong 4 khoản · có hiệu lực từ 01/01/2020')
  row.getByText(/Nêu cấp huyện/)
  screen.getByText(/từ 1 văn bản này/)
  expect(searchLaw.mock.lastCall?.[0].replaced).toBe(false)
  await userEvent.click(screen.getByLabelText('Cả văn bản đã bị thay thế'))
  await waitFor(() => expect(searchLaw.mock.lastCall?.[0]).toEqual({ question: 'xe may', replaced: true }))
})

it('goes on after a refused file, and saves the next only with its day of force', async () => {
  const articles = [{ number: '1', text: 'Nội dung.' }]
  const readLaw = vi
    .fn<Calls['readLaw']>()
    .mockRejectedValueOnce(new Error('refused'))
    .mockResolvedValue({ number: '01/2020', title: 'Quy chế mới', in_force: '', gaps: ['2–3'], articles })
  const [saveLaw, onClose] = [vi.fn<Calls['saveLaw']>(() => Promise.resolve({ id: 'a' })), vi.fn()]
  const files = ['cũ.doc', 'mới.docx'].map((name) => new File([name], name))
  const api = fakeApi<typeof lawCalls>({ readLaw, saveLaw })
  await draw(<Adding files={files} texts={[{ ...text, own: true }]} onClose={onClose} />, { api })
  await screen.findByRole('alert')
  await userEvent.click(screen.getByRole('button', { name: 'Bỏ qua tệp này' }))
  await screen.findByText(/Thiếu điều 2–3/)
  screen.getByText(/thế chỗ “Quy chế bến đò”/)
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  expect(saveLaw).not.toHaveBeenCalled()
  await userEvent.type(screen.getByRole('textbox', { name: 'Có hiệu lực từ' }), '1/3/2026{Enter}')
  await waitFor(() => expect(onClose).toHaveBeenCalled())
  expect(saveLaw.mock.lastCall?.[0]).toMatchObject({ title: 'Quy chế mới', in_force: '2026-03-01', articles })
})

it('does not read a text again while it is being withdrawn', async () => {
  const lawText = vi.fn<Calls['lawText']>(() => Promise.resolve({ text: { ...text, own: true }, parts: [] }))
  const lawLibrary = vi.fn<Calls['lawLibrary']>(() => Promise.resolve({ texts: [text] }))
  const withdrawLaw = vi.fn<Calls['withdrawLaw']>(() => new Promise(() => undefined))
  function News() {
    const client = useQueryClient()
    return <button onClick={() => void client.invalidateQueries()}>news</button>
  }
  await draw(
    <>
      <TextPage id="a" part={undefined} />
      <News />
    </>,
    { api: fakeApi<typeof lawCalls>({ lawText, lawLibrary, withdrawLaw }) },
  )
  await userEvent.click(await screen.findByRole('button', { name: 'Rút văn bản' }))
  await userEvent.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Rút văn bản' }))
  await waitFor(() => expect(withdrawLaw).toHaveBeenCalledWith('a'))
  fireEvent.click(screen.getByText('news'))
  await waitFor(() => expect(lawLibrary).toHaveBeenCalledTimes(2))
  expect(lawText).toHaveBeenCalledOnce()
})
