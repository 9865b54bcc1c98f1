import { resolve } from 'node:path'
import { fireEvent, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, onTestFinished, vi } from 'vitest'
import { Draft } from '../../../../../../node/server/citizens/phone/page/store.js'
import { cattle, damage, openPhone } from './fixture'

/** The page starts when it is imported, so each visit needs an address of its own. */
let visits = 0

/** Shows the page without a signal. */
async function openPage({ store, database }: Awaited<ReturnType<typeof openPhone>>) {
  await store.run((t) => t.set({ welcomed: true }))
  // Test files share one window, so the page must leave no listener in it, and no request that could still end.
  vi.stubGlobal('indexedDB', database)
  vi.stubGlobal('fetch', () => new Promise(() => undefined))
  vi.stubGlobal('matchMedia', () => ({ matches: false }))
  vi.stubGlobal('scrollTo', () => undefined)
  const listeners = new Map<string, () => void>()
  vi.stubGlobal('addEventListener', (name: string, listener: () => void) => listeners.set(name, listener))
  vi.spyOn(history, 'back').mockImplementation(() => {
    history.pushState({}, '')
    listeners.get('popstate')?.()
  })
  const listening = vi.spyOn(document, 'addEventListener').mockReturnValue()
  onTestFinished(() => {
    vi.unstubAllGlobals()
    listening.mockRestore()
    history.replaceState(null, '')
    document.querySelectorAll('main, link[rel=manifest]').forEach((element) => element.remove())
  })
  document.body.append(document.createElement('main'))
  visits += 1
  await import(/* @vite-ignore */ `/@fs${resolve('../../node/server/citizens/phone/page/app.js')}?visit=${visits}`)
}

it('names the returned forms, opens one, and saves its correction with no history entry for each key', async () => {
  const phone = await openPhone()
  const { save, send, province } = phone
  await save({ ChuHo: 'An' })
  await save({ ChuHo: 'Bình' })
  await send()
  province.settle('returned', true)
  await send()
  await openPage(phone)
  await screen.findByText('Xã trả lại 2 phiếu.')
  fireEvent.click(screen.getByRole('button', { name: /^Phiếu đã ghi/ }))
  const rows = await screen.findAllByText(/Xã trả lại: /)
  expect(rows.map(({ parentElement }) => parentElement?.textContent)).toEqual([
    'BìnhThiệt hại do thiên tai · Xã trả lại: trùng phiếu',
    'AnThiệt hại do thiên tai · Xã trả lại: trùng phiếu',
  ])

  await userEvent.click(screen.getByRole('button', { name: /^An/ }))
  await userEvent.click(await screen.findByRole('button', { name: 'Sửa và gửi lại' }))
  const name = await screen.findByLabelText('Chủ hộ')
  const replacing = vi.spyOn(history, 'replaceState')
  await userEvent.type(name, ' Văn Thử')
  await userEvent.click(screen.getByRole('button', { name: 'Lưu phiếu' }))
  await screen.findByText('1 phiếu chưa gửi.')
  expect(replacing).toHaveBeenCalledTimes(1)
  screen.getByText('Máy có thể tự xóa phiếu đang chờ.')
  screen.getByText('Xã trả lại 1 phiếu.')
  await userEvent.click(screen.getByRole('button', { name: 'Đã biết' }))
  await waitFor(() => expect(screen.queryByText(/Xã trả lại/)).toBeNull())
})

const rows = () => Array.from(document.querySelectorAll('main > button.row'), ({ textContent }) => textContent)
const press = async (name: string | RegExp) => userEvent.click(await screen.findByRole('button', { name }))

