import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, onTestFinished, vi } from 'vitest'
import { Problem } from '../../../base/api/problem'
import type { Search, Task } from '../../../base/api/types'
import { boat, boats, nodeState, schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { CopyPage } from './CopyPage'
import { entriesOf, nextOf, readLine, writeLine } from './entry'

const order = ['So Mã', 'Ten Họ và tên', 'NgayDen', 'GioRoi Ngày rời', 'GhiChu', 'DoTheo Đồ', 'TinhTrang'].map(readLine)
const record = boat({
  GioRoi: '2026-11-03T18:30:00Z',
  DoTheo: ['Chở gì: gạo: 2 tấn', 'lưới', 'Số bản (để bán: 1): 3', 'Nơi đến: để sau'],
})

it('gives what has a value, in order, as the official form takes it', () => {
  const entries = entriesOf(schema, boats, record, order, (field) => field.label.vi, ['Số bản (để bán: 1)'])
  expect(entries.map(({ label, text }) => `${label} = ${text}`)).toEqual([
    'Mã = TẠM-AAAA',
    'Họ và tên = Sao Mai',
    'NgayDen (vi) = 03/11/2026',
    'Ngày rời = 04/11/2026', // by the office's clock
    'Chở gì = gạo: 2 tấn',
    'Đồ = lưới',
    'Số bản (để bán: 1) = 3',
    'TinhTrang (vi) = Đã đến',
  ])
  const [first, second, third] = entries.map(({ key }) => key)
  expect(nextOf(entries, new Set([second ?? '']), second)?.key).toBe(third)
  expect(nextOf(entries, new Set(entries.slice(1).map(({ key }) => key)), entries.at(-1)?.key)?.key).toBe(first)
  expect(writeLine(readLine('Ten  Họ và tên '))).toBe('Ten Họ và tên')
})

const task = (id: string): Task => ({
  collection: 'boats',
  id,
  version: 'v1',
  who: id,
  code: id,
  about: '',
  status: null,
  missing: [],
  phone: '',
  due: null,
  next: null,
})

it('copies by Enter alone, goes to the code, and on to the next dossier; a refused code stays', async () => {
  const writeText = vi.fn(() => Promise.resolve())
  Object.defineProperty(window, 'isSecureContext', { value: true, configurable: true })
  const user = userEvent.setup()
  Object.defineProperty(navigator, 'clipboard', { value: { writeText }, configurable: true })
  onTestFinished(() => {
    Reflect.deleteProperty(window, 'isSecureContext')
    Reflect.deleteProperty(navigator, 'clipboard')
  })
  const register = {
    ...boats,
    id: 'portal_form',
    defaults: [{ HeThong: 'Cổng', ThuTu: ['Ten Họ và tên', 'GhiChu', 'NgayDen Ngày'] }],
  }
  const change = vi.fn((_c: string, id: string) => Promise.resolve(boat({}, { id })))
  change.mockImplementationOnce(() =>
    Promise.reject(
      new Problem('invalid', 422, '', [{ location: 'values.MaTrenCong', message: 'hồ sơ BL-1 đã có mã này' }]),
    ),
  )
  const api = fakeApi({
    today: vi.fn(() =>
      Promise.resolve({ as_of_ms: nodeState.now_ms, heaps: [], tasks: [task('b1'), task('b2')], total: 2 }),
    ),
    search: vi.fn((_c: string, { filters }: Search) => {
      const items = filters?.[0]?.value === 'H01.23-261223-0001' ? [boat({}, { id: 'b9', title: 'Sao Kim' })] : []
      return Promise.resolve({ items, total: items.length, next: null, as_of_ms: 0 })
    }),
    record: vi.fn((_c: string, id: string) =>
      Promise.resolve(boat({ Ten: `Thuyền ${id}` }, { id, title: `Thuyền ${id}` })),
    ),
    change,
  })
  await draw(<CopyPage schema={{ ...schema, collections: [boats, register] }} />, { api })
  await screen.findByRole('button', { name: /Chép tiếp: Họ và tên/ })
  await user.keyboard('{Enter}')
  await screen.findByRole('button', { name: /Chép tiếp: Ngày/ })
  await user.keyboard('{Enter}')
  await waitFor(() => expect(document.activeElement?.tagName).toBe('INPUT'))
  expect(writeText.mock.calls).toEqual([['Thuyền b1'], ['03/11/2026']])
  await user.paste('h01.23-261223-0001')
  await screen.findByText('hồ sơ BL-1 đã có mã này')
  expect((await screen.findByRole('link', { name: /Sao Kim/ })).getAttribute('href')).toContain('b9')
  await user.paste(' H01.23-261223-0002\n')
  await screen.findByRole('link', { name: 'Thuyền b2' })
  expect(change).toHaveBeenLastCalledWith('boats', 'b1', {
    version: 'v1',
    values: { MaTrenCong: 'H01.23-261223-0002' },
  })
  await waitFor(() => expect(document.activeElement?.textContent).toContain('Chép tiếp: Họ và tên'))
})

it('copies a fee as it was paid, and none that was refunded in full', () => {
  const fee = { amount: 'Ten', paid: '', officer: '', receipt: '', exemption: '', copies: '', pages: '' }
  const copied = (paid: number) =>
    entriesOf(schema, { ...boats, fee }, boat({ Ten: 8000 }, { paid }), [readLine('Ten')], () => '').map(
      ({ text }) => text,
    )
  expect([copied(5000), copied(0)]).toEqual([['5000'], []])
})
