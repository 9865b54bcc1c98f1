import { fireEvent, screen } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { openPhone } from './fixture'

it('says how many forms the office has returned, and names each with its kind and the reason', async () => {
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
  vi.stubGlobal('addEventListener', () => undefined)
  const listening = vi.spyOn(document, 'addEventListener').mockReturnValue()
  onTestFinished(() => {
    vi.unstubAllGlobals()
    listening.mockRestore()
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
})
