import { useQueryClient } from '@tanstack/react-query'
import { fireEvent, screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { Adding } from './Adding'
import type { lawCalls, LawDraft, LawHit, LawText } from './calls'
import { closeGaps } from './gaps'
import { LawPage } from './LawPage'
import { Proposals } from './Proposals'
import { citationOf, Quotation } from './Quotation'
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
  excerpt: [
    { text: 'Người đi đò nộp:\n2. ' },
    { text: '<b>Xe máy</b>', marked: true },
    { text: ' trả theo bảng giá.' },
  ],
  shown: ['2'],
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

it('marks an article with what was done to it, and not to the others', async () => {
  const repeal = { ...link, articles: '2', repeals: true }
  const changed = { ...hit, text: { ...text, amended_by: [repeal, { ...link, id: 'c', articles: '9' }] } }
  await draw(<Quotation hit={{ ...changed, repealed: true, changed_by: [repeal] }} />)
  expect(screen.getByText(/Điều này đã bị bãi bỏ/).textContent).toContain('07/2026')
  expect(screen.queryByText(/có sửa đổi/)).toBeNull()
})

it('offers each earlier text’s proposals once, to correct or to decline', async () => {
  const effects = [
    { number: '5/2019', repeals: true, articles: '3–4', sentence: 'Bãi bỏ Điều 3 và Điều 4.' },
    { number: '6/2019' },
  ]
  const texts = [text, { ...text, id: 'b', number: '02/2020', effects: [{ number: '5/2019' }] }]
  const saveLaw = vi.fn<Calls['saveLaw']>(() => Promise.resolve({ id: 'a' }))
  const lawProposals = () => Promise.resolve({ texts: texts.map((one) => ({ ...one, effects })) })
  await draw(<Proposals texts={texts} />, { api: fakeApi<typeof lawCalls>({ lawProposals, saveLaw }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Xem đề xuất' }))
  const row = within(await screen.findByRole('group', { name: /5\/2019/ }))
  row.getByText('Bãi bỏ Điều 3 và Điều 4.')
  await userEvent.click(within(screen.getByRole('group', { name: /6\/2019/ })).getByRole('button', { name: 'Bỏ dòng' }))
  await userEvent.type(row.getByRole('textbox', { name: 'Từ ngày' }), '31/2/2027{Enter}')
  expect(saveLaw).not.toHaveBeenCalled()
  await userEvent.clear(row.getByRole('textbox', { name: 'Từ ngày' }))
  await userEvent.type(row.getByRole('textbox', { name: 'Từ ngày' }), '1/3/2027')
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await screen.findByDisplayValue('02/2020')
  await userEvent.click(screen.getByRole('button', { name: 'Bỏ đề xuất' }))
  await waitFor(() => expect(screen.queryByText(/Có đề xuất/)).toBeNull())
  expect(saveLaw.mock.calls.map(([saved]) => [saved.id, saved.effects])).toEqual([
    ['a', [{ number: '5/2019', repeals: true, articles: '3–4', from: '2027-03-01' }]],
    ['b', [{ number: '5/2019' }]],
  ])
})

it('closes a gap at the chosen paragraphs, and keeps the gaps that stay', () => {
  const last = { number: '5', text: 'Năm.' }
  const articles = [
    { number: '1', text: 'Một.\nĐiểu 22. Hai\nChữ hai.\nChữ ba.' },
    { heading: 'Chương II', text: '' },
    last,
  ]
  const draft = { ...text, articles, gaps: ['2–4', '6–…'] }
  expect(closeGaps(draft, {})).toMatchObject({ articles, open: draft.gaps, choices: [{ number: 2 }] })
  const closed = closeGaps(draft, { 2: '1', 3: '1' })
  expect(closed.open).toEqual(['4', '6–…'])
  expect(closed.articles).toEqual([
    { number: '1', text: 'Một.' },
    { number: '2', heading: 'Hai', text: 'Chữ hai.' },
    { number: '3', text: 'Chữ ba.' },
    ...articles.slice(1),
  ])
})

async function drop(draft: Partial<LawDraft>, texts: LawText[] = []) {
  const [saveLaw, onClose] = [vi.fn<Calls['saveLaw']>(() => Promise.reject(new Error('refused'))), vi.fn()]
  const api = fakeApi<typeof lawCalls>({ readLaw: () => Promise.resolve({ ...text, articles: [], ...draft }), saveLaw })
  await draw(<Adding files={[new File(['a'], 'a.docx')]} texts={texts} onClose={onClose} />, { api })
  await screen.findByLabelText('Tên văn bản')
  return { saveLaw, onClose }
}

it('asks before Escape discards a correction', async () => {
  const { onClose } = await drop({ effects: [{ number: '5/2019' }] })
  await userEvent.keyboard('{Escape}')
  expect(onClose).toHaveBeenCalledOnce()
  await userEvent.click(screen.getByRole('button', { name: 'Bỏ dòng' }))
  await userEvent.keyboard('{Escape}')
  await waitFor(() => expect(screen.getAllByRole('dialog')).toHaveLength(2))
  await userEvent.keyboard('{Escape}')
  await waitFor(() => expect(screen.getAllByRole('dialog')).toHaveLength(1))
  expect(onClose).toHaveBeenCalledOnce()
})

it('asks before skipping a file discards a correction', async () => {
  const { onClose } = await drop({ effects: [{ number: '5/2019' }] })
  await userEvent.click(screen.getByRole('button', { name: 'Bỏ dòng' }))
  await userEvent.click(screen.getByRole('button', { name: /^Bỏ qua/ }))
  await waitFor(() => expect(screen.getAllByRole('dialog')).toHaveLength(2))
  expect(onClose).not.toHaveBeenCalled()
})

it('leads to a wrong list of articles, and forgets a refusal once she corrects something', async () => {
  const { saveLaw } = await drop({ effects: [{ number: '5/2019', articles: '50-19' }] })
  const list = screen.getByRole('textbox', { name: /Các điều/ })
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await waitFor(() => expect(document.activeElement).toBe(list))
  expect(saveLaw).not.toHaveBeenCalled()
  fireEvent.change(list, { target: { value: 'Điều 5đ, từ 9 đến hết 50' } })
  await userEvent.keyboard('{Enter}')
  await waitFor(() => expect(saveLaw).toHaveBeenCalled())
  await screen.findByText('Chưa lưu được')
  await userEvent.type(list, '0')
  await waitFor(() => expect(screen.queryByText('Chưa lưu được')).toBeNull())
})

it('says what was saved when a file comes again, and adds a missing row only when told to', async () => {
  await drop({ unsaved: [{ number: '5/2019', repeals: true, sentence: 'Bãi bỏ 5/2019.' }] }, [{ ...text, own: true }])
  screen.getByText(/đã lưu trước đây/)
  expect(screen.queryByRole('group', { name: /5\/2019/ })).toBeNull()
  await userEvent.click(screen.getByRole('button', { name: 'Thêm dòng' }))
  within(screen.getByRole('group', { name: /5\/2019/ })).getByText('Bãi bỏ 5/2019.')
  expect(screen.queryByRole('button', { name: 'Thêm dòng' })).toBeNull()
})

it('cites an article with what has ended it', () => {
  const cited = 'Điều 2 Quy chế bến đò số 01/2020'
  const cite = (of: Partial<LawText>, changes: LawHit['changed_by'] = []) =>
    citationOf({ ...text, ...of }, { number: '2', changed_by: changes })
  expect(cite({}, [link])).toBe(cited)
  expect(cite({}, [{ ...link, repeals: true }])).toBe(`${cited} (điều này bị bãi bỏ từ ngày 01/09/2026 theo 07/2026)`)
  expect(cite({ replaced_by: [link] })).toBe(`${cited} (văn bản hết hiệu lực từ ngày 01/09/2026 theo 07/2026)`)
  expect(cite({ ends: '2025-12-31', expired: true })).toBe(`${cited} (văn bản hết hiệu lực sau ngày 31/12/2025)`)
})

it('marks a text that may have ended, and lets the administrator confirm that day', async () => {
  const [day, words] = ['2025-12-31', 'Quy chế này hết hiệu lực, trừ các trường hợp sau:']
  const unsure = { ...text, own: true, last_day: day, ends: day, may_have_ended: true, end_exceptions: words }
  expect(citationOf(unsure, { number: '2' })).toContain('(văn bản có thể đã hết hiệu lực sau ngày 31/12/2025)')
  const saveLaw = vi.fn<Calls['saveLaw']>(() => Promise.resolve({ id: 'a' }))
  const api = fakeApi<typeof lawCalls>({
    saveLaw,
    lawText: () => Promise.resolve({ text: unsure, parts: [] }),
    lawLibrary: () => Promise.resolve({ texts: [unsure] }),
    lawProposals: () => Promise.resolve({ texts: [] }),
  })
  await draw(<TextPage id="a" part={undefined} />, { api })
  await screen.findByText('Có thể đã hết hiệu lực')
  screen.getByText(words)
  await userEvent.click(screen.getByRole('button', { name: 'Sửa thông tin' }))
  await userEvent.click(await screen.findByRole('checkbox', { name: /Tôi đã kiểm tra/ }))
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await waitFor(() => expect(saveLaw.mock.lastCall?.[0]).toMatchObject({ id: 'a', last_day: day, ended_after: day }))
})

it('says what a withdrawal would bring back into force', async () => {
  const api = fakeApi<typeof lawCalls>({
    lawText: () => Promise.resolve({ text: { ...text, id: 'b', own: true }, parts: [] }),
    lawLibrary: () => Promise.resolve({ texts: [{ ...text, amended_by: [{ ...link, repeals: true }] }] }),
  })
  await draw(<TextPage id="b" part={undefined} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'Rút văn bản' }))
  await screen.findByText(/01\/2020.*lại hiện như còn hiệu lực/)
})

it('opens a cited article with Enter, and stays with the list if two are cited', async () => {
  const both = [hit, { ...hit, part: 4, number: '9' }]
  const searchLaw = vi.fn<Calls['searchLaw']>(({ question }) =>
    Promise.resolve({ cited: true, hits: question.includes(',') ? both : [hit] }),
  )
  const api = fakeApi<typeof lawCalls>({ searchLaw, lawLibrary: () => Promise.resolve({ texts: [text] }) })
  await draw(<LawPage />, { api })
  const before = location.pathname
  await userEvent.type(screen.getByLabelText(/Câu hỏi/), 'Điều 2,9{Enter}')
  await waitFor(() => expect(screen.getAllByRole('listitem')).toHaveLength(2))
  expect(location.pathname).toBe(before)
  await userEvent.keyboard('{Backspace}{Backspace}{Enter}')
  await waitFor(() => expect(location.pathname).toBe('/law/a/3'))
})
