import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Move, Rec, Values } from '../../../base/api/types'
import { NextSteps } from '../../../feature/record/RecordActions'
import { boat, boats, schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { lacksText, outgoing } from './proposals'

it('takes a document for empty unless it has a text, a file or a meeting to quote', () => {
  const file = { hash: 'a' } as NonNullable<Rec['files']>[number]
  expect(lacksText({ values: { NoiDung: ' \n', TuVanBan: 'a' }, files: [] })).toBe(true)
  expect(lacksText({ values: { NoiDung: 'Xã có ba cầu treo.' } })).toBe(false)
  expect(lacksText({ values: {}, files: [file] })).toBe(false)
  expect(lacksText({ values: { TuCuocHop: 'a' } })).toBe(false)
})

async function submit(values: Values) {
  const step = {
    id: 'submit',
    label: { vi: 'Trình ký', en: 'Submit' },
    asks: [],
    offers: [],
    slip: '',
    next: true,
    values: {},
  }
  const record = { ...boat(), collection: outgoing, values, moves: [step as unknown as Move] }
  const api = fakeApi({ record: () => Promise.resolve(record), move: vi.fn(() => Promise.resolve(record)) })
  await draw(<NextSteps schema={schema} collection={boats} record={record} />, { api })
  await userEvent.click(screen.getByRole('button', { name: 'Trình ký' }))
  return api
}

it('asks before an empty draft is submitted from outside its form', async () => {
  const api = await submit({})
  await screen.findByText(/chưa có nội dung/)
  expect(api.move).not.toHaveBeenCalled()
  await userEvent.keyboard('{Enter}')
  await waitFor(() => expect(api.move).toHaveBeenCalledOnce())
})

it('submits a written draft at once', async () => {
  const api = await submit({ NoiDung: 'Xã có ba cầu treo.' })
  await waitFor(() => expect(api.move).toHaveBeenCalledOnce())
})
