import { screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Api } from '../../base/api/client'
import { nodeState } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { Emergencies } from './Emergencies'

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
const atProvince: Partial<Api> = {
  node: () => Promise.resolve({ ...nodeState, role: 'province' }),
  emergencies: () => Promise.resolve({ emergencies }),
}

it('acknowledges only the answers shown for one commune', async () => {
  const acknowledgeEmergency = vi.fn<Api['acknowledgeEmergency']>(() => Promise.resolve({ emergencies }))
  await draw(<Emergencies />, { api: fakeApi({ ...atProvince, acknowledgeEmergency }) })
  await userEvent.dblClick(within(await screen.findByRole('group', { name: 'Xã 2' })).getByRole('button'))
  expect(acknowledgeEmergency.mock.calls).toEqual([[{ report: 'r', commune: '2', answers: ['a2'] }]])
})

it('tells a viewer the numbers, and offers nothing that she may not do', async () => {
  const session: Api['session'] = async () => ({ ...(await fakeApi().session()), rights: ['figures'] })
  await draw(<Emergencies />, { api: fakeApi({ ...atProvince, session }) })
  await screen.findByText('Xã 1 báo thiên tai: 1 người chết. Còn 1 tin khẩn khác.')
  expect(screen.queryByRole('button')).toBeNull()
  expect(screen.queryByRole('link')).toBeNull()
})
