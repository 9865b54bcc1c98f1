import { cleanup, screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { fakeDrafts, reopen } from '../../../../testkit/drafts'
import { draw, fakeApi } from '../../../../testkit/render'
import { Additions } from './Additions'
import { CountDialog } from './CountDialog'
import { EditorPage } from './EditorPage'
import { mergeChoice, keepAsText, offeredSums, removeField, retype, retypeColumn, splitChoice } from './edits'
import { FieldDialog } from './FieldDialog'
import { SendCard } from './SendCard'
import type { Editing } from './useEditor'
import type { BuiltInRegister, Choice, DefinedField, Definition } from './calls'
import type { FakeApi } from '../../../../testkit/calls'

const high: Choice = { id: 1, label: 'Cao', also: ['Cao', 'C'] }
const low: Choice = { id: 2, label: 'Thấp', also: ['Thấp'] }
const name = { id: 1, label: 'Chủ hộ', type: 'name', personal: true } as const
const houses: Definition = {
  id: '',
  label: 'Nhà <b>yếu</b>',
  fields: [name, { id: 2, label: 'Mức', type: 'choice', choices: [high, low] }],
  counts: [
    { id: 1, label: 'Số hộ', kind: 'count', by: 2 },
    { id: 2, label: 'Số hộ cao', kind: 'count', where: [{ field: 2, is: 'in', choices: [1] }] },
  ],
}

it('splits a spelling off and merges it elsewhere without losing it', () => {
  const split = splitChoice([high, low], high, 'C')
  expect(split.map(({ also }) => also)).toEqual([['Cao'], ['Thấp'], ['C']])
  expect(mergeChoice(split, { id: 3, label: 'C', also: ['C'] }, 2).map(({ also }) => also)).toEqual([
    ['Cao'],
    ['Thấp', 'C'],
  ])
})

it('gives a deadline the status that it needs', () => {
  const [deadline, , status] = retype(houses, name, 'deadline').fields
  expect(deadline?.personal).toBe(false)
  expect(status).toMatchObject({ id: 3, type: 'status' })
  expect(status?.choices?.at(-1)?.closes).toBe(true)
})

it('offers the sum of an empty column that becomes a number, and makes it personal again as a text', () => {
  const field: DefinedField = { id: 3, label: 'Giảm', type: 'text', personal: true }
  const source = { field: 3, sample: '', countable: true, sum: 'Tổng giảm' }
  let definition: Definition = { ...houses, fields: [field], counts: [] }
  expect(retypeColumn(definition, field, 'integer', { field: 3, sample: '' }).fields[0]?.personal).toBe(true)
  for (const type of ['integer', 'money', 'text'] as const) {
    definition = retypeColumn(definition, definition.fields[0] as DefinedField, type, source)
    expect(definition.fields[0]?.personal).toBe(type === 'text')
    expect(definition.counts).toEqual([])
    const offered = offeredSums(definition, [], [source], 1)
    expect(offered).toEqual(type === 'text' ? [] : [{ id: 1, label: 'Tổng giảm', kind: 'sum', field: 3 }])
  }
})

it('makes a column of numbers personal when it becomes a text', () => {
  const field: DefinedField = { id: 3, label: 'Số tiền', type: 'money' }
  const { fields } = retypeColumn({ ...houses, fields: [field] }, field, 'text', { field: 3, sample: '500' })
  expect(fields).toMatchObject([{ type: 'text', personal: true }])
})

it('keeps a column as text with its unit in the label, and without its sum', () => {
  const field: DefinedField = { id: 3, label: 'Diện tích', type: 'decimal', unit: 'ha' }
  const kept = keepAsText(
    { ...houses, fields: [field], counts: [{ id: 1, label: 'Tổng', kind: 'sum', field: 3 }] },
    field,
  )
  expect(kept).toMatchObject({ fields: [{ label: 'Diện tích (ha)', type: 'text', unit: '' }], counts: [] })
})

it('marks a column that is kept as text as personal, because its words may name somebody', () => {
  const field: DefinedField = { id: 3, label: 'Thành tiền', type: 'money' }
  expect(keepAsText({ ...houses, fields: [field] }, field).fields[0]?.personal).toBe(true)
})

it('removes a field with the counts that depend on it, and keeps one that was only split by it', () => {
  expect(removeField(houses, 2).counts).toEqual([{ id: 1, label: 'Số hộ', kind: 'count', by: 0 }])
})

it('shows a refusal at its field, and keeps nothing of the dropped rows', async () => {
  const keepForm = vi.fn<FakeApi['keepForm']>(() => Promise.resolve(undefined))
  const sources = [{ field: 1, sample: 'Giàng A Thử' }]
  const problems = [{ field: 2, message: { vi: 'Đã có ô này.', en: 'It exists.' } }]
  const api = fakeApi({
    keepForm,
    definitions: () => Promise.resolve({ registers: [], built_in: [], waves: false }),
    proposeDefinition: () =>
      Promise.resolve({ definition: houses, sources, rows: 1, skipped: 0, dropped: [], sheet: '', sheets: [] }),
    checkDefinition: (definition) => Promise.resolve({ definition, problems, preview: null }),
  })
  const { container, unmount } = await draw(<EditorPage />, { api })
  await screen.findByRole('button', { name: 'Chọn tệp' })
  await userEvent.upload(container.querySelector('input[type=file]') as HTMLElement, new File(['a,b'], 'nhà.csv'))
  await screen.findByRole('heading', { name: 'Sổ mới: Nhà <b>yếu</b>' })
  await within(container.querySelector('[data-field="2"]') as HTMLElement).findByText('Đã có ô này.')
  expect(screen.getByRole('button', { name: 'Gửi cả tỉnh' })).toHaveProperty('disabled', true)
  unmount()
  await waitFor(() =>
    expect(keepForm.mock.lastCall?.[0].form).toEqual({ definition: houses, revision: '', unsaved: true }),
  )
})

it('refuses a YAML file that is not UTF-8, and names the cause', async () => {
  const readDefinition = vi.fn<FakeApi['readDefinition']>()
  const api = fakeApi({
    ...fakeDrafts().calls,
    definitions: () => Promise.resolve({ registers: [], built_in: [], waves: false }),
    readDefinition,
  })
  const { container } = await draw(<EditorPage />, { api })
  await screen.findByRole('button', { name: 'Chọn tệp' })
  const inWindows1258 = new File(['label: Nh', new Uint8Array([0xe0]), '\n'], 'nha.yaml')
  await userEvent.upload(container.querySelector('input[type=file]') as HTMLElement, inWindows1258)
  await screen.findByText(/lưu lại tệp với bảng mã UTF-8/)
  expect(readDefinition).not.toHaveBeenCalled()
})

it('neither saves nor sends until each empty column has a confirmed type', async () => {
  const fields = ['Tên', 'Giá', 'Ghi chú'].map((label, i): DefinedField => ({ id: i + 1, label, type: 'text' }))
  const sources = ['Bàn', '', ''].map((sample, i) => ({ field: i + 1, sample }))
  const read = { sources, rows: 1, skipped: 0, dropped: [], sheet: '', sheets: [] }
  const api = fakeApi({
    ...fakeDrafts().calls,
    definitions: () => Promise.resolve({ registers: [], built_in: [], waves: false }),
    proposeDefinition: () => Promise.resolve({ ...read, definition: { ...houses, fields, counts: [] } }),
    checkDefinition: (definition) => Promise.resolve({ definition, problems: [], preview: null }),
  })
  const { container } = await draw(<EditorPage />, { api })
  await screen.findByRole('button', { name: 'Chọn tệp' })
  await userEvent.upload(container.querySelector('input[type=file]') as HTMLElement, new File(['a,b'], 'a.csv'))
  const blocked = () => ['Lưu nháp', 'Gửi cả tỉnh'].map((text) => screen.getByText(text).closest('button')?.disabled)
  await userEvent.selectOptions(await screen.findByRole('combobox', { name: /^Giá:/ }), 'money')
  expect(blocked()).toEqual([true, true])
  await userEvent.click(screen.getByRole('button', { name: 'Ghi chú: Giữ kiểu này' }))
  expect(blocked()).toEqual([false, false])
})

it('asks whether long numbers are codes, and lets amounts be counted', async () => {
  const fields: DefinedField[] = [{ id: 1, label: 'Số dư', type: 'text', personal: true }]
  const question = { vi: 'Mã số hay số tiền?', en: 'A code, or an amount?' }
  const sources = [{ field: 1, sample: '271846315', countable: true, question }]
  const read = { sources, rows: 1, skipped: 0, dropped: [], sheet: '', sheets: [] }
  const api = fakeApi({
    ...fakeDrafts().calls,
    definitions: () => Promise.resolve({ registers: [], built_in: [], waves: false }),
    proposeDefinition: () => Promise.resolve({ ...read, definition: { ...houses, fields, counts: [] } }),
    checkDefinition: (definition) => Promise.resolve({ definition, problems: [], preview: null }),
  })
  const { container } = await draw(<EditorPage />, { api })
  await screen.findByRole('button', { name: 'Chọn tệp' })
  await userEvent.upload(container.querySelector('input[type=file]') as HTMLElement, new File(['PK'], 'a.docx'))
  await screen.findByText(/271846315.*Mã số hay số tiền/)
  const blocked = () => screen.getByText('Lưu nháp').closest('button')?.disabled
  expect(blocked()).toBe(true)
  await userEvent.selectOptions(screen.getByRole('combobox', { name: /^Số dư:/ }), 'money')
  expect(blocked()).toBe(false)
  expect(screen.getByRole<HTMLInputElement>('checkbox', { name: 'Số dư: Cá nhân' }).checked).toBe(false)
})

it('asks before it sends to the first communes, since that is for good', async () => {
  const send = vi.fn()
  const joined = [{ code: '00721', name: 'Xã Đồng Văn' }] as Awaited<ReturnType<FakeApi['joinedCommunes']>>
  const api = fakeApi({ joinedCommunes: () => Promise.resolve(joined) })
  await draw(<SendCard deliveries={[]} waves={false} problems={0} busy={false} send={send} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'Gửi 1 xã' }))
  expect(send).not.toHaveBeenCalled()
  await userEvent.click(within(screen.getByRole('dialog')).getByRole('button', { name: 'Gửi' }))
  expect(send.mock.calls).toEqual([[{ communes: ['00721'] }]])
})

