import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { WhoHas } from './WhoHas'
import type { Rule } from './calls'

const communes = [
  { code: '1', name: 'Xã A', needs: [{ kind: 'outdated', machine: 'Máy quầy' }] },
  { code: '2', name: 'Xã B', needs: [] },
]

it('names the machines that are too old for a rule which their office has confirmed', async () => {
  const rule: Partial<Rule> = { generation: 3, applied: ['1', '2'], arrived: [], queued: [], own: [] }
  const api = fakeApi({
    joinedCommunes: vi.fn().mockResolvedValue(communes),
    offices: vi.fn().mockResolvedValue({ offices: communes }),
  })
  await draw(<WhoHas rule={rule as Rule} title="Khai sinh" />, { api })
  await screen.findByText('1 xã có máy cần cập nhật')
  await userEvent.click(screen.getByRole('button', { name: /1\D+2/ }))
  expect(document.querySelector('[data-group=outdated] ul')?.textContent).toBe('Xã A: Máy quầy')
  expect(document.querySelector('[data-group=applied] ul')?.textContent).toBe('Xã B')
})
