import { fireEvent, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, onTestFinished, vi } from 'vitest'
import { openPhone } from './fixture'

it('names the returned forms, opens one, and saves its correction with no history entry for each key', async () => {
  const { save, send, province, store, database } = await openPhone()
  await save({ ChuHo: 'An' })
  await save({ ChuHo: 'Bình' })
  await send()
  province.settle('returned', true)
  await send()
  await store.run((t) => t.set({ welcomed: true }))
  // Test files share one window, so the page must leave no listener in it, and no request that could still end.
  vi.stubGlobal('indexedDB', database)
  vi.stubGlobal('fetch', () => new Promise(() => undefined))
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
  await import('../../../../../../node/server/citizens/phone/page/app.js')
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
