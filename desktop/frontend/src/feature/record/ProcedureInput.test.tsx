import { fireEvent, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Collection, Field, Procedure } from '../../base/api/types'
import { fields } from '../../office/dossiers/reception/state'
import { fakeDrafts, reopen } from '../../testkit/drafts'
import { boat, boats, field, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { RecordForm } from './RecordForm'
import type { FakeApi } from '../../testkit/calls'

const types: Record<string, Field['type']> = {
  [fields.received]: 'datetime',
  [fields.due]: 'datetime',
  [fields.papers]: 'list',
  [fields.missing]: 'list',
}
const dossiers: Collection = {
  ...boats,
  id: 'dossiers',
  sections: [],
  fields: [...Object.values(fields), 'ThoiHan', 'CachTinhHan', 'Ai'].map((name) => field(name, types[name] ?? 'text')),
  person: { name: 'Ai', number: '', phone: '', address: '', email: '', born: '' },
}
const birth = boat({
  [fields.code]: '1.1',
  [fields.what]: 'Khai sinh',
  [fields.received]: '2026-11-23T03:00:00.000Z',
  [fields.due]: '2026-11-23T10:00:00.000Z',
})
const death: Procedure = {
  code: '1.2',
  name: 'Khai tử',
  short: '',
  field: 'Hộ tịch',
  most_used: true,
  own: false,
  province: false,
  who: [],
  term: null,
  other_terms: [],
  fees: [],
  cases: [],
  asks: [],
  result: '',
  help: '',
  seen_with: [],
  sources: {},
  replaced_by: null,
}
const later = '2026-11-25T10:00:00.000Z'

async function pickProcedure(record = birth, procedures: Record<string, Procedure> = {}) {
  const { calls, kept } = fakeDrafts()
  const change = vi.fn<FakeApi['change']>(() => Promise.resolve(birth))
  const api = fakeApi({
    ...calls,
    change,
    procedures: (text) => Promise.resolve(text === 'khai tu' ? [death] : []),
    procedure: (code) => Promise.resolve(procedures[code] ?? death),
    due: () =>
      Promise.resolve({
        due_ms: Date.parse(later),
        provisional: false,
        steps: [],
        term: null,
        values: { [fields.due]: later },
      }),
  })
  const open = () =>
    draw(<RecordForm schema={schema} collection={dossiers} record={record} onSaved={vi.fn()} onCancel={vi.fn()} />, {
      api,
    })
  await open()
  const input = screen.getByDisplayValue('Khai sinh')
  await userEvent.clear(input)
  await userEvent.type(input, 'khai tu{Enter}')
  return { change, kept, open }
}

/** Changes the procedure, and opens the form again on the draft that this leaves. */
async function changeProcedure(typedDue?: string) {
  const { change, kept, open } = await pickProcedure()
  const due = await screen.findByDisplayValue(/25\/11\/2026/)
  if (typedDue !== undefined) fireEvent.change(due, { target: { value: typedDue } })
  await reopen(kept, open)
  await screen.findByText(/25\/11\/2026/, { selector: '[data-follows=due]' })
  return { change, kept }
}

it('saves another procedure with its due date, also from a draft', async () => {
  const { change, kept } = await changeProcedure()
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await waitFor(() => expect(kept).toEqual([]))
  expect(change.mock.lastCall?.[2].values).toMatchObject({ [fields.code]: '1.2', [fields.what]: 'Khai tử' })
  expect(Date.parse(change.mock.lastCall?.[2].values[fields.due] as string)).toBe(Date.parse(later))
})

it('keeps a due date that was typed after the change when the draft is opened again', async () => {
  const { change, kept } = await changeProcedure('27/11/2026 09:00')
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await waitFor(() => expect(kept).toEqual([]))
  expect(Date.parse(change.mock.lastCall?.[2].values[fields.due] as string)).toBe(Date.parse('2026-11-27T02:00:00Z'))
})

it('returns to the first procedure and its due date when the draft is discarded', async () => {
  const { kept } = await changeProcedure()
  await userEvent.click(screen.getByRole('button', { name: 'Bỏ bản nháp' }))
  screen.getByDisplayValue('Khai sinh')
  expect(screen.queryByDisplayValue(/25\/11\/2026/)).toBeNull()
  expect(kept).toEqual([])
})

it('leaves the due date of a reopened dossier to the node', async () => {
  const { change } = await pickProcedure({ ...birth, reopened: true })
  await screen.findByText(/Khi lưu, ngày hẹn được tính lại/)
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await waitFor(() => expect(change).toHaveBeenCalled())
  expect(change.mock.lastCall?.[2].values).not.toHaveProperty(fields.due)
})

it('gives an overdue dossier no later date with another procedure', async () => {
  const { change } = await pickProcedure({ ...birth, due: { vi: 'Quá 18 ngày', en: '18 days overdue', late: true } })
  await screen.findByText(/ngày hẹn không tự lùi. Sau khi lưu, lãnh đạo/)
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await waitFor(() => expect(change).toHaveBeenCalled())
  expect(change.mock.lastCall?.[2].values).toMatchObject({ [fields.code]: '1.2' })
  expect(change.mock.lastCall?.[2].values).not.toHaveProperty(fields.due)
})

const paper = (name: string) =>
  ({ name, kind: 'hand_in', copies: 1, known_if_online: false, note: '', optional: name === 'Giấy ủy quyền' }) as const
const withPapers = (...names: string[]): Procedure => ({ ...death, cases: [{ name: '', papers: names.map(paper) }] })

it.each([
  ['lists its own', withPapers('Giấy báo tử', 'Giấy ủy quyền'), ['Giấy báo tử', 'Giấy ủy quyền', 'Ảnh 3x4']],
  ['lists none', death, ['Giấy chứng sinh', 'Giấy ủy quyền', 'Ảnh 3x4']],
])('drops only papers of the wrong procedure from the missing ones, when the right one %s', async (_, right, want) => {
  const lacking = boat({ ...birth.values, [fields.missing]: ['Giấy chứng sinh', 'Giấy ủy quyền', 'Ảnh 3x4'] })
  await pickProcedure(lacking, { '1.1': withPapers('Giấy chứng sinh', 'Giấy ủy quyền'), '1.2': right })
  await screen.findByText(want.join('; '), { selector: '[data-follows=papers]', exact: false })
})
