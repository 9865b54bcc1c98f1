import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { FakeApi } from '../../testkit/calls'
import { draw, fakeApi } from '../../testkit/render'
import { HamletAnswers, proposedDeadline } from './Hamlets'
import type { ReportPage } from './calls'

it('takes the proposed answers, and leaves a typed cell alone', async () => {
  history.replaceState(null, '', '/reports/r1?answers=q1')
  const cells = [
    { ref: 'C3', name: 'Trâu chết', now: '20', offered: '≥ 5', proposed: false },
    { ref: 'C4', name: 'Bò chết', now: 'Đang thống kê', offered: '≥ 1200', proposed: true },
  ]
  const fillReport = vi.fn<FakeApi['fillReport']>(() => Promise.resolve({} as ReportPage))
  const offer = { cells, is_new: true, version: 'v1', requests: [{ id: 'q1', title: 'Rét' }] }
  await draw(<HamletAnswers id="r1" offer={offer} writes />, { api: fakeApi({ fillReport }) })
  await screen.findByText('≥ 1.200')
  await userEvent.click(screen.getByRole('button', { name: 'Điền 1 ô' }))
  await waitFor(() => expect(location.search).toBe(''))
  expect(fillReport).toHaveBeenCalledWith('r1', { offer: 'v1', take: ['C4'] })
})

it('proposes a deadline before the report’s own', () => {
  const at = (time: string) => Date.parse(`2027-01-${time}:00+07:00`)
  expect(proposedDeadline(at('10T08:20'), at('10T17:00'))).toBe(at('10T15:00'))
  expect(proposedDeadline(at('10T16:20'), at('10T17:00'))).toBe(at('10T16:40'))
  expect(proposedDeadline(at('10T08:20'), 0)).toBe(at('11T08:00'))
})
