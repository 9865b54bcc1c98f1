import { fireEvent, screen, waitFor, within } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { BeginDisaster } from './BeginDisaster'
import { OneReport } from './OneReport'
import type { Report, ReportPage } from './calls'
import type { FakeApi } from '../../testkit/calls'

const report = {
  id: 'r',
  title: 'Lũ',
  asked_ms: 1,
  due_ms: 1,
  disaster: true,
  households: true,
  began_ms: 6e4,
} as Report
const ranges = [{ ref: 'D8', low: '1', high: '2' }]
const near = [{ id: 'n', title: 'Mưa đá', summary: { vi: '6 người chết', en: '6 dead' }, senders: [] }]

async function show(state: object, disaster: object = {}) {
  const input = { name: 'Người chết', kind: 'number', origin: 'last', value: '1' }
  const blocks = [{ boxed: true, rows: [{ cells: [{ ref: 'D8', text: '1', input }] }] }]
  const page = { report, blocks, computable: true, disaster: { id: 'r', ...disaster }, ...state } as ReportPage
  const calls = {
    fillReport: vi.fn<FakeApi['fillReport']>().mockResolvedValue(page),
    fileDisaster: vi.fn<FakeApi['fileDisaster']>().mockResolvedValue(report),
  }
  await draw(<OneReport id="r" />, { api: fakeApi({ ...calls, report: () => Promise.resolve(page) }) })
  return { ...calls, step: within(await screen.findByLabelText('Việc tiếp theo')) }
}

it('has one box however much is in doubt, and asks first whether two disasters are one', async () => {
  const doubts = { ranges, merged: true, acknowledgement: { waiting: true }, fallen: ['Người chết'] }
  const { step, fileDisaster } = await show(doubts, { near, list_differs: true })
  expect(document.querySelectorAll('[data-tone]')).toHaveLength(1)
  fireEvent.click(step.getByText('Cùng một đợt'))
  await waitFor(() => expect(fileDisaster.mock.calls).toEqual([['r', { action: 'merge', others: ['n'] }]]))
})

it('takes all numbers of the list with one click', async () => {
  const { step, fillReport } = await show({}, { list_differs: true })
  fireEvent.click(step.getByRole('button'))
  await waitFor(() => expect(fillReport.mock.calls).toEqual([['r', { take_list: true }]]))
})

it('asks how many are still missing after further deaths, and takes the answer', async () => {
  const { fillReport } = await show({ editing: true, ranges: [{ ...ranges[0], may_be_dead: true }] })
  expect(screen.getByText(/Hiện còn mấy người mất tích/)).toBeTruthy()
  fireEvent.click(screen.getByText('Chốt 2'))
  await waitFor(() => expect(fillReport.mock.calls).toEqual([['r', { cells: { D8: '2' } }]]))
})

it('shows a range in place of the number, and explains it on paper', async () => {
  await show({ ranges })
  expect(screen.getByLabelText('Người chết 1 đến 2').closest('[data-marked]')).not.toBeNull()
  expect(document.querySelector('[data-sheets]')?.textContent).toContain('là số chưa chốt')
})

it('settles a range by its button, and not by walking through it with Enter', async () => {
  const { fillReport } = await show({ ranges, editing: true })
  fireEvent.keyDown(screen.getByLabelText('Người chết'), { key: 'Enter' })
  fireEvent.click(screen.getByText('Chốt 2'))
  await waitFor(() => expect(fillReport.mock.calls).toEqual([['r', { cells: { D8: '2' } }]]))
})

it('begins no second disaster until she has passed over the known one', async () => {
  const beginDisaster = vi.fn<FakeApi['beginDisaster']>().mockResolvedValue({ id: 'n' })
  const api = fakeApi({ beginDisaster, reports: () => Promise.resolve([report]) })
  await draw(<BeginDisaster now={Date.UTC(2026, 11, 31)} province={false} close={() => undefined} />, { api })
  await screen.findByLabelText('Lũ')
  fireEvent.click(screen.getByText('Bắt đầu'))
  await screen.findByText('Hãy chọn một đợt.')
  fireEvent.click(screen.getByLabelText('Một đợt mới'))
  fireEvent.change(screen.getByLabelText('Loại thiên tai'), { target: { value: 'hail' } })
  fireEvent.click(screen.getByText('Bắt đầu'))
  await waitFor(() => expect(beginDisaster.mock.calls.map(([{ kind }]) => kind)).toEqual(['hail']))
})
