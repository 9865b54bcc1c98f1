import { fireEvent, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Collection, Move } from '../../base/api/types'
import { boat, boats, field, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { DeriveButton } from './Derive'
import { NextSteps } from './RecordActions'
import type { FakeApi } from '../../testkit/calls'

it('says of a step only what an officer has changed, so that the node works out the rest', async () => {
  const move: Move = {
    id: 'back',
    label: { vi: 'Đã về', en: 'Back' },
    asks: [],
    offers: ['GioRoi', 'GhiChu'],
    values: { GioRoi: '2026-11-22T01:00:00Z', GhiChu: null },
    slip: '',
    next: true,
  }
  const taken = vi.fn(() => Promise.resolve(boat()))
  await draw(<NextSteps schema={schema} collection={boats} record={boat({}, { moves: [move] })} />, {
    api: fakeApi({ move: taken }),
  })
  await userEvent.click(screen.getByRole('button', { name: 'Đã về' }))
  await userEvent.type(await screen.findByLabelText(/GhiChu/), 'muộn')
  await userEvent.keyboard('{Tab}{Enter}')
  await waitFor(() =>
    expect(taken).toHaveBeenCalledWith('boats', 'b1', 'back', { version: 'v1', values: { GhiChu: 'muộn' } }),
  )
  await screen.findByText(/^Đã thực hiện: .+\.$/)
})

it("doesn't say that a document is issued when it has only asked for its number", async () => {
  const label = { vi: 'Cấp số, ban hành', en: 'Number and issue' }
  const move: Move = { id: 'issue', label, asks: [], offers: [], values: {}, slip: '', next: true }
  const record = boat({}, { collection: 'outgoing', moves: [move] })
  await draw(<NextSteps schema={schema} collection={boats} record={record} />, {
    api: fakeApi({ move: () => Promise.resolve(record) }),
  })
  await userEvent.click(screen.getByRole('button', { name: label.vi }))
  await screen.findByText('Đã xin cấp số.')
  expect(screen.queryByText(/^Đã thực hiện/)).toBeNull()
})

it('takes one step while Enter is held down', async () => {
  const label = { vi: 'Ký duyệt', en: 'Sign' }
  const record = boat({}, { moves: [{ id: 'sign', label, asks: [], offers: [], values: {}, slip: '', next: true }] })
  const taken = vi.fn(() => Promise.resolve(record))
  await draw(<NextSteps schema={schema} collection={boats} record={record} />, { api: fakeApi({ move: taken }) })
  const button = screen.getByRole('button', { name: label.vi })
  button.focus()
  await userEvent.keyboard('{Enter}')
  await screen.findByText(/^Đã thực hiện/)
  const isTaken = fireEvent.keyDown(button, { key: 'Enter', repeat: true })
  expect(isTaken).toBe(false)
  expect(taken).toHaveBeenCalledOnce()
})

const words = (text: string) => ({ vi: text, en: text })

it('says how reopened work counts before it takes the step', async () => {
  const reopening = words('Hạn cũ giữ nguyên.')
  const move: Move = {
    id: 'reopen',
    label: words('Mở lại'),
    asks: [],
    offers: [],
    values: {},
    slip: '',
    next: true,
    reopening,
  }
  const taken = vi.fn(() => Promise.resolve(boat()))
  await draw(<NextSteps schema={schema} collection={boats} record={boat({}, { moves: [move] })} />, {
    api: fakeApi({ move: taken }),
  })
  await userEvent.click(screen.getByRole('button', { name: 'Mở lại' }))
  await screen.findByText(reopening.vi)
  expect(taken).not.toHaveBeenCalled()
})

it('asks where work is passed on to, and when', async () => {
  const asked = { asks: ['LyDo'], offers: ['GioRoi'], values: {} }
  const move: Move = { id: 'pass', label: words('Chuyển nơi khác'), ...asked, slip: '', next: true }
  const collection = { ...boats, fields: [...boats.fields, field('LyDo', 'text')] }
  await draw(<NextSteps schema={schema} collection={collection} record={boat({}, { moves: [move] })} />)
  await userEvent.click(screen.getByRole('button', { name: move.label.vi }))
  expect(await screen.findByLabelText(/Chuyển đến đâu/)).toBeDefined()
  expect(screen.getByLabelText(/Ngày chuyển/)).toBeDefined()
})

it("names an unsigned certification's signer as its next step", async () => {
  const collection = { ...boats, copies: { signer: 'GhiChu' } as Collection['copies'] }
  const change = vi.fn(() => Promise.resolve(boat()))
  await draw(<NextSteps schema={schema} collection={collection} record={boat({ GhiChu: null })} />, {
    api: fakeApi({ change }),
  })
  await userEvent.click(screen.getByRole('button', { name: 'Ghi người ký' }))
  await userEvent.type(await screen.findByLabelText(/chức danh người ký/), 'Chủ tịch{Control>}{Enter}{/Control}')
  await waitFor(() =>
    expect(change).toHaveBeenCalledWith('boats', 'b1', { version: 'v1', values: { GhiChu: 'Chủ tịch' } }),
  )
})

/** Types a date into a button's dialog, and expects one warning before the save. */
async function expectOneWarning(button: string, name: string, typed: string, warning: RegExp, save: unknown) {
  await userEvent.click(await screen.findByRole('button', { name: button }))
  await userEvent.type(await screen.findByLabelText(new RegExp(name)), typed)
  await userEvent.keyboard('{Control>}{Enter}{/Control}')
  await screen.findByText(/bấm lần nữa/)
  expect(screen.getByText(warning)).toBeDefined()
  expect(save).not.toHaveBeenCalled()
  await userEvent.keyboard('{Control>}{Enter}{/Control}')
  await waitFor(() => expect(save).toHaveBeenCalledOnce())
}

it.each([
  ['outgoing', field('NgayChuyen', 'date'), '20/11/2026', /sớm hơn ngày văn bản 23\/11\/2026/],
  ['dossiers', field('NgayHenTra', 'datetime'), '1/1/2027', /01\/01\/2027 là ngày nghỉ \(Tết\)/],
  ['dossiers', field('NgayHenTra', 'datetime'), '2/1/2027', /02\/01\/2027 là ngày nghỉ hằng tuần/],
])('warns once of a doubtful date in a step of %s', async (collection, asked, typed, warning) => {
  const move: Move = { id: 'go', label: words('Ghi'), asks: [asked.name], offers: [], values: {}, slip: '', next: true }
  const record = boat({ NgayBanHanh: '2026-11-23' }, { collection, moves: [move] })
  const taken = vi.fn(() => Promise.resolve(record))
  const calendar: FakeApi['calendar'] = (year) => {
    const day = { day: '2027-01-01', name: words('Tết'), work: false, basis: '', confidence: null }
    const closed = ['2027-01-01', '2027-01-02']
    return Promise.resolve({ year, known: true, weeks: [], closed, days: [{ ...day, from: 'country' }] })
  }
  await draw(<NextSteps schema={schema} collection={{ ...boats, fields: [asked] }} record={record} />, {
    api: fakeApi({ move: taken, calendar, record: () => Promise.resolve(record) }),
  })
  await expectOneWarning('Ghi', asked.name, typed, warning, taken)
})

it('warns once of a new task whose typed deadline has passed', async () => {
  const link = { to: 'boats', label: words('Giao việc'), asks: ['GioRoi'], counts: false }
  const target = { collection: { ...boats, title: 'GhiChu', due: 'GioRoi' }, name: 'Tu', link }
  const create = vi.fn(() => Promise.resolve(boat()))
  const links = vi.fn().mockResolvedValue({ groups: [{ collection: 'boats', field: 'Tu', proposed: {} }] })
  await draw(<DeriveButton schema={schema} target={target} origin="b1" />, { api: fakeApi({ create, links }) })
  await expectOneWarning('Giao việc', 'GioRoi', '6/1/2026', /Hạn này đã qua/, create)
})

it.each([
  ['20/11/2026 09:00', { NgayChuyen: '2026-11-20T02:00:00Z', NgayGiaiQuyet: '2026-11-20T02:00:00Z' }],
  // The node then gives both its own time.
  ['23/11/2026 10:00', {}],
])('asks once for the day on which a petition is forwarded: %s', async (typed, dates) => {
  const values = { NgayChuyen: '2026-11-23T03:00:00Z', NgayGiaiQuyet: '2026-11-23T03:00:00Z' }
  const asked = { asks: ['TraLoi'], offers: Object.keys(values), values }
  const move: Move = { id: 'forward', label: words('Chuyển đi'), ...asked, slip: '', next: true }
  const fields = [field('TraLoi', 'multiline'), ...asked.offers.map((name) => field(name, 'datetime'))]
  const record = boat({ NgayChuyen: '2026-11-18T01:00:00Z' }, { moves: [move] })
  const taken = vi.fn(() => Promise.resolve(record))
  await draw(<NextSteps schema={schema} collection={{ ...boats, fields }} record={record} />, {
    api: fakeApi({ move: taken }),
  })
  await userEvent.click(screen.getByRole('button', { name: move.label.vi }))
  fireEvent.change(await screen.findByLabelText(/Ngày chuyển/), { target: { value: typed } })
  await userEvent.type(screen.getByLabelText(/Chuyển đến đâu/), 'Tỉnh{Control>}{Enter}{/Control}')
  await waitFor(() => expect(taken).toHaveBeenCalledOnce())
  expect(taken).toHaveBeenCalledWith('boats', 'b1', 'forward', { version: 'v1', values: { TraLoi: 'Tỉnh', ...dates } })
})
