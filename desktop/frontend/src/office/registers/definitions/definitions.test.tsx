import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test, vi } from 'vitest'
import { Problem } from '../../../base/api/problem'
import { useSearchPage } from '../../../base/api/queries'
import { Rollouts } from '../../../server/roadmap/Rollouts'
import { nodeState } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { CommunesBehind, registerOfFigure } from './CommunesBehind'
import { PendingRegisters } from './PendingRegisters'
import { RegisterPage } from './RegisterPage'
import type { Roadmap } from '../../../server/roadmap/calls'
import type { RegisterDelivery, RegisterDetail } from './calls'

const definition = { id: 'tinh_sat_lo', label: '<b>Sạt lở</b>', fields: [], counts: [] }
const commune = (name: string, row: Partial<RegisterDelivery>): RegisterDelivery => ({
  code: name,
  name,
  joined: true,
  sent: 2,
  using: 2,
  state: 'using',
  machines: [],
  ...row,
})
const detail: RegisterDetail = {
  draft: definition,
  sent: definition,
  revision: 'r1',
  version: 2,
  changed: false,
  communes: [
    commune('Bảo Lâm', {}),
    commune('Cô Ba', { sent: 1, using: 1 }),
    commune('Lý Bôn', { using: 1, state: 'waiting' }),
    commune('Yên Thổ', { state: 'too_old', machines: [{ name: 'Máy 2', program: '1.0', using: 0, state: 'too_old' }] }),
    commune('Nam Quang', { joined: false, using: 0, state: 'waiting' }),
  ],
}

test('each commune says how it stands, and those that need a hand come first', async () => {
  await draw(<RegisterPage id="tinh_sat_lo" />, { api: fakeApi({ definition: vi.fn(() => Promise.resolve(detail)) }) })
  expect(await screen.findByRole('heading', { name: '<b>Sạt lở</b>' })).toBeTruthy()
  const rows = screen.getAllByRole('row').map((row) => row.textContent)
  expect(rows.slice(1)).toEqual([
    expect.stringMatching(/Yên Thổ.*Máy 2: cần cập nhật.*Chương trình quá cũ/),
    expect.stringMatching(/Lý Bôn.*Bản 1.*Chờ nhận bản 2/),
    expect.stringMatching(/Cô Ba.*Chưa gửi bản mới/),
    expect.stringMatching(/Bảo Lâm.*Có bản mới nhất/),
  ])
  expect(screen.getByText(/1 xã chưa tham gia/)).toBeTruthy()
})

test('retiring a register asks first', async () => {
  const api = fakeApi({
    definition: vi.fn(() => Promise.resolve(detail)),
    retireDefinition: vi.fn(() => Promise.resolve(detail)),
  })
  await draw(<RegisterPage id="tinh_sat_lo" />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'Việc khác' }))
  await userEvent.click(await screen.findByRole('menuitem', { name: 'Ngừng dùng' }))
  expect(api.retireDefinition).not.toHaveBeenCalled()
  await userEvent.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Ngừng dùng' }))
  await waitFor(() => expect(api.retireDefinition).toHaveBeenCalledWith('tinh_sat_lo', true))
})

test('an office sees that records wait, and which version it goes on with', async () => {
  const pending = {
    waiting: [{ id: 'tinh_sat_lo', province: true, records: 7 }],
    unusable: [{ id: 'tinh_trau_bo', label: 'Trâu bò', version: 3, using: 2, too_old: true }],
  }
  await draw(<PendingRegisters />, { api: fakeApi({ pendingRegisters: vi.fn(() => Promise.resolve(pending)) }) })
  expect(await screen.findByText(/đang giữ 7 mục/)).toBeTruthy()
  expect(screen.getByText(/bản 3 của sổ “Trâu bò”.*cập nhật.*với bản 2/)).toBeTruthy()
})

test("a register's figures name the communes that lack its latest version, also to a viewer", async () => {
  expect(registerOfFigure('dossiers.received')).toBeUndefined()
  const communes = [commune('Cô Ba', { using: 1 }), commune('Lý Bôn', { using: 1 }), commune('Quảng Lâm', { using: 0 })]
  const session = await fakeApi().session()
  const api = fakeApi({
    node: () => Promise.resolve({ ...nodeState, role: 'province' }),
    session: () => Promise.resolve({ ...session, rights: ['figures'] }),
    communesBehind: vi.fn(() => Promise.resolve({ communes })),
  })
  await draw(<CommunesBehind register={registerOfFigure('tinh_sat_lo.tinh_1')} />, { api })
  expect(await screen.findByText(/chưa thấy sổ này ở Quảng Lâm\. Cô Ba, Lý Bôn còn dùng bản cũ[^.]*\.$/)).toBeTruthy()
  expect(api.communesBehind).toHaveBeenCalledWith('tinh_sat_lo')
  expect(screen.queryByRole('link')).toBeNull()
})

const wave = { size: 1, hard: 0, enough: 1, well: 0 }
const rollout = { id: 'w1', kind: 'register', subject: 'tinh_sat_lo/2', title: 'Sạt lở', state: 'going', current: true }
const roadmap = {
  rollouts: [
    { ...rollout, open: 1, waves: [wave, wave], policy: { work_days: 3 }, recipients: [], story: [], days: [] },
  ],
  communes: [],
  phases: [],
  releases: [],
} as unknown as Roadmap

test('a register says that its version goes out in waves', async () => {
  const api = fakeApi({ definition: () => Promise.resolve(detail), roadmap: () => Promise.resolve(roadmap) })
  await draw(<RegisterPage id="tinh_sat_lo" />, { api })
  expect(await screen.findByText(/Bản 2 được gửi theo đợt: đợt 1 trên 2/)).toBeTruthy()
})

test('its rollout does not promise to take the version back', async () => {
  await draw(<Rollouts page={roadmap} />)
  await userEvent.click(screen.getByRole('button', { name: 'Ngừng gửi' }))
  expect(await screen.findByText(/vẫn giữ và dùng nó/)).toBeTruthy()
})

test('the list of a register that has just arrived waits for its index without an error', async () => {
  const errors: unknown[] = []
  function List() {
    const { data, error } = useSearchPage('tinh_sat_lo', {})
    if (error !== null) errors.push(error)
    return data && <p>ready</p>
  }
  const api = fakeApi()
  vi.mocked(api.search).mockRejectedValueOnce(new Problem('unavailable', 503, 'indexing'))
  await draw(<List />, { api })
  await screen.findByText('ready')
  expect(errors).toEqual([])
})
