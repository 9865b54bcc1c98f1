import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { fakeDrafts, reopen } from '../../testkit/drafts'
import { office } from '../../testkit/offices'
import { draw, fakeApi } from '../../testkit/render'
import { ContractForm } from './ContractForm'
import type { FakeApi } from '../../testkit/calls'

it('keeps a note about an office’s line until it is saved', async () => {
  const { kept, calls } = fakeDrafts()
  const expectOffice = vi.fn<FakeApi['expectOffice']>()
  const api = fakeApi({ ...calls, expectOffice })
  const open = () => draw(<ContractForm office={office('Xã Thử')} proposed={null} close={() => undefined} />, { api })
  await open()
  await userEvent.type(screen.getByLabelText('Ghi chú về đường truyền'), 'Mất điện khi mưa')
  await reopen(kept, open)
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await waitFor(() => expect(kept).toEqual([]))
  expect(expectOffice.mock.calls[0]?.[1].note).toBe('Mất điện khi mưa')
})
