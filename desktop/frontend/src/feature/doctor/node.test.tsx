import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { LiveContext } from '../../base/api/isLive'
import type { NodeState, Peer } from '../../base/api/types'
import { useAlerts } from '../../app/Alerts'
import { SessionProvider } from '../../base/ui/session'
import { Standing } from '../../feature/network/Standing'
import { nodeState } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { trouble, troubled } from '../../testkit/troubles'
import { DemoPage } from './DemoPage'
import { MachinePage } from './MachinePage'
import type { Diagnosis, HealthCheck } from './calls'

const session = { secret: 's', officer: { id: 'o1', name: 'Lò Thị Hòa' }, passwordSet: true, byCode: false }
const Bare = ({ live }: { live: boolean }) => useAlerts(live).above
const Alerts = ({ live }: { live: boolean }) => (
  <SessionProvider value={{ session, signOut: () => undefined, lock: () => undefined, askPassword: () => undefined }}>
    <Bare live={live} />
  </SessionProvider>
)

const peer = (more: Partial<Peer> = {}): Peer => ({
  device: 'p',
  name: 'Hộp xã',
  role: 'box',
  connected: true,
  cut: false,
  last_contact_ms: Date.UTC(2026, 10, 23, 2),
  why_not: null,
  ...more,
})
const unsent = { count: 12, oldest_ms: nodeState.now_ms - 3_600_000, carried: [] }

it.each<[string, Partial<NodeState>]>([
  ['Có mạng. Mọi việc đã tới tỉnh.', { peers: [peer()] }],
  [
    'Có mạng. Tỉnh chưa xác nhận đã nhận 2 tệp đính kèm.',
    { peers: [peer()], unsent: { ...unsent, count: 0, files: 2 } },
  ],
  ['Mất mạng từ 9:00. 12 việc đã lưu ở đây, chưa tới tỉnh.', { peers: [peer({ connected: false })], unsent }],
  ['Chưa nối được với tỉnh. Mọi việc đã tới tỉnh.', { peers: [peer({ connected: false, last_contact_ms: null })] }],
  [
    'Có mạng. 12 việc đã lưu ở đây, chưa tới tỉnh. Lâu nhất: 3 ngày. Đang mang đi, chưa tới nơi: Máy của Páo.',
    {
      peers: [peer()],
      unsent: {
        count: 12,
        oldest_ms: nodeState.now_ms - 3 * 86_400_000,
        carried: [{ name: 'Máy của Páo', count: 9, since_ms: 0 }],
      },
    },
  ],
  ['Mọi việc được lưu trên máy này.', { unsent }],
  [
    'Mất mạng từ 8:00. Mọi việc đã tới tỉnh.',
    { peers: [peer({ role: 'laptop' })], province_link: { state: 'down', since_ms: Date.UTC(2026, 10, 23, 1) } },
  ],
  [
    'Tỉnh chưa trả lời. 12 việc đã lưu ở đây, chưa tới tỉnh.',
    { peers: [peer()], unsent, province_link: { state: 'unanswered' } },
  ],
  ['Đã nối với máy chính. Mọi việc đã tới tỉnh.', { peers: [peer()], province_link: { state: 'unknown' } }],
  ['Có mạng. Mọi việc được lưu trên máy này.', { peers: [peer()], province: '', province_link: { state: 'down' } }],
  [
    'Máy chính đang khóa. Máy này đang gửi thẳng lên tỉnh. Tệp đính kèm chờ máy chính. Mọi việc đã tới tỉnh.',
    { peers: [peer({ role: 'province' })], main_away: { locked: true, sending: 'direct', records_only: true } },
  ],
  [
    'Mất mạng từ 9:00. Máy này chỉ được tự gọi lên tỉnh trong khoảng 22:00-05:30. 12 việc đã lưu ở đây, chưa tới tỉnh.',
    {
      peers: [peer({ connected: false })],
      unsent,
      main_away: { locked: false, sending: 'closed', records_only: true, hours: ['22:00-05:30'] },
    },
  ],
  [
    'Không nối được máy chính. 12 việc đã lưu ở đây, chưa tới tỉnh.',
    { peers: [peer({ role: 'laptop' })], unsent, main_away: { locked: false, sending: 'none', records_only: false } },
  ],
])('says in a sentence how the line is and what waits: %s', async (words, more) => {
  const api = fakeApi()
  await draw(<Standing node={{ ...nodeState, ...more }} />, { api })
  await waitFor(() =>
    expect(screen.getByRole('link').textContent.replace('.', '. ').replace(/ +/g, ' ').trim()).toBe(words),
  )
})