it('shows the requests below the danger and as text, and takes answers and corrections without a signal', async () => {
  const phone = await openPhone()
  const { send, province, clock } = phone
  province.definitions = [{ ...damage, id: 'danger', title: 'Báo nguy hiểm', hint: '' }, damage]
  province.questions = [cattle, { ...cattle, id: 'question:2', title: 'Rét hại', due_ms: 0, fields: [] }]
  province.more = 2
  province.newsMs = Date.UTC(2027, 0, 4, 1, 40)
  await send()
  const now = vi.spyOn(Date, 'now').mockReturnValue(clock.ms)
  onTestFinished(() => now.mockRestore())
  await openPage(phone)
  await screen.findByText('Tin của xã tới 8:40 hôm qua')
  screen.getByText('Xã còn 2 tin khác chưa hiện ở đây.')
  expect(rows().slice(0, 4)).toEqual([
    'Báo nguy hiểm›',
    'Gia súc chết rétTrả lời trước 17:00 hôm nay›',
    'Rét hạiChưa đọc›',
    'Thiệt hại do thiên taiMỗi hộ một phiếu›',
  ])

  await press(/^Gia súc/)
  await screen.findByText('Đếm <b>trâu</b>, bò.')
  await press('Gửi xã')
  await screen.findByText('Phiếu còn trống.')
  await userEvent.type(screen.getByLabelText('Trâu chết (con)'), '7')
  await press('Gửi xã')
  await press(/^Gia súc.*Chưa gửi/)
  await userEvent.type(await screen.findByLabelText('Bò chết (con)'), '0')
  await press('Gửi xã')
  await press(/^Rét hại/)
  await press('Tôi đã đọc')
  await press(/^Rét hại.*Đã đọc/)
  await screen.findByText('UBND xã Mẫu · 7:15 hôm qua')
  expect(screen.queryByRole('button', { name: 'Tôi đã đọc' })).toBeNull()

  await send()
  expect([...province.forms.values()].map(({ body }) => [body.form, body.answers.map(({ value }) => value)])).toEqual([
    ['question:1', ['7', '0']],
    ['question:2', []],
  ])
  expect(province.openings).toEqual([`A question:1?at=${clock.ms}`, `A question:2?at=${clock.ms}`])
})

it('keeps the draft of a closed question, and tells what became of an answer', async () => {
  const phone = await openPhone()
  const { send, province, store, newId, finish } = phone
  const begin = (title: string) => {
    const draft = new Draft(store, newId, { ...cattle, id: `question:${title}`, title, hamlet: 'A' })
    draft.content.typed['1'] = '4'
    return draft
  }
  await begin('Dở').write()
  await finish(begin('Muộn'))
  await send()
  province.settle('office', true, { fate: 'late' })
  await send()
  await openPage(phone)
  await screen.findByText('Xã đã nhận. Câu trả lời tới sau khi xã đã đóng câu hỏi.')
  await press('Đã biết')
  await waitFor(() => expect(screen.queryByText(/tới sau khi/)).toBeNull())
  await press(/^Dở.*Đang ghi dở/)
  await screen.findByText('Xã có thể đã đóng câu hỏi này.')
  await press('Gửi xã')
  await screen.findByText('1 phiếu chưa gửi.')
  await send()
  expect([...province.forms.values()].map(({ body }) => body.name)).toEqual(['Muộn', 'Dở'])
})

it("shows an answer that stays behind after a change to another hamlet's slip, and whose it is", async () => {
  const phone = await openPhone()
  const { send, province, store, newId, finish, scan, sender } = phone
  const draft = new Draft(store, newId, { ...cattle, hamlet: 'A' })
  draft.content.typed['1'] = '4'
  await finish(draft)
  province.slips = { first: 'withdrawn', other: 'B' }
  province.questions = [cattle]
  await scan('other')
  await send()
  await sender.settleScan(sender.foreign)
  province.refuse('forms', 400, 'invalid')
  await send()
  await openPage(phone)
  await screen.findByText(/Có phiếu tỉnh không nhận/)
  await press(/^Phiếu đã ghi/)
  await press(/Tỉnh không nhận trả lời của A/)
  await screen.findByText('Câu trả lời này là của A.')
  expect(screen.getByLabelText<HTMLInputElement>('Trâu chết (con)').value).toBe('4')
})
