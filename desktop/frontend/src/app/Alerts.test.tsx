import { screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { SessionProvider } from '../base/ui/session'
import { trouble, troubled } from '../testkit/troubles'
import { draw, fakeApi } from '../testkit/render'
import { useAlerts } from './Alerts'
import type { FakeApi } from '../testkit/calls'

const session = { secret: 's', officer: { id: 'o1', name: 'Lò Thị Hòa' }, passwordSet: true, byCode: false }

const Frame = ({ live = true }: { live?: boolean }) => (
  <SessionProvider value={{ session, signOut: () => undefined, lock: () => undefined, askPassword: () => undefined }}>
    <Board live={live} />
  </SessionProvider>
)

function Board({ live }: { live: boolean }) {
  const { above, indicator } = useAlerts(live)
  return (
    <>
      {above}
      <button type="button" onClick={indicator.open}>{`${indicator.count} more`}</button>
    </>
  )
}

const notices = ['một', 'hai'].map((id) => ({ id, at_ms: 0, vi: `Tin ${id}`, en: id }))
const unreadNotices = () => Promise.resolve(notices)
const damaged = troubled(trouble('Tạm thời chỉ xem được.', { gravity: 'failed', alert: 'banner' }))
const line = () => screen.getAllByRole('status')[0]?.textContent

it('puts nothing above the page while nothing must be done now, and counts the rest', async () => {
  await draw(<Frame />, { api: fakeApi({ unreadNotices }) })
  await screen.findByRole('button', { name: '2 more' })
  expect(line()).toBe('')
  expect(screen.queryByText(/Tin một/)).toBeNull()
})

it('has only the gravest above the page, and counts what that hides', async () => {
  await draw(<Frame live={false} />, { api: fakeApi({ unreadNotices, nodeStatus: damaged }) })
  await screen.findByRole('button', { name: '3 more' })
  expect(line()).toMatch(/^Chương trình Vùng Xa trên máy này không trả lời\.[^.]*\.$/)
})

it('lists everything in full from the line above the page', async () => {
  await draw(<Frame />, { api: fakeApi({ unreadNotices, nodeStatus: damaged }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Xem cần làm gì' }))
  const list = within(await screen.findByRole('dialog', { name: 'Thông báo' }))
  expect(await list.findByText(/Tạm thời chỉ xem được/)).toBeDefined()
  expect(list.getAllByRole('listitem')).toHaveLength(2)
})

it('closes the list when its last notice has been read', async () => {
  let unread = notices
  const readNotices = vi.fn<FakeApi['readNotices']>(() => {
    unread = []
    return Promise.resolve(undefined as never)
  })
  await draw(<Frame />, { api: fakeApi({ unreadNotices: () => Promise.resolve(unread), readNotices }) })
  await userEvent.click(await screen.findByRole('button', { name: '2 more' }))
  await userEvent.click(await screen.findByRole('button', { name: 'Đã đọc (2)' }))
  await screen.findByRole('button', { name: '0 more' })
  expect(readNotices.mock.calls[0]?.[0]).toEqual(['một', 'hai'])
  expect(screen.queryByRole('dialog')).toBeNull()
})

it('lists whatever trouble the node names, without a banner, and keeps quiet about a missing connection', async () => {
  const nodeStatus = troubled(
    trouble('Việc nền bị lỗi.', { gravity: 'failed' }),
    trouble('Chưa sao lưu.', { page: '/settings/backup' }),
    trouble('Chưa nối được.', { alert: 'none' }),
  )
  await draw(<Frame />, { api: fakeApi({ nodeStatus }) })
  const indicator = await screen.findByRole('button', { name: '2 more' })
  expect(line()).toBe('')
  await userEvent.click(indicator)
  const list = await screen.findByRole('dialog')
  const links = await within(list).findAllByRole('link')
  expect(links.map((link) => link.getAttribute('href'))).toEqual(['/machine', '/settings/backup'])
  expect(list.textContent).toMatch(/Việc nền bị lỗi.*Hãy sửa.*Chưa sao lưu/)
})

it('gives an officer only the advice that she can follow', async () => {
  const nodeStatus = troubled(trouble('Việc nền bị lỗi.'), trouble('Ổ đĩa sắp đầy.', { mender: 'officer' }))
  const usual = await fakeApi().session()
  await draw(<Frame />, {
    api: fakeApi({ nodeStatus, session: () => Promise.resolve({ ...usual, rights: ['read'] }) }),
  })
  await userEvent.click(await screen.findByRole('button', { name: '2 more' }))
  await screen.findByText('Hãy báo người quản trị.')
  expect(screen.getByRole('dialog').textContent).toMatch(/bị lỗi.Hãy báo người quản trị.*sắp đầy.Hãy sửa/)
  expect(screen.queryByRole('link')).toBeNull()
})

it('gives every officer the advice for a failure, since it may say what not to do', async () => {
  const nodeStatus = troubled(trouble('Tệp khóa bị hỏng.', { gravity: 'failed' }))
  const usual = await fakeApi().session()
  await draw(<Frame />, {
    api: fakeApi({ nodeStatus, session: () => Promise.resolve({ ...usual, rights: ['read'] }) }),
  })
  await userEvent.click(await screen.findByRole('button', { name: '1 more' }))
  expect(await screen.findByText('Hãy báo người quản trị. Hãy sửa.')).toBeDefined()
})