it.each([
  { main: true, province: 'connected', way: { office: 'true', province: 'true' } },
  { main: true, province: 'down', way: { office: 'true', province: 'false' } },
  { main: false, province: 'down', way: { office: 'false', province: 'false' } },
  { main: false, province: 'connected', way: { province: 'true' } },
] as const)(
  "draws how far a PC's saves get: main machine $main, province $province",
  async ({ main, province, way }) => {
    const peers = [peer({ role: 'box', connected: main })]
    const { container } = await draw(
      <Standing node={{ ...nodeState, role: 'laptop', peers, province_link: { state: province } }} />,
    )
    const stops = [...container.querySelectorAll<HTMLElement>('[data-stop]')]
    expect(Object.fromEntries(stops.map(({ dataset }) => [dataset.stop, dataset.reached]))).toEqual(way)
  },
)

it('says nothing of the connection while the node doesn’t answer', async () => {
  await draw(
    <LiveContext value={false}>
      <Standing node={nodeState} />
    </LiveContext>,
    { api: fakeApi() },
  )
  expect(screen.queryByRole('link')).toBeNull()
})

it('speaks above the page only of what needs a hand', async () => {
  const view = { name: 'kpi', state: 'computing', done: 1, unread: 0, position: 4, store: 4 } as const
  const alerts = () => screen.getAllByRole('status')[0]?.textContent
  const { rerender, unmount } = await draw(<Alerts live />, {
    api: fakeApi({ node: () => Promise.resolve({ ...nodeState, views: [view] }) }),
  })
  expect(alerts()).toBe('')
  rerender(<Alerts live={false} />)
  expect(screen.getByText(/không trả lời/)).toBeDefined()
  unmount()
  await draw(<Alerts live />, {
    api: fakeApi({
      nodeStatus: troubled(trouble('Kho dữ liệu có 2 chỗ hỏng', { alert: 'banner' })),
    }),
  })
  expect(await screen.findByText('Kho dữ liệu có 2 chỗ hỏng')).toBeDefined()
})

it('tells of the machine what someone may ask: lines, protection, what is being read', async () => {
  const says = {
    vi: 'Khóa nằm cùng đĩa với dữ liệu: ai lấy được đĩa thì mở được kho.',
    en: 'The key lies on the disk with the data: whoever takes the disk can open the store.',
  }
  const node = {
    ...nodeState,
    peers: [peer({ connected: false })],
    protection: { class: 'none', says, damaged: true, rotating: false },
    checking: { left: 300_000_000, total: 1_200_000_000 },
    views: [{ name: 'kpi', state: 'ready', done: 0, unread: 2, position: 4, store: 4 }],
  } satisfies NodeState
  await draw(<MachinePage />, { api: fakeApi({ node: () => Promise.resolve(node) }) })
  expect(await screen.findByText(says.vi)).toBeDefined()
  for (const words of [
    'mất kết nối',
    /Tệp khóa có chỗ hỏng/,
    /Đang kiểm tra kho dữ liệu: 75 %/,
    '2 hồ sơ bị hỏng, không có trong số liệu.',
  ])
    expect(screen.getByText(words)).toBeDefined()
})

const diagnosis: Diagnosis = {
  state: 'running',
  name: 'Hộp xã',
  kind: 'box',
  device: 'd1',
  office: 'Xã Mường Pồn',
  province: 'Tỉnh Điện Biên',
  version: 'v1.2.3',
  now_ms: nodeState.now_ms,
  disk_free_bytes: 2 ** 30,
  disk_total_bytes: 2 ** 33,
  store_read: true,
  unsent: 0,
  conflicts: 0,
  peers: [],
  checks: [{ id: 'disk', result: 'ok', finding: { vi: 'Ổ đĩa còn chỗ.', en: 'Room.' } }],
}

