import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, onTestFinished, vi } from 'vitest'
import { Problem } from '../../base/api/problem'
import type { StickContents, StickPlaces } from '../../base/api/types'
import { nodeState } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { StickPage } from './StickPage'
import type { ProvinceCommunes } from '../../server/province/calls'
import type { StickFile, StickSwapped } from './calls'

const path = '/media/canbo/USB'
const places: StickPlaces = {
  ready: true,
  sticks: [{ path, label: 'USB', free: 3 * 1024 ** 3 }],
  readers: [
    { device: 'p', name: 'Máy chủ tỉnh', role: 'province', connected: false, key: true, carried: 12, proposed: true },
    { device: 'l', name: 'Máy xách tay', role: 'laptop', connected: true, key: true, carried: 0, proposed: false },
    { device: 'o', name: 'Máy cũ', role: 'box', connected: false, key: false, carried: 0, proposed: false },
  ],
}
const file: StickFile = {
  name: 'VXABCDEF.VXB',
  size: 2048,
  modified_ms: 0,
  state: 'ready',
  says: { vi: 'Gửi cho máy này; bấm nút để nhận.', en: 'For this device.' },
  by: 'Máy chủ tỉnh',
  to: [],
  readers: 1,
  part: 1,
  last: true,
  entries: 7,
  refused: [],
}
const contents: StickContents = { path, free: 1, files: [file] }
const done: StickSwapped = {
  path,
  entries: 7,
  receipts: 1,
  files: [{ ...file, state: 'taken', says: { vi: 'Đã nhận.', en: 'Taken in.' } }],
  written: [
    {
      device: 'p',
      name: 'Máy chủ tỉnh',
      files: ['VXBBBBBB.VXB'],
      bytes: 4096,
      entries: 300,
      attachments: 2,
      more: true,
      problem: null,
      read_only: false,
    },
  ],
}

function open(more: Parameters<typeof fakeApi>[0] = {}) {
  const swapStick = vi.fn(() => Promise.resolve(done))
  const api = fakeApi({
    sticks: () => Promise.resolve(places),
    stick: () => Promise.resolve(contents),
    swapStick,
    ...more,
  })
  return { swapStick, drawn: draw(<StickPage />, { api }) }
}

it('shows what the only stick carries, and proposes whom no line reaches', async () => {
  await open().drawn
  expect(await screen.findByText('từ Máy chủ tỉnh')).toBeDefined()
  expect(screen.getByText('7 lần lưu · 2 KB')).toBeDefined()
  expect(screen.getByRole<HTMLInputElement>('checkbox', { name: 'Máy chủ tỉnh' }).checked).toBe(true)
  expect(screen.getByRole<HTMLInputElement>('checkbox', { name: 'Máy xách tay' }).checked).toBe(false)
  expect(screen.getByRole<HTMLInputElement>('checkbox', { name: 'Máy cũ' }).disabled).toBe(true)
  expect(screen.getByText('mất kết nối · 12 việc đã gửi bằng USB, máy đó chưa xác nhận')).toBeDefined()
})

it('does both ways with one button, by keyboard, and says what came of it', async () => {
  const { swapStick, drawn } = open()
  await drawn
  const button = await screen.findByRole('button', { name: 'Nhận từ USB và ghi lên USB' })
  button.focus()
  await userEvent.keyboard('{Enter}')
  expect(await screen.findByText('Đã nhận 7 lần lưu mới và 1 xác nhận.')).toBeDefined()
  expect(swapStick).toHaveBeenCalledWith({ path, to: ['p'] })
  expect(
    screen.getByText(/Đã ghi cho Máy chủ tỉnh: 300 lần lưu, 4 KB\. Kèm 2 tệp đính kèm\. Chưa đủ chỗ/),
  ).toBeDefined()
  await userEvent.click(screen.getByRole('checkbox', { name: 'Chỉ ghi phần mà USB trước không còn chỗ' }))
  await userEvent.click(button)
  await waitFor(() => expect(swapStick).toHaveBeenLastCalledWith({ path, to: ['p'], go_on: true }))
})