function editing() {
  const { kept, calls } = fakeDrafts()
  const change = vi.fn<Editing['change']>()
  const verdict = { problems: [] } as unknown as Editing['verdict']
  const finish = async () => {
    await userEvent.click(screen.getByRole('button', { name: 'Xong' }))
    await waitFor(() => expect(kept).toEqual([]))
    return change.mock.lastCall?.[0]
  }
  return {
    kept,
    api: fakeApi(calls),
    finish,
    props: { definition: houses, sent: null, dropped: null, change, verdict },
  }
}

it('keeps what is typed for a field until the dialog is finished, and for no other new register', async () => {
  const { kept, api, finish, props } = editing()
  const field = houses.fields[1] as DefinedField
  const open = (definition = houses) =>
    draw(<FieldDialog {...props} definition={definition} field={field} close={vi.fn()} />, { api })
  await open()
  await userEvent.type(screen.getByLabelText('Lời gợi ý cho cán bộ'), 'Theo biên bản')
  await userEvent.type(screen.getByLabelText('Thêm lựa chọn'), 'Vừa')
  await reopen(kept, open)
  cleanup()
  await open({ ...houses, label: 'Giếng nước' })
  await userEvent.tab()
  expect(screen.getByLabelText<HTMLInputElement>('Lời gợi ý cho cán bộ').value).toBe('')
  await reopen(kept, open)
  expect((await finish())?.fields[1]).toMatchObject({ hint: 'Theo biên bản', choices: [high, low, { label: 'Vừa' }] })
})

