import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Schemas } from '../../../base/api/calls'
import { Problem } from '../../../base/api/problem'
import { AlertBoard } from '../../../base/ui/alerts'
import { nodeState } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { Emergencies } from './Emergencies'
import type { FakeApi } from '../../../testkit/calls'

const emergencies = ['1', '2'].map((id) => ({
  id,
  report: 'r',
  title: 'Lũ quét',
  commune: id,
  name: `Xã ${id}`,
  sent_ms: 0,
  summary: { vi: `${id} người chết`, en: `${id} dead` },
  answers: [`a${id}`],
}))
const casualties = { summary: { vi: '3 người chết, 0 người mất tích', en: '' } } as Schemas['Casualties']
const atProvince: Partial<FakeApi> = {
  node: () => Promise.resolve({ ...nodeState, role: 'province' }),
  emergencies: () => Promise.resolve({ casualties, emergencies }),
}

it('acknowledges only the answers shown for one commune', async () => {
  const acknowledgeEmergency = vi.fn<FakeApi['acknowledgeEmergency']>(() => Promise.resolve({ emergencies }))
  await draw(<Emergencies />, { api: fakeApi({ ...atProvince, acknowledgeEmergency }) })
  await userEvent.dblClick(within(await screen.findByRole('group', { name: 'Xã 2' })).getByRole('button'))
  expect(acknowledgeEmergency.mock.calls).toEqual([[{ report: 'r', commune: '2', answers: ['a2'] }]])
})

it('tells a viewer the numbers, and offers nothing that she may not do', async () => {
  const session: FakeApi['session'] = async () => ({ ...(await fakeApi().session()), rights: ['figures'] })
  await draw(<Emergencies />, { api: fakeApi({ ...atProvince, session }) })
  await screen.findByText('2 tin khẩn về thiên tai. Tổng cộng: 3 người chết, 0 người mất tích.')
  expect(screen.queryByRole('button')).toBeNull()
  expect(screen.queryByRole('link')).toBeNull()
})

it('keeps the alarm if the centre could not be told', async () => {
  const acknowledgeEmergency = vi.fn<FakeApi['acknowledgeEmergency']>().mockResolvedValue({ emergencies })
  const notice = { title: '', joined: true, on: false, acknowledged: false }
  const tellCentre = vi.fn<FakeApi['tellCentre']>().mockRejectedValueOnce(new Error()).mockResolvedValue(notice)
  const api = fakeApi({ ...atProvince, acknowledgeEmergency, tellCentre, centreNotice: () => Promise.resolve(notice) })
  await draw(<Emergencies />, { api })
  const group = within(await screen.findByRole('group', { name: 'Xã 2' }))
  await userEvent.click(await group.findByText('Xác nhận và báo trung ương'))
  await group.findByRole('alert')
  expect(acknowledgeEmergency).not.toHaveBeenCalled()
  await userEvent.click(group.getByText('Xác nhận và báo trung ương'))
  expect(tellCentre).toHaveBeenLastCalledWith('r', true)
  expect(acknowledgeEmergency).toHaveBeenCalledOnce()
})

it('is as urgent as a disaster when it cannot check for one', async () => {
  const post = vi.fn<() => () => void>(() => () => undefined)
  const board = { post, shown: [], line: null, list: null, queue: null, openList: () => undefined }
  const api = fakeApi({ ...atProvince, emergencies: () => Promise.reject(new Problem('conflict', 409, '')) })
  await draw(
    <AlertBoard value={board}>
      <Emergencies />
    </AlertBoard>,
    { api },
  )
  await waitFor(() => expect(post).toHaveBeenCalledWith(expect.objectContaining({ urgency: 'disaster' })))
})