it('takes a path that is typed, and asks for a stick where there is none', async () => {
  const stick = vi.fn(() => Promise.resolve({ ...contents, files: [] }))
  const { swapStick, drawn } = open({ sticks: () => Promise.resolve({ ...places, sticks: [] }), stick })
  await drawn
  expect((await screen.findByRole<HTMLButtonElement>('button', { name: 'Nhận từ USB và ghi lên USB' })).disabled).toBe(
    true,
  )
  await userEvent.type(screen.getByRole('textbox'), '/srv/usb{Enter}')
  await waitFor(() => expect(swapStick).toHaveBeenCalledWith({ path: '/srv/usb', to: ['p'] }))
})

it('says that a stick brings nothing, and once why nothing was written', async () => {
  const empty: StickSwapped = {
    path,
    entries: 0,
    receipts: 0,
    files: [],
    written: [
      {
        device: 'p',
        name: 'Máy chủ tỉnh',
        files: [],
        bytes: 0,
        entries: 0,
        attachments: 0,
        more: true,
        read_only: false,
        problem: { vi: 'USB hết chỗ, chưa ghi được gì.', en: 'The stick is full.' },
      },
    ],
  }
  await open({ swapStick: () => Promise.resolve(empty) }).drawn
  await userEvent.click(await screen.findByRole('button', { name: 'Nhận từ USB và ghi lên USB' }))
  expect(await screen.findByText('USB không có dữ liệu gửi cho máy này.')).toBeDefined()
  expect(screen.getByText('Máy chủ tỉnh: USB hết chỗ, chưa ghi được gì.')).toBeDefined()
  expect(screen.queryByText(/Chưa đủ chỗ/)).toBeNull()
})

it('says why saves were left off a drive, and calls it done only in part', async () => {
  const withheld = [{ vi: 'Một số lần lưu phải chờ chuyến sau.', en: 'Some saves need another trip.' }]
  const written = done.written.map((one) => ({ ...one, more: false, withheld }))
  await open({ swapStick: () => Promise.resolve({ ...done, files: [], written }) }).drawn
  await userEvent.click(await screen.findByRole('button', { name: /Nhận/ }))
  expect(await screen.findByText('Xong một phần. Có thể rút USB.')).toBeDefined()
  expect(screen.getAllByText(/phải chờ chuyến sau/)).toHaveLength(written.length)
})

it('does not call a stick done of which a file has to be brought again', async () => {
  const short: StickFile = {
    ...file,
    state: 'short',
    says: { vi: 'Thiếu phần cuối của tệp.', en: 'The end of the file is missing.' },
  }
  await open({ swapStick: () => Promise.resolve({ ...done, files: [short], written: [] }) }).drawn
  await userEvent.click(await screen.findByRole('button', { name: /Nhận/ }))
  expect(await screen.findByText('Xong một phần. Có thể rút USB.')).toBeDefined()
})

it('warns of a stick that is the machine’s own disk', async () => {
  const note = { vi: 'Đường dẫn này nằm cùng ổ đĩa với nút.', en: 'This path is on the node’s own disk.' }
  await open({ stick: () => Promise.resolve({ ...contents, note }) }).drawn
  expect(await screen.findByText(note.vi)).toBeDefined()
})

it('says nothing more of the last place once another is typed', async () => {
  const swapStick = vi.fn(() => Promise.reject(new Problem('invalid', 422, 'Không có thư mục này.')))
  const { drawn } = open({ swapStick })
  await drawn
  await userEvent.type(await screen.findByRole('textbox'), '/srv/ubs{Enter}')
  expect(await screen.findByText('Không có thư mục này.')).toBeDefined()
  await userEvent.type(screen.getByRole('textbox'), '2')
  expect(screen.queryByText('Không có thư mục này.')).toBeNull()
})

