import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { Rollouts } from './Rollouts'
import type { Rollout } from './calls'

it('names the state of each commune of a phase, and only the wave of a release', async () => {
  const waiting = { wave: 1, hard: false, state: 'waiting', why: '' } as const
  const rollout: Rollout = {
    id: 'r',
    kind: 'phase',
    subject: '2',
    title: '2',
    state: 'going',
    open: 1,
    current: true,
    policy: { shares: [], work_days: 3, well: 80, least_well: 1, faults: 2, fault_share: 20, silent_days: 7 },
    recipients: [
      { ...waiting, code: '01290', silent: true },
      { ...waiting, code: '01291', silent: false },
    ],
    waves: [{ size: 2, hard: 0, well: 0, faults: 0, silent: 1, enough: 1 }],
    days: [],
    story: [],
  }
  const page = {
    rollouts: [rollout, { ...rollout, id: 's', kind: 'release' as const, title: '1.4.0' }],
    communes: [],
    phases: [],
    releases: [],
    reasons: {},
  }
  await draw(<Rollouts page={page} />, { api: fakeApi({}) })
  expect(screen.getAllByRole('link').map(({ title }) => title)).toEqual([
    '01291: chưa nhận',
    '01290: mất liên lạc, chưa tính',
  ])
  expect(screen.getByText('Bản 1.4.0').parentElement?.textContent).toBe('Bản 1.4.0 đang triển khai đợt 1 trên 1')
  expect(screen.getByRole('button', { name: 'Kết thúc ngay' })).toBeDefined()
})
