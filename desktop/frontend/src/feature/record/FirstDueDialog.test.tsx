import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { FakeApi } from '../../testkit/calls'
import { boat } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { RecordActions } from './RecordActions'

it('lets a leader give a late dossier the deadline of its procedure, once she has said why', async () => {
  const byTerm = '2026-11-27T10:00:00.000Z'
  const record = boat({}, { first_due_by_term_ms: Date.parse(byTerm) })
  const change = vi.fn<FakeApi['change']>(() => Promise.resolve(boat()))
  await draw(<RecordActions moves={[]} take={vi.fn()} record={record} />, { api: fakeApi({ change }) })
  await userEvent.click(screen.getByRole('button'))
  await userEvent.click(await screen.findByRole('menuitem', { name: 'Tính lại hạn theo thủ tục' }))
  await screen.findByText(/hạn ban đầu là .*27\/11\/2026/)
  await userEvent.click(screen.getByRole('button', { name: 'Lưu đính chính' }))
  await screen.findByText('Hãy ghi lý do.')
  expect(change).not.toHaveBeenCalled()
  await userEvent.type(screen.getByRole('textbox', { name: /Lý do/ }), 'Ghi nhầm thủ tục{Enter}')
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(change.mock.lastCall?.[2]).toMatchObject({ values: { HenTraLanDau: byTerm }, reason: 'Ghi nhầm thủ tục' })
})
