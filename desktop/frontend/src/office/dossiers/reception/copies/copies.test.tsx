import { screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Collection, Rec, Values } from '../../../../base/api/types'
import { SessionProvider } from '../../../../base/ui/session'
import { boat, field, nodeState, schema as boats } from '../../../../testkit/pack'
import { draw, fakeApi } from '../../../../testkit/render'
import type { Cash } from '../../cash/calls'
import { CopiesPage } from './CopiesPage'
import { feeOf, findPapers, readNumber } from './count'
import { monthOf } from './day'
import type { FakeApi } from '../../../../testkit/calls'
import type { NextCopy } from './calls'

const both = (vi: string) => ({ vi, en: vi })
const fields = {
  name: 'Ai',
  paper: 'Giay',
  pages: 'Trang',
  copies: 'Ban',
  fee: 'Phi',
  at: 'Luc',
  officer: 'Thu',
  signer: 'Ky',
  note: 'Ghi',
}
const copies: Collection = {
  ...(boats.collections[0] as Collection),
  id: 'copies',
  label: both('Chứng thực'),
  code: 'So',
  fields: [
    field('So', 'text', { generated: 'yearly' }),
    field('Ai', 'text'),
    field('Giay', 'code', { list: 'Giay' }),
    field('Luc', 'datetime'),
    field('Ky', 'text'),
  ],
  copies: fields,
}
const papers = {
  label: both('Giấy tờ'),
  source: null,
  confidence: '?' as const,
  open: true,
  items: ['Căn cước công dân', 'Học bạ', 'Bằng đại học'].map((code) => ({ code, label: both(code) })),
}
const schema = { ...boats, collections: [copies], code_lists: { Giay: papers } }
const next: NextCopy = {
  number: '3118-1/2026',
  fee: { first: 2000, more: 1000, most: 200_000, basis: 'TT 226/2016' },
  signer: 'Hoàng Văn Thắng, Chủ tịch',
  office: 'UBND XÃ BẢN PHỐ',
}
const session = { secret: 's', officer: { id: 'o1', name: 'Lò Thị Hòa' }, passwordSet: true, byCode: false }

const row = (id: string, values: Values) =>
  boat(
    {},
    {
      id,
      collection: 'copies',
      paid: Number(values['Phi'] ?? 0),
      values: { So: null, Luc: '2026-11-23T02:21:00Z', Ghi: null, Thu: 'Lò Thị Hòa', Ky: null, ...values },
    },
  )

function cashOf(rows: Rec[]): Promise<Cash> {
  const payments = rows.map(({ collection, id, paid = 0, values }) => ({
    collection,
    id,
    amount: paid,
    officer: String(values['Thu']),
    code: '',
    paid_ms: 0,
    receipt: '',
  }))
  const takings = payments.map(({ officer, amount }) => ({
    day: '',
    officer,
    amount,
    by_collection: { copies: amount },
  }))
  return Promise.resolve({ total: 0, damaged: 0, payments, takings })
}

async function open(answers: Partial<FakeApi>) {
  const api = fakeApi({
    nextCopy: () => Promise.resolve(next),
    search: () => Promise.resolve({ items: [], total: 0, next: null, as_of_ms: nodeState.now_ms }),
    ...answers,
  })
  await draw(
    <SessionProvider value={{ session, signOut: () => undefined, lock: () => undefined, askPassword: () => undefined }}>
      <CopiesPage schema={schema} collection={copies} fields={fields} />
    </SessionProvider>,
    { api },
  )
  return api
}

it('reckons fees as the law says: by the pages of the original, each copy up to a limit', () => {
  expect([
    feeOf(next.fee, 1, 4),
    feeOf(next.fee, 5, 3),
    feeOf(next.fee, 500, 2),
    feeOf({ ...next.fee, most: 0 }, 500, 1),
  ]).toEqual([8000, 21_000, 400_000, 502_000])
})

it('reads numbers, finds papers without accents, and knows how long a month is', () => {
  expect([readNumber('3118-1/2026'), readNumber('TẠM-AAAA')]).toEqual([{ count: 3118, book: '1/2026' }, null])
  expect(findPapers(papers, ['Đơn xin đi học'], 'hoc', 'vi').map(({ name }) => name)).toEqual([
    'Học bạ',
    'Bằng đại học',
    'Đơn xin đi học',
  ])
  expect([monthOf('2026-12-23'), monthOf('2028-02-01')]).toEqual([
    { from: '2026-12-01', to: '2026-12-31' },
    { from: '2028-02-01', to: '2028-02-29' },
  ])
})

it('takes copies down in a row with five keys beyond the data, and begins the next with the same person', async () => {
  const saved: Rec[] = []
  const create = vi.fn((_: string, values: Values) => {
    const record = row(`c${saved.length}`, { ...values, So: `${3118 + saved.length}-1/2026` })
    saved.unshift(record)
    return Promise.resolve(record)
  })
  await open({
    create,
    cash: () => cashOf(saved),
    search: () => Promise.resolve({ items: [...saved], total: saved.length, next: null, as_of_ms: nodeState.now_ms }),
  })
  await userEvent.type(await screen.findByLabelText('Người yêu cầu'), 'Lục Thị Sen{Enter}')
  await userEvent.keyboard('can cuoc{ArrowDown}{Enter}2{Enter}3{Enter}')
  expect(create).toHaveBeenCalledWith(
    'copies',
    {
      Ai: 'Lục Thị Sen',
      Giay: 'Căn cước công dân',
      Trang: 2,
      Ban: 3,
      Phi: 12_000,
      Thu: 'Lò Thị Hòa',
    },
    expect.any(String),
  )
  expect(await screen.findByText('Đã vào sổ số 3.118.')).toBeDefined()
  await userEvent.keyboard('{Enter}Đơn riêng{Enter}{Enter}{Enter}')
  expect(create).toHaveBeenLastCalledWith(
    'copies',
    {
      Ai: 'Lục Thị Sen',
      Giay: 'Đơn riêng',
      Trang: 1,
      Ban: 1,
      Phi: 2000,
      Thu: 'Lò Thị Hòa',
    },
    expect.any(String),
  )
  expect(await screen.findByText(/Lục Thị Sen: 2 giấy tờ, 14.000 đ/)).toBeDefined()
  expect(await screen.findByText(/2 lượt · 4 bản · 14.000 đ/)).toBeDefined()
})

