import { act, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { Problem } from '../../../base/api/problem'
import type { Collection, Procedure, Values } from '../../../base/api/types'
import { fakeDrafts, reopen } from '../../../testkit/drafts'
import { boat, boats, field } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { ReceptionPage } from './ReceptionPage'
import type { DueAnswer, ProcedureFound } from './calls'

const dossiers: Collection = {
  ...boats,
  id: 'dossiers',
  fields: [
    'MaTTHC',
    'TenTTHC',
    'NgayTiepNhan',
    'NgayHenTra',
    'GiayToDaNhan',
    'GiayToConThieu',
    'NoiDungKhai',
    'Ai',
  ].map((name) => field(name, 'text')),
  person: { name: 'Ai', number: '', phone: '', address: '', email: '', born: '' },
}
const asking: Collection = {
  ...dossiers,
  fields: [...dossiers.fields, field('TenTre', 'text', { answer: true }), field('NoiSinh', 'text', { answer: true })],
  answers: {
    lines: 'NoiDungKhai',
    procedures: {
      '1.1': {
        applicant: [],
        questions: [
          { id: 'child', field: 'TenTre', label: 'Tên trẻ', required: true },
          { id: 'place', field: 'NoiSinh', label: 'Nơi sinh', required: true },
        ],
      },
    },
  },
}
const births: ProcedureFound = {
  code: '1.1',
  name: 'Khai sinh',
  short: '',
  field: 'Hộ tịch',
  most_used: true,
  own: false,
  province: false,
}
const whole: Procedure = {
  ...births,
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
const dueMs = Date.UTC(2026, 10, 23, 10)
const due: DueAnswer = {
  due_ms: dueMs,
  provisional: false,
  steps: [],
  term: null,
  values: { NgayHenTra: new Date(dueMs).toISOString() },
}

async function open(
  answer: () => Promise<DueAnswer>,
  asked = whole,
  more: Parameters<typeof fakeApi>[0] = {},
  collection = dossiers,
) {
  const create = vi.fn((_: string, values: Values) => Promise.resolve(boat(values)))
  const api = fakeApi({
    create,
    due: answer,
    procedure: () => Promise.resolve(asked),
    procedures: (text) => Promise.resolve(text === 'khai sinh' ? [births] : []),
    ...more,
  })
  await draw(<ReceptionPage collection={collection} openWhole={() => undefined} />, { api })
  await userEvent.type(
    await screen.findByLabelText('Người dân cần gì?', { selector: 'form input' }),
    'khai sinh{Enter}',
  )
  return create
}

it('promises no date of a procedure that was chosen by mistake', async () => {
  const create = await open(() => Promise.resolve(due))
  expect(await screen.findByText(/17:00/)).toBeDefined()
  const asked = screen.getByLabelText('Người dân cần gì?', { selector: 'input' })
  await userEvent.clear(asked)
  await userEvent.type(asked, 'việc riêng{Enter}')
  await userEvent.type(screen.getByLabelText('Họ tên', { selector: 'input' }), 'Lò Thị Mai')
  expect(screen.queryByText(/17:00/)).toBeNull()
  await userEvent.keyboard('{Control>}{Enter}{/Control}')
  await waitFor(() => expect(create).toHaveBeenCalled())
  expect(create.mock.calls[0]?.[1]).toMatchObject({ MaTTHC: 'KHAC', TenTTHC: 'việc riêng' })
  expect(create.mock.calls[0]?.[1]).not.toHaveProperty('NgayHenTra')
})

it('moves the focus to the time of receipt when she asks to change it', async () => {
  await open(() => Promise.resolve(due))
  await screen.findByText(/17:00/)
  await userEvent.click(screen.getByRole('button', { name: 'Đổi giờ nhận hoặc ngày hẹn' }))
  expect(document.activeElement).toHaveProperty('name', 'received')
})

it('does not call the term unknown while the date is being worked out', async () => {
  await open(() => new Promise(() => undefined))
  expect(await screen.findByText('Đang tải…')).toBeDefined()
  expect(screen.queryByText(/chưa có thời hạn/)).toBeNull()
})

it('says why the date is missing when the node fails, and does not call the term unknown', async () => {
  await open(() => Promise.reject(new Problem('internal', 500, 'Không đọc được lịch làm việc.')))
  expect(await screen.findByText('Không đọc được lịch làm việc.')).toBeDefined()
  expect(screen.queryByText(/chưa có thời hạn/)).toBeNull()
})

it('asks again for a date whose request was lost', async () => {
  await open(vi.fn(() => Promise.resolve(due)).mockRejectedValueOnce(new TypeError('Failed to fetch')))
  expect(await screen.findByText(/17:00/)).toBeDefined()
})

it('selects the chosen procedure on returning to it, so that typing replaces it', async () => {
  await open(() => Promise.resolve(due))
  await screen.findByText(/17:00/)
  await userEvent.click(screen.getByLabelText('Họ tên', { selector: 'input' }))
  const asked = screen.getByLabelText<HTMLInputElement>('Người dân cần gì?', { selector: 'input' })
  act(() => asked.focus())
  expect([asked.selectionStart, asked.selectionEnd]).toEqual([0, births.name.length])
})

it('waits for the due date, however fast one saves', async () => {
  const waiting: ((due: DueAnswer) => void)[] = []
  const create = await open(() => new Promise((resolve) => waiting.push(resolve)))
  await userEvent.type(screen.getByLabelText('Họ tên', { selector: 'input' }), 'Lò Thị Mai')
  await userEvent.keyboard('{Control>}{Enter}{/Control}')
  await waitFor(() => {
    for (const answer of waiting) answer(due)
    expect(create).toHaveBeenCalled()
  })
  expect(create.mock.calls[0]?.[1]).toMatchObject({ MaTTHC: '1.1', NgayHenTra: '2026-11-23T10:00:00.000Z' })
})

it('asks once for what the procedure has to know, and keeps what is left for later', async () => {
  const create = await open(() => Promise.resolve(due), whole, {}, asking)
  await userEvent.type(screen.getByLabelText('Họ tên', { selector: 'input' }), 'Lò Thị Mai')
  await userEvent.keyboard('{Control>}{Enter}{/Control}')
  await waitFor(() => expect(document.activeElement).toBe(screen.getByLabelText(/^Tên trẻ/)))
  await userEvent.keyboard('Lò Văn Páo')
  expect(create).not.toHaveBeenCalled()
  await userEvent.click(screen.getByRole('link', { name: 'Nơi sinh' }))
  expect(document.activeElement).toBe(screen.getByLabelText(/^Nơi sinh/))
  expect(screen.queryByRole('link', { name: 'Tên trẻ' })).toBeNull()
  await userEvent.click(screen.getByRole('button', { name: 'Lưu và in' }))
  await waitFor(() => expect(create).toHaveBeenCalled())
  expect(create.mock.calls[0]?.[1]).toMatchObject({ TenTre: 'Lò Văn Páo', NoiDungKhai: ['Nơi sinh: để sau'] })
})

it('prints nothing where one only saves and leaves questions for later', async () => {
  const printSlip = vi.fn(() => Promise.reject(new Error('nothing is to be printed')))
  const create = await open(() => Promise.resolve(due), whole, { printSlip }, asking)
  await userEvent.type(screen.getByLabelText('Họ tên', { selector: 'input' }), 'Lò Thị Mai')
  await userEvent.click(screen.getByRole('button', { name: 'Chỉ lưu' }))
  await screen.findByRole('link', { name: 'Nơi sinh' })
  await userEvent.click(screen.getByRole('button', { name: 'Chỉ lưu' }))
  await waitFor(() => expect(create).toHaveBeenCalled())
  await screen.findByText(/^Đã lưu/)
  expect(printSlip).not.toHaveBeenCalled()
})

it('takes an unsure procedure only when the officer chooses it', async () => {
  await open(() => Promise.resolve(due), whole, {
    procedures: () => Promise.resolve([{ ...births, unsure: true }]),
  })
  await screen.findByText(/^Máy không chắc/)
  await userEvent.keyboard('{Enter}')
  expect(screen.getByLabelText('Người dân cần gì?', { selector: 'input' })).toHaveProperty('value', 'khai sinh')
  expect(document.querySelector('[data-first]')).toBeNull()
  await userEvent.keyboard('{ArrowDown}{Enter}')
  expect(await screen.findByRole('heading', { name: /: Khai sinh$/ })).toBeDefined()
})

it('says that the term and the papers of a procedure are unknown', async () => {
  await open(() => Promise.resolve({ ...due, due_ms: null, values: {} }))
  expect(await screen.findByText(/^Chưa rõ thủ tục này cần giấy tờ gì/)).toBeDefined()
  expect(await screen.findByText(/chưa có thời hạn/i)).toBeDefined()
})

it('puts the focus on a date of birth that is not in the calendar', async () => {
  await open(() => Promise.resolve(due), whole, {}, asking)
  await userEvent.type(screen.getByLabelText('Họ tên', { selector: 'input' }), 'Lò Thị Mai')
  const born = screen.getByLabelText('Ngày sinh', { selector: 'input' })
  await userEvent.type(born, '31/2/1990')
  await userEvent.type(screen.getByLabelText(/Tên trẻ/), 'Lò Văn An{Control>}{Enter}{/Control}')
  await screen.findByText(/Ngày sinh không có trên lịch/)
  expect(document.activeElement).toBe(born)
})

it('forgets its warnings when the draft is discarded', async () => {
  const { calls, kept } = fakeDrafts()
  await open(() => Promise.resolve(due), whole, calls)
  await userEvent.type(screen.getByLabelText('Họ tên', { selector: 'input' }), 'Lò Thị Mai{Tab}123')
  await reopen(kept, () => draw(<ReceptionPage collection={dossiers} openWhole={vi.fn()} />, { api: fakeApi(calls) }))
  await userEvent.click(screen.getByRole('button', { name: 'Chỉ lưu' }))
  await screen.findByText(/^Hãy kiểm tra lại/)
  await userEvent.click(screen.getByRole('button', { name: 'Bỏ bản nháp' }))
  expect(screen.queryByText(/^Hãy kiểm tra lại/)).toBeNull()
})

const input = (name: string) => document.querySelector(`input[name="${name}"]`) as HTMLInputElement
const visitor = {
  name: 'Lò Thị Hòa',
  number: '099196000123',
  phone: '0900000001',
  address: 'Bản Mới',
  born: '1996-02-14',
}

async function openWithVisitors(...visitors: (typeof visitor)[]) {
  await open(() => Promise.resolve(due), whole, { people: vi.fn().mockResolvedValue(visitors) }, asking)
  await waitFor(() => expect(document.activeElement).toBe(input('person-name')))
}

async function enterOverList(text: string) {
  await userEvent.keyboard(text)
  await screen.findAllByRole('option', { name: /Bản Mới/ })
  await userEvent.keyboard('{Enter}')
}

it.each(['099196000123', '0900 000 001'])('takes the visitor at "%s", and skips what is known', async (text) => {
  await openWithVisitors(visitor)
  await enterOverList(text)
  expect(input('person-number').value).toBe(visitor.number)
  await waitFor(() => expect(document.activeElement).toBe(input('said-TenTre')))
})

it('takes a visitor by name once she is marked', async () => {
  await openWithVisitors(visitor)
  await userEvent.paste('lo thi hoa') // Slow typing would first show a list for half the name, which Enter ignores.
  await screen.findByRole('option', { name: /Bản Mới/ })
  await userEvent.keyboard('{ArrowDown}{Enter}')
  expect(input('person-number').value).toBe(visitor.number)
})

it('waits for the visitor whose number was entered quickly', async () => {
  await openWithVisitors(visitor)
  await userEvent.keyboard(`${visitor.number}{Enter}`)
  await waitFor(() => expect(input('person-name').value).toBe(visitor.name))
  expect(document.activeElement).toBe(input('said-TenTre'))
})

it.each(['Lò Thị Mới', 'Lò Thị Hòa'])('keeps "%s" at Enter, who may be somebody new', async (name) => {
  await openWithVisitors(visitor)
  await enterOverList(name)
  expect([input('person-name').value, input('person-number').value]).toEqual([name, ''])
  expect(document.activeElement).toBe(input('person-number'))
})

it("keeps the applicant who gives a relative's telephone", async () => {
  await openWithVisitors(visitor)
  await enterOverList('Lò Văn Con{Enter}{Enter}0900000001')
  expect([input('person-name').value, input('person-phone').value]).toEqual(['Lò Văn Con', '0900000001'])
})

it('reads a card that a scanner types key by key, and prefers it to a namesake', async () => {
  await openWithVisitors(visitor)
  await enterOverList('099171000124||Lò Thị Hòa|01031971|Nữ|Bản Cũ|02012022')
  const shown = ['name', 'number', 'born', 'address'].map((name) => input(`person-${name}`).value)
  expect(shown).toEqual(['Lò Thị Hòa', '099171000124', '01/03/1971', 'Bản Cũ'])
})

it.each(['procedure', 'person-number', 'person-phone'])('reads a card that is scanned into "%s"', async (name) => {
  await openWithVisitors()
  await userEvent.clear(input(name))
  await userEvent.keyboard('099171000124||Lò Thị Hòa|01031971|Nữ|Bản Cũ|02012022{Enter}')
  expect(input('person-name').value).toBe('Lò Thị Hòa')
  expect(input(name).value).not.toContain('|')
})
