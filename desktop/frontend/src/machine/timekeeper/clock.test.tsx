import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { ClockCard, ClockQuestion } from './Clock'
import type { ClockState } from './calls'

const at = (text: string) => Date.parse(`${text}+07:00`)
const today = at('2026-12-30T08:15')
const trusted: ClockState = { now_ms: today, system_ms: today, earliest_ms: at('2026-01-01T00:00'), may_set: true }
const noBattery: ClockState = {
  ...trusted,
  doubt: 'before_program',
  lags: true,
  now_ms: at('2026-12-29T17:00'),
  system_ms: at('2009-01-01T00:02'),
}

function nodeWith(clock: ClockState) {
  let now = clock
  return fakeApi({
    clock: vi.fn(() => Promise.resolve(now)),
    setClock: vi.fn(() => Promise.resolve((now = trusted))),
  })
}

it('offers no date that it knows to be wrong, and takes a typed one', async () => {
  const { api } = await draw(<ClockQuestion />, { api: nodeWith(noBattery) })
  await screen.findByText('Hôm nay là ngày nào?')
  expect(screen.getAllByRole('button')).toHaveLength(1)
  const field = screen.getByLabelText('Ngày và giờ lúc này')
  await userEvent.type(field, '{Escape}30/12/2027{Enter}')
  await screen.findByText(/Hãy gõ đủ ngày/, { selector: 'li' })
  await userEvent.type(field, ' 8h15{Enter}')
  await screen.findByText(/tới 366 ngày/)
  await userEvent.clear(field)
  await userEvent.type(field, '30/12/2026 8h15{Enter}')
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(vi.mocked(api.setClock).mock.calls).toEqual([[today]])
})

it('takes the peer’s time as it is at the click, and no stray Enter', async () => {
  const connected = (ms: number) => ({ ...noBattery, peer: { name: 'Máy chính', time_ms: ms } })
  const { api } = await draw(<ClockQuestion />, { api: nodeWith(connected(today)) })
  await screen.findByText('Hôm nay có phải là thứ Tư, ngày 30 tháng 12 năm 2026 không?')
  await userEvent.keyboard('{Enter}')
  vi.mocked(api.clock).mockResolvedValueOnce(connected(today + 50_000))
  await userEvent.click(screen.getByRole('button', { name: /08:15.*Theo Máy chính/ }))
  await waitFor(() => expect(vi.mocked(api.setClock).mock.calls).toEqual([[today + 50_000]]))
})

it('goes on saying that another machine contradicts the answer', async () => {
  const peer = { name: 'Máy chính', time_ms: today }
  await draw(<ClockQuestion />, { api: nodeWith({ ...trusted, now_ms: at('2027-12-30T08:15'), peer }) })
  await screen.findByText(/đang là 30.12.2027 08:15, nhưng ở Máy chính là 30.12.2026 08:15/)
  expect(screen.queryByRole('dialog')).toBeNull()
})

it('leads with the date on which the system and a peer agree', async () => {
  const peer = { name: 'Máy chính', time_ms: today }
  const api = nodeWith({ ...trusted, doubt: 'jumped', now_ms: at('2027-12-30T08:15'), peer })
  await draw(<ClockQuestion />, { api })
  expect((await screen.findByRole('button', { name: /^Đúng/ })).textContent).toContain('năm 2026')
})

it('only tells someone who may not answer', async () => {
  await draw(<ClockQuestion />, { api: nodeWith({ ...noBattery, may_set: false }) })
  await screen.findByText(/Hãy báo người quản trị/)
  expect(screen.queryByRole('dialog')).toBeNull()
})

it('lets a wrong answer be taken back', async () => {
  const { api } = await draw(<ClockCard />, { api: nodeWith({ ...trusted, now_ms: at('2027-12-30T08:15') }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Sửa ngày giờ…' }))
  await userEvent.click(await screen.findByRole('button', { name: /Theo đồng hồ của máy này/ }))
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(api.setClock).toHaveBeenCalledWith(today)
})

it('asks under a foreign time zone, and offers the hour that the machine displays', async () => {
  const meant = at('2026-12-30T23:15')
  const pacific = { ...trusted, now_ms: meant, system_ms: meant, zone_shift_ms: -15 * 3_600_000 }
  const { api } = await draw(<ClockQuestion />, { api: nodeWith(pacific) })
  await screen.findByText(/không đặt múi giờ Việt Nam/)
  screen.getByRole('button', { name: /23:15.*Theo đồng hồ/ })
  await userEvent.click(screen.getByRole('button', { name: /08:15.*trên màn hình/ }))
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(vi.mocked(api.setClock).mock.calls).toEqual([[today]])
})

it('tells an administrator how many offices contradict the server', async () => {
  const peer = { name: 'Máy chính, Xã Mẫu', time_ms: at('2026-12-30T08:45') }
  await draw(<ClockQuestion />, { api: nodeWith({ ...trusted, doubt: 'differs_from_peer', offices: 12, peer }) })
  await screen.findByText(/phần lớn các đơn vị vừa liên lạc \(12 đơn vị\)/)
  screen.getByRole('button', { name: /08:45.*Xã Mẫu/ })
})
