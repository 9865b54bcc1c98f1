import { screen } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { nodeState, schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { Handover } from './Handover'

it('says nothing of open work when an officer leaves a province, where nobody holds any', async () => {
  const api = fakeApi({ node: () => Promise.resolve({ ...nodeState, role: 'province' as const, read_only: true }) })
  const first = { label: 'Thôi làm việc', save: vi.fn(), isPending: false, error: null }
  await draw(<Handover schema={schema} officer="lien" why="left" first={first} onClose={vi.fn()} />, { api })
  await screen.findByRole('button', { name: 'Thôi làm việc' })
  await vi.waitFor(() => expect(screen.queryByText(/bàn giao/)).toBeNull())
})
