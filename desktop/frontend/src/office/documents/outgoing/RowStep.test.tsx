import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Move } from '../../../base/api/types'
import type { FakeApi } from '../../../testkit/calls'
import { boat, boats, schema, taskWith } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { RowStep } from './RowStep'

const step = (id: string): Move => ({ id, label: { vi: id, en: id }, asks: [], offers: [], values: {}, slip: '' })
const row = (id: string) => (
  <RowStep
    key={id}
    schema={schema}
    collection={boats}
    record={boat({ NgayChuyen: '2026-12-30' })}
    task={taskWith({ next: step(id) })}
  />
)

it('takes the next step on the version that the row shows', async () => {
  const move = vi.fn<FakeApi['move']>(() => Promise.resolve(boat()))
  await draw(row('sign'), { api: fakeApi({ move }) })
  await userEvent.click(screen.getByRole('button', { name: 'sign' }))
  await waitFor(() => expect(move).toHaveBeenCalledWith('boats', 'b1', 'sign', { version: 'v1', values: {} }))
})

it('offers no sending back, no second dispatch, and no number that another system gives', async () => {
  const numbering = vi.fn().mockResolvedValue({ series: [{ register: 'boats', kinds: [], state: 'external' }] })
  await draw(<>{['sign', 'return', 'send', 'issue'].map(row)}</>, { api: fakeApi({ numbering }) })
  await waitFor(() => expect(screen.getAllByRole('button').map((button) => button.textContent)).toEqual(['sign']))
})
