import { fireEvent, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { Problem } from '../../../base/api/problem'
import type { Collection, Person, Values } from '../../../base/api/types'
import { boat, boats, field } from '../../../testkit/pack'
import { fakeDrafts, keptDraft } from '../../../testkit/drafts'
import { draw, fakeApi } from '../../../testkit/render'
import { ReceptionPage } from './ReceptionPage'
import { emptyDraft, fields } from './state'
import type { Preview } from './calls'

const dossiers: Collection = {
  ...boats,
  id: 'dossiers',
  fields: [...Object.values(fields), 'Ai', 'So'].map((name) => field(name, 'text')),
  person: { name: 'Ai', number: 'So', phone: '', address: '', email: '', born: '' },
}
const person = { name: 'Vàng Thị Mai', number: '004196000123', phone: '', address: '', born: '' }
const kept = { ...emptyDraft, asked: 'việc riêng', what: 'việc riêng', person, key: 'kept' }

const continuing = (form: object) => fakeDrafts(keptDraft('reception.dossiers', form)).calls

async function open(failures: Problem[] = [], people: Person[] = []) {
  const create = vi.fn((_: string, values: Values, _key: string) => {
    const failure = failures.shift()
    return failure === undefined ? Promise.resolve(boat(values)) : Promise.reject(failure)
  })
  const api = fakeApi({ create, ...continuing(kept), people: () => Promise.resolve(people) })
  await draw(<ReceptionPage collection={dossiers} openWhole={() => undefined} />, { api })
  return { create, save: await screen.findByRole('button', { name: 'Chỉ lưu' }) }
}

it('saves once for two clicks that come before the page is drawn again', async () => {
  const { create, save } = await open()
  await userEvent.type(screen.getByLabelText('Họ tên', { selector: 'input' }), ' ')
  fireEvent.click(save)
  fireEvent.click(save)
  await screen.findByText(/^Đã lưu/)
  expect(create).toHaveBeenCalledTimes(1)
})

it('repeats a lost request with the key of its draft, and takes a new key after a conflict', async () => {
  const { create, save } = await open([new Problem('unreachable', 0, ''), new Problem('conflict', 409, 'đã lưu')])
  for (const times of [1, 2, 3]) {
    await userEvent.click(save)
    await waitFor(() => expect(create).toHaveBeenCalledTimes(times))
  }
  expect(create.mock.calls.map(([, , key]) => key === 'kept')).toEqual([true, true, false])
  expect(create.mock.calls[1]).toEqual(create.mock.calls[0])
})

it('stops once for a number that is recorded under another name', async () => {
  const last = { collection: 'dossiers', id: 'r1', title: '' }
  const { create, save } = await open([], [{ ...person, name: 'Lò Thị Hòa', email: '', times: 1, last_ms: 0, last }])
  await screen.findByRole('link', { name: 'Lò Thị Hòa' })
  await userEvent.dblClick(save)
  await screen.findByText('Số căn cước này đã được ghi cho một người có tên khác.')
  expect(save.parentElement?.textContent).toContain('bấm lần nữa.')
  expect(create).not.toHaveBeenCalled()
  await userEvent.click(save)
  await waitFor(() => expect(create).toHaveBeenCalledTimes(1))
})

it("doesn't call a fee unknown before the node has answered", async () => {
  let answer: (preview: Preview) => void = () => undefined
  const answered = new Promise<Preview>((resolve) => (answer = resolve))
  const api = fakeApi({ ...continuing({ ...kept, code: '1.001193' }), preview: () => answered })
  const collection = { ...dossiers, fee: { amount: 'Phi', exemption: 'Mien' } } as Collection
  await draw(<ReceptionPage collection={collection} openWhole={() => undefined} />, { api })
  await screen.findByText('Phí, lệ phí')
  expect(screen.queryByText('Chưa rõ mức phí')).toBeNull()
  answer({ warnings: [], fee: null, fee_basis: '' })
  await screen.findByText('Chưa rõ mức phí')
})

it('keeps the keys that are typed before the drafts have been read', async () => {
  let answer: (drafts: []) => void = () => undefined
  const drafts = new Promise<[]>((resolve) => (answer = resolve))
  const api = fakeApi({ ...fakeDrafts().calls, drafts: () => drafts })
  await draw(<ReceptionPage collection={dossiers} openWhole={() => undefined} />, { api })
  await userEvent.keyboard('kh')
  answer([])
  await screen.findByRole('button', { name: 'Chỉ lưu' })
  await userEvent.keyboard('ai sinh')
  expect(screen.getByDisplayValue('khai sinh').getAttribute('name')).toBe('procedure')
})

it('offers a kept draft unchanged after early keys, and parks those when it is opened', async () => {
  const node = fakeDrafts(keptDraft('reception.dossiers', kept))
  let answer: () => void = () => undefined
  const answered = new Promise<void>((resolve) => (answer = resolve))
  const api = fakeApi({ ...node.calls, drafts: () => answered.then(node.calls.drafts) })
  await draw(<ReceptionPage collection={dossiers} openWhole={() => undefined} />, { api })
  await userEvent.type(screen.getByLabelText('Người dân cần gì?'), 'k')
  answer()
  const offer = await screen.findByRole('button', { name: /^Mở bản nháp đang nhập dở \(\d/ })
  await userEvent.keyboard('h')
  await userEvent.click(offer)
  await screen.findByDisplayValue(person.name)
  expect(node.kept).toMatchObject([{ parked: true, form: { asked: 'kh' } }, { form: kept }])
})
