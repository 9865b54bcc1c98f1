import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { SessionProvider } from '../../../base/ui/session'
import { schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { OfficersPage } from './OfficersPage'
import type { FakeApi } from '../../../testkit/calls'

it('names both people of an account, and shows their new sign-in names after separating them', async () => {
  const people = ['Thủy', 'Thúy'].map((name, i) => ({ name, fingerprint: `f${i}`, roles: [] }))
  const account = { id: 'thuy', name: 'Thủy', roles: [], fields: [], stand_in: '', left: null }
  const settleCollision = vi.fn<FakeApi['settleCollision']>(() => Promise.resolve({ officers: ['thuy-a', 'thuy-b'] }))
  const api = fakeApi({
    settleCollision,
    officeOfficers: () => Promise.resolve([{ ...account, password_set: true, last_seen_ms: null }]),
    nameCollisions: () => Promise.resolve([{ id: 'thuy', undecided: true, retired: false, people }]),
  })
  const session = { secret: '', officer: { id: 'lan', name: 'Lan' }, passwordSet: true, byCode: false }
  await draw(
    <SessionProvider
      value={{ session, signOut: vi.fn<() => void>(), lock: vi.fn<() => void>(), askPassword: vi.fn<() => void>() }}
    >
      <OfficersPage schema={schema} />
    </SessionProvider>,
    { api },
  )
  await screen.findByText('Thủy / Thúy')
  expect(screen.queryByRole('button', { name: 'Sửa Thủy' })).toBeNull()
  await userEvent.click(screen.getByRole('button', { name: 'Xử lý trùng tên' }))
  await userEvent.click(await screen.findByLabelText('Những người khác nhau'))
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  expect((await screen.findByText('→ thuy-b')).parentElement?.textContent).toContain('Thúy')
  expect(settleCollision).toHaveBeenCalledWith('thuy', { separate: true, self: '', seen: ['f0', 'f1'] })
})
