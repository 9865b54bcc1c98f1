import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Rec } from '../../base/api/types'
import { draw, fakeApi } from '../../testkit/render'
import { UnmarkedAlert } from './UnmarkedAlert'
import { MarkingPage } from './MarkingPage'
import { RestrictedNote } from './RestrictedNote'

const box = { device: 'd1', name: 'Máy chính', self: false, marked: false, all_keys: false }
const markedBox = { ...box, marked: true, all_keys: true }

it('marks a machine after the password, and then warns that it alone holds the key', async () => {
  let office = { encrypts: false, province: false, machines: [box] }
  const marking = () => Promise.resolve({ offices: [office], exposed: 0, waiting: [] })
  const markMachine = vi.fn(() => {
    office = { ...office, encrypts: true, machines: [markedBox] }
    return marking()
  })
  await draw(<MarkingPage />, { api: fakeApi({ marking, markMachine }) })
  expect(await screen.findByText('Chưa đánh dấu máy nào')).toBeDefined()
  await userEvent.click(screen.getByRole('button', { name: 'Đánh dấu… Máy chính' }))
  await userEvent.type(await screen.findByLabelText(/Mật khẩu của bạn/), 'mật khẩu{Enter}')
  expect(await screen.findByText('Chỉ Máy chính giữ khóa')).toBeDefined()
  expect(markMachine).toHaveBeenCalledWith('d1', { marked: true, password: 'mật khẩu' })
})

it('offers no marking on an unmarked machine, and says where it is done', async () => {
  const obstacle = { vi: 'Hãy mở trang của máy đó.', en: '' }
  const offices = [{ encrypts: true, province: true, obstacle, machines: [markedBox, { ...box, device: 'd2' }] }]
  await draw(<MarkingPage />, {
    api: fakeApi({ marking: () => Promise.resolve({ offices, exposed: 0, waiting: [] }) }),
  })
  expect(await screen.findByText('Hãy mở trang của máy đó.')).toBeDefined()
  expect(screen.queryByRole('button', { name: /ánh dấu/ })).toBeNull()
})

it('names the marked machines on a locked record, and those that have not erased it', async () => {
  const waiting = [{ name: 'Máy ba', lost: false, program: '0.9' }]
  const recordEncryption = () => Promise.resolve({ encrypts: true, marked: [markedBox], waiting })
  await draw(<RestrictedNote record={{ id: 'r1', version: 'v', locked: true } as Rec} />, {
    api: fakeApi({ recordEncryption }),
  })
  expect(await screen.findByText('Máy chính')).toBeDefined()
  expect(screen.getByText(/Máy ba \(chạy bản 0\.9\)/)).toBeDefined()
})

it.each([
  { rights: ['manage'], leads: false, shown: /Chọn máy/ },
  { rights: ['read'], leads: true, shown: /nhờ người quản trị/ },
] as const)('asks whoever can choose the machine for complaints: $rights', async ({ rights, leads, shown }) => {
  const session = { ...(await fakeApi().session()), rights: [...rights], leads }
  const api = fakeApi({
    session: () => Promise.resolve(session),
    markingNeed: () => Promise.resolve({ unmarked: true }),
  })
  await draw(<UnmarkedAlert />, { api })
  expect(await screen.findByText(shown)).toBeDefined()
})