it('certifies a request to join in a folder that the server does not find by itself', async () => {
  let asks = ['Xã Lũng Cú']
  const certify = vi.fn(() => {
    asks = []
    return Promise.resolve({ certified: 1, answers: 1, problems: [] })
  })
  const province: ProvinceCommunes = {
    name: 'Tỉnh Tuyên Quang',
    address: '10.0.0.1',
    key: 'here',
    ports: [],
    open_ms: null,
    admits: true,
    requests: 0,
    communes: [],
  }
  await open({
    sticks: () => Promise.resolve({ ...places, sticks: [] }),
    stick: () => Promise.resolve({ ...contents, files: [], asks }),
    province: () => Promise.resolve(province),
    certify,
  }).drawn
  await userEvent.type(await screen.findByRole('textbox'), '/srv/usb')
  await userEvent.click(await screen.findByRole('button', { name: 'Chứng nhận' }))
  expect(await screen.findByText(/Đã chứng nhận 1 văn phòng/)).toBeDefined()
  expect(certify).toHaveBeenCalledExactlyOnceWith({ passphrase: '', stick: '/srv/usb' })
  await waitFor(() => expect(screen.queryByRole('button', { name: 'Chứng nhận' })).toBeNull())
  expect(screen.getByText('USB chưa có tệp đồng bộ nào.')).toBeDefined() // It does carry the answer.
})

it('proposes no commune’s ordinary PC at a province', async () => {
  const readers = places.readers.slice(1).map((reader) => ({ ...reader, key: true, proposed: true }))
  await open({
    node: () => Promise.resolve({ ...nodeState, role: 'province' as const }),
    sticks: () => Promise.resolve({ ...places, readers }),
  }).drawn
  const ticked = (name: string) => screen.getByRole<HTMLInputElement>('checkbox', { name }).checked
  await waitFor(() => expect([ticked('Máy cũ'), ticked('Máy xách tay')]).toEqual([true, false]))
})

it('says why an officer can’t certify a request to join', async () => {
  await open({
    stick: () => Promise.resolve({ ...contents, asks: ['Xã Lũng Cú'] }),
    province: () => Promise.reject(new Problem('forbidden', 403, 'Bạn không có quyền quản trị.')),
  }).drawn
  expect(await screen.findByText(/không có quyền quản trị/)).toBeDefined()
})

it('does not report two zeros for a drive that may have brought attachments', async () => {
  await open({ swapStick: () => Promise.resolve({ ...done, entries: 0, receipts: 0 }) }).drawn
  await userEvent.click(await screen.findByRole('button', { name: /Nhận/ }))
  expect(await screen.findByText(/kể cả tệp đính kèm/)).toBeDefined()
})

function openAtLargeProvince() {
  const readers = ['Đồng Văn', 'Khâu Vai', ...Array.from({ length: 180 }, (_, i) => `Số ${i}`)].map((name) => ({
    ...{ device: name, name: `Máy chính, Xã ${name}`, commune: name, role: 'box' as const, key: true, carried: 0 },
    ...{ connected: false, proposed: false, uses_drives: name === 'Khâu Vai' },
  }))
  return open({
    node: () => Promise.resolve({ ...nodeState, role: 'province' }),
    sticks: () => Promise.resolve({ ...places, readers }),
  })
}

it('proposes the communes that use drives among many, and finds the others without accents', async () => {
  const { swapStick, drawn } = openAtLargeProvince()
  await drawn
  await screen.findByRole('checkbox', { name: 'Máy chính, Xã Khâu Vai', checked: true })
  expect(screen.getAllByRole('checkbox')).toHaveLength(1)
  await userEvent.type(screen.getByLabelText('Tìm xã hoặc máy'), 'DONG van{Enter}')
  expect(swapStick).not.toHaveBeenCalled()
  await userEvent.click(screen.getByRole('checkbox'))
  await userEvent.clear(screen.getByLabelText('Tìm xã hoặc máy'))
  expect(screen.getAllByRole('checkbox', { checked: true })).toHaveLength(2)
  await userEvent.click(screen.getByRole('button', { name: 'Nhận từ USB và ghi lên USB' }))
  expect(swapStick).toHaveBeenCalledWith({ path, to: ['Đồng Văn', 'Khâu Vai'] })
})

it('proposes only the commune that its address names', async () => {
  history.replaceState(null, '', '/stick?commune=Số 7')
  onTestFinished(() => history.replaceState(null, '', '/'))
  await openAtLargeProvince().drawn
  await screen.findByRole('checkbox', { name: 'Máy chính, Xã Số 7', checked: true })
  expect(screen.getAllByRole('checkbox', { checked: true })).toHaveLength(1)
})
