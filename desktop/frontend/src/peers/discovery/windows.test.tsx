import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { MachinesPage } from '../../machine/machines/MachinesPage'
import type { FirewallStatus } from './calls'

it('offers to open the firewall where it blocks the program, and says when that failed', async () => {
  const status = (state: FirewallStatus['state']) => Promise.resolve({ state, ports: ['tcp/8790', 'udp/5353'] })
  const openFirewall = vi.fn().mockReturnValueOnce(status('failed')).mockReturnValueOnce(status('clear'))
  await draw(<MachinesPage />, { api: fakeApi({ firewall: () => status('blocked'), openFirewall }) })
  expect(await screen.findByText(/đang chặn Vùng Xa/)).toBeDefined()
  await userEvent.click(screen.getByRole('button', { name: 'Mở tường lửa' }))
  expect(await screen.findByText(/Chưa mở được tường lửa.*tcp\/8790, udp\/5353/)).toBeDefined()
  await userEvent.click(screen.getByRole('button', { name: 'Mở tường lửa' }))
  await waitFor(() => expect(screen.queryByText(/tường lửa/i)).toBeNull())
})
