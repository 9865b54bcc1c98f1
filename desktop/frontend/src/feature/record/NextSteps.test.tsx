import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Move } from '../../base/api/types'
import { boat, boats, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { NextSteps } from './NextSteps'

it('says of a step only what an officer has changed, so that the node works out the rest', async () => {
  const move: Move = {
    id: 'back',
    label: { vi: 'Đã về', en: 'Back' },
    asks: [],
    offers: ['GioRoi', 'GhiChu'],
    values: { GioRoi: '2026-11-22T01:00:00Z', GhiChu: null },
    slip: '',
  }
  const taken = vi.fn(() => Promise.resolve(boat()))
  await draw(<NextSteps schema={schema} collection={boats} record={boat({}, { moves: [move] })} />, {
    api: fakeApi({ move: taken }),
  })
  await userEvent.click(screen.getByRole('button', { name: 'Đã về' }))
  await userEvent.type(await screen.findByLabelText(/GhiChu/), 'muộn')
  await userEvent.keyboard('{Tab}{Enter}')
  await vi.waitFor(
    () => expect(taken).toHaveBeenCalledWith('boats', 'b1', 'back', { version: 'v1', values: { GhiChu: 'muộn' } }),
    5000,
  )
})

it("doesn't say that a document is issued when it has only asked for its number", async () => {
  const label = { vi: 'Cấp số, ban hành', en: 'Number and issue' }
  const move: Move = { id: 'issue', label, asks: [], offers: [], values: {}, slip: '' }
  const record = boat({}, { collection: 'outgoing', moves: [move] })
  await draw(<NextSteps schema={schema} collection={boats} record={record} />, {
    api: fakeApi({ move: () => Promise.resolve(record) }),
  })
  await userEvent.click(screen.getByRole('button', { name: label.vi }))
  await screen.findByText('Đã xin cấp số.')
  expect(screen.queryByText(`${label.vi}.`)).toBeNull()
})