it('subtracts a refund from the day on which it was paid out', async () => {
  const entry = row('c2', { So: '2-1/2026', Ban: 1, Phi: 46_000 })
  const refundedLater = { ...entry, paid: 0 }
  await open({
    search: () => Promise.resolve({ items: [refundedLater], total: 1, next: null, as_of_ms: nodeState.now_ms }),
    cash: () => cashOf([entry, row('earlier', { Phi: -10_000 })]),
  })
  expect(await screen.findByText(/1 lượt · 1 bản · 36.000 đ/)).toBeDefined()
  expect(screen.getByText('46.000')).toBeDefined()
  expect(screen.getByText(/gồm .10.000 đ/)).toBeDefined()
})

it('records a paper as it was typed unless a proposal was marked with an arrow key', async () => {
  const create = vi.fn((_: string, values: Values) => Promise.resolve(row('c1', { ...values, So: '3118-1/2026' })))
  await open({ create })
  await userEvent.type(await screen.findByLabelText('Người yêu cầu'), 'Sen{Enter}Căn cước')
  await screen.findByRole('button', { name: /^Căn cước công dân/ })
  await userEvent.keyboard('{Enter}{Enter}{Enter}')
  expect(create.mock.lastCall?.[1].Giay).toBe('Căn cước')
})

it('keeps a row that was not saved, until it is', async () => {
  const create = vi.fn((_: string, values: Values) =>
    create.mock.calls.length === 1
      ? Promise.reject(new Error('đĩa đầy'))
      : Promise.resolve(row('c1', { ...values, So: '3118-1/2026' })),
  )
  await open({ create })
  await userEvent.type(await screen.findByLabelText('Người yêu cầu'), 'Sen{Enter}hoc{ArrowDown}{Enter}{Enter}{Enter}')
  expect(await screen.findByText('Chưa lưu được: Sen, Học bạ')).toBeDefined()
  await userEvent.click(screen.getByRole('button', { name: 'Thử lại' }))
  expect(await screen.findByText('Đã vào sổ số 3.118.')).toBeDefined()
  expect(screen.queryByText(/Chưa lưu được/)).toBeNull()
})

it('says once who has signed what came back, and adds the fees up by officer', async () => {
  const rows = [
    row('c2', { So: '2-1/2026', Ai: 'Sen', Giay: 'Học bạ', Ban: 1, Phi: 2000 }),
    row('c1', { So: '1-2/2026', Ai: 'Kính', Giay: 'Học bạ', Ban: 2, Phi: 4000, Thu: 'Lý Văn Sơn' }),
  ]
  const change = vi.fn(() => Promise.resolve(rows[0] as Rec))
  await open({
    change,
    cash: () => cashOf(rows),
    search: () => Promise.resolve({ items: rows, total: 2, next: null, as_of_ms: nodeState.now_ms }),
  })
  expect(await screen.findByText('Lý Văn Sơn 4.000 đ · Lò Thị Hòa 2.000 đ')).toBeDefined()
  expect(screen.getByText('quyển 2/2026')).toBeDefined()
  await userEvent.click(screen.getByRole('button', { name: 'Ghi người ký (2)' }))
  const dialog = await screen.findByRole('dialog')
  await userEvent.click(within(dialog).getByRole('checkbox', { name: /Kính/ }))
  await userEvent.type(within(dialog).getByLabelText('Họ tên, chức danh'), '{Enter}')
  expect(change.mock.calls).toEqual([['copies', 'c2', { version: 'v1', values: { Ky: 'Hoàng Văn Thắng, Chủ tịch' } }]])
})

it('prints a day that has only a refund, with the node’s total above the signatures', async () => {
  vi.spyOn(window, 'print').mockReturnValue()
  const volume = '1/2026'
  const officers = [
    { officer: 'Lan', paid: -12000 },
    { officer: '', paid: 2000 },
  ]
  const printout = {
    title: 'Sổ',
    columns: [{ field: 'Phi', heading: 'Phí' }],
    rows: [{ id: 'a', volume, cells: ['-10.000'] }],
    totals: [{ volume, entries: 0, copies: 0, paid: -10000, officers }],
    as_of_ms: 0,
  }
  await open({ printedList: () => Promise.resolve(printout) })
  await userEvent.click(await screen.findByRole('button', { name: /^In/ }))
  await userEvent.click((await screen.findAllByRole('menuitem'))[0] as HTMLElement)
  const paper = (await screen.findByText('Lan hoàn 12.000 đồng.')).closest('section')
  expect(paper?.textContent).toContain('Cán bộ (chưa ghi tên) thu 2.000 đồng.')
  expect(paper?.textContent).toMatch(/Quyển số 1\/2026.*-10\.000Cộng: 0 số chứng thực, 0 bản sao, -10\.000 đồng/)
})