it('tries the network only when asked, and puts the fault and its advice first', async () => {
  const clock: HealthCheck = {
    id: 'clock',
    result: 'failed',
    finding: { vi: 'Đồng hồ chậm.', en: 'Slow.' },
    advice: { vi: 'Hãy sửa giờ.', en: 'Set it.' },
  }
  const nodeDoctor = vi.fn(() => Promise.resolve({ ...diagnosis, checks: [...diagnosis.checks, clock] }))
  await draw(<MachinePage />, { api: fakeApi({ nodeStatus: () => Promise.resolve(diagnosis), nodeDoctor }) })
  expect(await screen.findByText(/Chưa thấy vấn đề gì/)).toBeDefined()
  expect(screen.getByText('v1.2.3')).toBeDefined()
  expect(nodeDoctor).not.toHaveBeenCalled()
  await userEvent.click(screen.getByRole('button', { name: 'Kiểm tra máy' }))
  const rows = await screen.findAllByRole('listitem')
  expect(rows.map((row) => row.textContent)).toEqual(['LỗiĐồng hồ chậm.Hãy sửa giờ.', 'TốtỔ đĩa còn chỗ.'])
})

it('promises no delivery while the province refuses this machine, even if a colleague is connected', async () => {
  const province = peer({ device: 't', name: 'Máy chủ tỉnh', role: 'province', connected: false, refuses: true })
  const node = { ...nodeState, peers: [peer(), province], unsent }
  await draw(
    <>
      <Standing node={node} />
      <MachinePage />
    </>,
    { api: fakeApi({ node: () => Promise.resolve(node), nodeStatus: () => Promise.resolve(diagnosis) }) },
  )
  expect(await screen.findByText('từ chối máy này')).toBeDefined()
  expect(screen.getByText(/Máy chủ tỉnh không nhận máy này nữa/)).toBeDefined()
  expect(screen.getByText(/sẽ không tự gửi/)).toBeDefined()
})

it('says who can unlock the main machine, and where saves wait meanwhile', async () => {
  const away = { locked: true, sending: 'none', records_only: false } as const
  const node = { ...nodeState, peers: [peer({ connected: false })], main_away: away }
  const api = fakeApi({ node: () => Promise.resolve(node), nodeStatus: () => Promise.resolve(diagnosis) })
  await draw(<MachinePage />, { api })
  expect(await screen.findByText('Máy chính đang khóa.')).toBeDefined()
  expect(screen.getByText(/mật khẩu riêng của máy chính.*tờ khôi phục/)).toBeDefined()
  expect(screen.getByText(/việc đã lưu chờ máy chính, hoặc chuyển bằng USB/)).toBeDefined()
})

it('cuts a line of the demo and says that it is cut', async () => {
  let cut = false
  const cutLine = vi.fn((_: string, wanted: boolean) => {
    cut = wanted
    return Promise.resolve(undefined)
  })
  const node = () => Promise.resolve({ ...nodeState, demo: true, peers: [peer({ cut, connected: !cut })] })
  await draw(<DemoPage />, { api: fakeApi({ cutLine, node }) })
  const button = await screen.findByRole('button', { name: 'Cắt đường truyền: Hộp xã' })
  expect(screen.queryByText(/liên lạc lần cuối/)).toBeNull()
  await userEvent.click(button)
  expect(await screen.findByRole('button', { name: 'Nối lại đường truyền: Hộp xã' })).toBeDefined()
  expect(screen.getByText(/liên lạc lần cuối/)).toBeDefined()
  expect(cutLine).toHaveBeenCalledWith('p', true)
})

it('lets an administrator search for lost files, and accept their loss', async () => {
  let losses = { count: 2, files: [], mark: 'seen' }
  const lostFiles = () => Promise.resolve(losses)
  const acceptLostFiles = vi.fn(() => Promise.resolve((losses = { count: 0, files: [], mark: '' })))
  await draw(<MachinePage />, { api: fakeApi({ lostFiles, searchLostFiles: lostFiles, acceptLostFiles }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Tìm lại' }))
  await screen.findByText(/Không tìm thấy các tệp này/)
  await userEvent.click(screen.getByRole('button', { name: 'Chấp nhận mất tệp…' }))
  await userEvent.click(await screen.findByRole('button', { name: 'Chấp nhận mất tệp' }))
  await waitFor(() => expect(screen.queryAllByText('Tệp đính kèm bị mất: 2')).toEqual([]))
  expect(acceptLostFiles.mock.calls.flat()[0]).toBe('seen')
})
