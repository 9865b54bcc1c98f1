import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { useAlerts } from '../../app/Alerts'
import { SessionProvider } from '../../base/ui/session'
import { nodeState } from '../../testkit/pack'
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

it('warns above every page when the build does not write saves to the disk', async () => {
  const session = { secret: 's', officer: { id: 'o1', name: 'Lò Thị Hòa' }, passwordSet: true, byCode: false }
  const nothing = () => undefined
  const Alerts = () => useAlerts(true).above
  await draw(
    <SessionProvider value={{ session, signOut: nothing, lock: nothing, askPassword: nothing }}>
      <Alerts />
    </SessionProvider>,
    { api: fakeApi({ node: () => Promise.resolve({ ...nodeState, unflushed: true }) }) },
  )
  expect(await screen.findByText('Đừng dùng bản chương trình này cho hồ sơ thật')).toBeDefined()
})
