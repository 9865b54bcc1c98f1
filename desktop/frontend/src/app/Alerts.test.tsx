import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { NoticeBoard } from '../base/ui/alerts'
import { MessagesPage } from '../office/dossiers/reception/today/QueueRows'
import type { Report, ReportPage } from '../office/reports/calls'
import { schema } from '../testkit/pack'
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
  const board = useAlerts(live)
  return (
    <NoticeBoard value={board.notices}>
      {board.above}
      <main>
        <MessagesPage schema={schema} />
      </main>
    </NoticeBoard>
  )
}

const notices = ['một', 'hai'].map((id) => ({ id, at_ms: 0, vi: `Tin ${id}`, en: id }))
const unreadNotices = () => Promise.resolve(notices)
const damaged = troubled(trouble('Tạm thời chỉ xem được.', { gravity: 'failed', alert: 'banner' }))
const line = () => screen.getAllByRole('status')[0]?.textContent

it('puts notices into the queue, and nothing above the page', async () => {
  await draw(<Frame />, { api: fakeApi({ unreadNotices }) })
  await within(screen.getByRole('main')).findByText(/Tin một/)
  expect(line()).toBe('')
  await userEvent.click(screen.getByRole('button', { name: 'Thông báo 2 thông báo', expanded: true }))
  expect(screen.queryByText(/Tin một/)).toBeNull()
})

it('has only the gravest banner above the page, and a count that opens the others', async () => {
  await draw(<Frame live={false} />, { api: fakeApi({ unreadNotices, nodeStatus: damaged }) })
  const others = await screen.findByRole('button', { name: '1 cảnh báo khác' })
  expect(line()).toMatch(/^Chương trình Vùng Xa trên máy này không trả lời\.[^.]*\.$/)
  await userEvent.click(others)
  const list = await screen.findByRole('dialog', { name: 'Cảnh báo' })
  await within(list).findByText(/Tạm thời chỉ xem được/)
  expect(list.textContent).toContain('không trả lời')
  expect(list.textContent).not.toContain('Tin một')
})

it("opens a brief banner's advice", async () => {
  await draw(<Frame />, { api: fakeApi({ nodeStatus: damaged }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Xem cần làm gì' }))
  expect(await within(await screen.findByRole('dialog')).findByText(/Hãy sửa/)).toBeDefined()
})

it.each([
  { unreported: true, waiting: false, shown: true },
  { unreported: false, waiting: true, shown: true },
  { unreported: false, waiting: false, shown: false },
])(
  'folds a disaster behind a graver banner only without unseen casualties: %o',
  async ({ unreported, waiting, shown }) => {
    const report = { id: 'r', title: 'Lũ quét', disaster: true, due_ms: 2, sent_ms: 1 } as Report
    const api = fakeApi({
      nodeStatus: damaged,
      schema: () => Promise.resolve({ ...schema, pack: { ...schema.pack, id: 'commune' } }),
      reports: () => Promise.resolve([report]),
      report: () =>
        Promise.resolve({ report, acknowledgement: { waiting, by: 'Lan' }, disaster: { unreported } } as ReportPage),
    })
    await draw(<Frame live={false} />, { api })
    await waitFor(() => expect(line()?.includes('Lũ quét')).toBe(shown))
    await screen.findByText(`${shown ? 1 : 2} cảnh báo khác`)
    expect(line()).toContain('không trả lời')
  },
)

it('empties the queue and keeps the focus when its last notice has been read', async () => {
  let unread = notices
  const readNotices = vi.fn<FakeApi['readNotices']>(() => {
    unread = []
    return Promise.resolve(undefined as never)
  })
  await draw(<Frame />, { api: fakeApi({ unreadNotices: () => Promise.resolve(unread), readNotices }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Đã đọc (2)' }))
  await screen.findByText('Không có việc nào.')
  expect(readNotices.mock.calls[0]?.[0]).toEqual(['một', 'hai'])
  await waitFor(() => expect(document.activeElement?.tagName).toBe('H1'))
})

it('lists whatever trouble the node names, without a banner, and keeps quiet about a missing connection', async () => {
  const nodeStatus = troubled(
    trouble('Việc nền bị lỗi.', { gravity: 'failed' }),
    trouble('Chưa sao lưu.', { page: '/settings/backup' }),
    trouble('Chưa nối được.', { alert: 'none' }),
  )
  await draw(<Frame />, { api: fakeApi({ nodeStatus }) })
  await screen.findByText('2 thông báo')
  expect(line()).toBe('')
  const list = screen.getByRole('main')
  const links = await within(list).findAllByRole('link')
  expect(links.map((link) => link.getAttribute('href'))).toEqual(['/machine', '/settings/backup'])
  expect(list.textContent).toMatch(/Việc nền bị lỗi.*Hãy sửa.*Chưa sao lưu/)
})

it('says above the first page that there is no backup, and elsewhere only among the notices', async () => {
  const api = fakeApi({ nodeStatus: troubled(trouble('Chưa sao lưu lần nào.', { alert: 'today' })) })
  const { unmount } = await draw(<Frame />, { api })
  await waitFor(() => expect(line()).toContain('Chưa sao lưu lần nào.'))
  unmount()
  history.replaceState(null, '', '/settings')
  await draw(<Frame />, { api })
  await screen.findByText('1 thông báo')
  expect(line()).toBe('')
})

it('gives an officer only the advice that she can follow', async () => {
  const nodeStatus = troubled(trouble('Việc nền bị lỗi.'), trouble('Ổ đĩa sắp đầy.', { mender: 'officer' }))
  const usual = await fakeApi().session()
  await draw(<Frame />, {
    api: fakeApi({ nodeStatus, session: () => Promise.resolve({ ...usual, rights: ['read'] }) }),
  })
  await screen.findByText('Hãy báo người quản trị.')
  expect(screen.getByRole('main').textContent).toMatch(/bị lỗi.Hãy báo người quản trị.*sắp đầy.Hãy sửa/)
  expect(screen.queryByRole('link')).toBeNull()
})

it('gives every officer the advice for a failure, since it may say what not to do', async () => {
  const nodeStatus = troubled(trouble('Tệp khóa bị hỏng.', { gravity: 'failed' }))
  const usual = await fakeApi().session()
  await draw(<Frame />, {
    api: fakeApi({ nodeStatus, session: () => Promise.resolve({ ...usual, rights: ['read'] }) }),
  })
  expect(await screen.findByText('Hãy báo người quản trị. Hãy sửa.')).toBeDefined()
})