it('keeps the choices that are added to a built-in list', async () => {
  const { kept, api, finish, props } = editing()
  const list = { id: 'LinhVuc', label: { vi: 'Lĩnh vực', en: 'Area' }, choices: [] }
  const open = async () => {
    await draw(<Additions {...props} lists={[list] as BuiltInRegister['lists']} />, { api })
    await userEvent.click(screen.getByRole('button', { name: 'Thêm lựa chọn' }))
  }
  await open()
  await userEvent.type(screen.getByLabelText('Thêm lựa chọn'), 'Sạt lở')
  await reopen(kept, open)
  expect((await finish())?.additions).toMatchObject([{ list: 'LinhVuc', choices: [{ label: 'Sạt lở' }] }])
})

it('keeps a count’s name', async () => {
  const { kept, api, finish } = editing()
  const [keep, count] = [vi.fn(), { id: 3, label: '', kind: 'count', target: 5 } as const]
  const open = () => draw(<CountDialog definition={houses} count={count} keep={keep} close={vi.fn()} />, { api })
  await open()
  await userEvent.type(screen.getByLabelText('Tên trong Tổng quan'), 'Số hộ phải dời')
  await reopen(kept, open)
  await finish()
  expect(keep).toHaveBeenCalledWith({ ...count, label: 'Số hộ phải dời', better: 'high' })
})
