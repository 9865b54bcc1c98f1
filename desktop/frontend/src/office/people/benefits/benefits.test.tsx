import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, onTestFinished, vi } from 'vitest'
import { usePathname } from 'wouter/use-browser-location'
import type { Right } from '../../../base/api/types'
import { ListPage } from '../../../feature/list/ListPage'
import { boats, nodeState, schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { HouseholdsPage } from './HouseholdsPage'
import { ListImportPage } from '../households/lists/ListImportPage'
import type { ResidentCard } from '../residents/calls'
import { SourceLine } from '../residents/SourceLine'
import { PaymentFindings } from './PaymentFindings'
import { Unserved } from './Unserved'
import type { CommunePensions, Finding, Findings } from './calls'
import type { FakeApi } from '../../../testkit/calls'

const words = (text: string) => ({ vi: text, en: text })
const finding = (kind: Finding['kind'], name: string, more: Partial<Finding> = {}): Finding => ({
  kind,
  name,
  resident: name,
  year: '1941',
  hamlet: 'Nà Mẫu',
  reason: words('Lý do'),
  detail: words(''),
  ...more,
})

const found: Findings = {
  today: '2026-12-20',
  source: 'Công an xã',
  list_date: '2026-12-01',
  households: 3009,
  people: 14066,
  undated: 0,
  has_list: true,
  has_payments: true,
  payment_date: '2026-12-01',
  round: 2026,
  amount: 540_000,
  next_month: '2027-01',
  payments_due: '2026-12-25',
  findings: [
    finding('due', 'Pảo', { hamlet: 'Đông' }),
    finding('gone', 'Khìn', { payment: 'p1', stop_from: '2026-11' }),
    finding('maybe_gone', 'Nhì', { payment: 'p2' }),
  ],
}

function apiOf(rights: Right[], answers: Partial<FakeApi>, isProtected = true) {
  const officer = { id: 'o', name: 'O' }
  return fakeApi({
    session: () => Promise.resolve({ officer, password_set: true, by_code: false, roles: [], rights }),
    protection: () => Promise.resolve({ protected: isProtected, demo: false }),
    ...answers,
  })
}

const open = (changed: Partial<Findings>, answers: Partial<FakeApi> = {}, isProtected = true) =>
  draw(<HouseholdsPage />, {
    api: apiOf(
      ['read', 'write', 'residents'],
      { benefits: () => Promise.resolve({ ...found, ...changed }), ...answers },
      isProtected,
    ),
  })

it.each([
  ['protection', {}, false, /Máy này chưa được bảo vệ/],
  ['a list', { has_list: false }, true, /Hãy nhập tệp Excel/],
  ['a payment list', { has_payments: false }, true, /không thể biết ai đã được hưởng/],
])('tells an office without %s what to do', async (_, changed, isProtected, advice) => {
  await open(changed, {}, isProtected)
  expect(await screen.findByText(advice)).toBeDefined()
  expect(screen.queryByText(/chưa có trợ cấp hưu trí/)).toBeNull()
})

it('finds a person by her name without accents, in the review and on the whole list', async () => {
  const card = { id: 'r9', name: 'Lò Thị Pảo', born: '1990-02-01', hamlet: 'Đoài', head: '', status: 'present' }
  const findResidents = vi.fn<FakeApi['findResidents']>(() => Promise.resolve({ residents: [card as ResidentCard] }))
  await open({}, { findResidents })
  await screen.findByText('Khìn')
  await userEvent.type(screen.getByRole('searchbox'), 'PAO{Enter}')
  expect((await screen.findByRole('link', { name: 'Lò Thị Pảo' })).getAttribute('href')).toBe('/c/residents/r/r9')
  expect(findResidents).toHaveBeenLastCalledWith('PAO', expect.anything(), true)
  expect([screen.queryByText('Pảo') !== null, screen.queryByText('Khìn') !== null]).toEqual([true, false])
})

it('has a tab for each of its registers, which takes her search along', async () => {
  const residents = { ...boats, id: 'residents' }
  const pack = { ...schema, collections: [{ ...boats, id: 'households' }, residents] }
  const search = vi.fn<FakeApi['search']>(() => Promise.resolve({ items: [], total: 0, next: null, as_of_ms: 0 }))
  const Pages = () =>
    usePathname() === '/c/residents' ? <ListPage schema={pack} collection={residents} /> : <HouseholdsPage />
  const api = apiOf(['read', 'residents'], {
    benefits: () => Promise.resolve(found),
    schema: () => Promise.resolve(pack),
    findResidents: () => Promise.resolve({ residents: [] }),
    search,
  })
  await draw(<Pages />, { api })
  const people = await screen.findByRole('button', { name: 'Nhân khẩu' })
  await userEvent.type(screen.getByRole('searchbox'), 'pao{Enter}')
  await userEvent.click(people)
  await screen.findByRole('button', { name: 'Nhân khẩu', pressed: true })
  expect(search).toHaveBeenCalledWith('residents', expect.objectContaining({ text: 'pao' }), expect.anything())
  expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('Hộ dân')
  await userEvent.click(screen.getByRole('button', { name: 'Rà soát trợ cấp' }))
  expect(location.pathname).toBe('/households')
})

it.each([true, false])('warns of incomplete numbers only after an unfinished import: %s', async (partial) => {
  await open({ partial })
  await screen.findByText('Pảo')
  expect(screen.queryByText(/chưa nhập xong/) !== null).toBe(partial)
})

it('stops a payment from a chosen month, and only asks about a likely match', async () => {
  const decidePayment = vi.fn(() => Promise.resolve({}))
  await open({}, { decidePayment })
  await userEvent.click(await screen.findByRole('button', { name: 'Dừng chi trả: Khìn' }))
  const dialog = within(screen.getByRole('dialog'))
  expect(dialog.getAllByRole('option').map((month) => month.textContent)).toEqual(['11/2026', '12/2026', '01/2027'])
  await userEvent.selectOptions(dialog.getByRole('combobox'), '2027-01')
  await userEvent.click(dialog.getByRole('button', { name: 'Dừng chi trả' }))
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(screen.queryByRole('button', { name: 'Dừng chi trả: Nhì' })).toBeNull()
  await userEvent.click(screen.getByRole('button', { name: 'Người khác: Nhì' }))
  expect(decidePayment.mock.calls).toEqual([
    ['p1', { action: 'stop', from: '2027-01' }],
    ['p2', { action: 'different', resident: 'Nhì' }],
  ])
})

it('counts an unconfirmed death and its payment once', async () => {
  await open({ findings: [...found.findings, finding('said_dead', 'Nhì'), finding('said_dead', 'Mót')] })
  expect(await screen.findByRole('option', { name: 'Nà Mẫu (3 trợ cấp cần xử lý)' })).toBeDefined()
})

it('narrows the lists and the sheets to one hamlet', async () => {
  await open({})
  expect(await screen.findByRole('button', { name: /In cho 2 / })).toBeDefined()
  await userEvent.selectOptions(screen.getByRole('combobox', { name: 'Theo thôn' }), 'Đông (1 trợ cấp cần xử lý)')
  expect(screen.queryByText('Khìn')).toBeNull()
  expect(screen.getByText('Pảo')).toBeDefined()
  expect(screen.queryByRole('button', { name: /In cho 2 / })).toBeNull()
})

it('shows a province a commune without a list as unknown, and never as zero', async () => {
  const total = { unserved: 7, in_hand: 2, unsure: 0, declined: 1 }
  const communes: CommunePensions[] = [
    { code: '1', name: 'Xã A', state: 'no_list', list_date: '', hamlets: [] },
    {
      code: '2',
      name: 'Xã B',
      state: 'counted',
      list_date: '2026-12-01',
      total,
      hamlets: [{ name: 'Đông', ...total }],
    },
  ]
  const api = apiOf(['figures'], {
    node: () => Promise.resolve({ ...nodeState, role: 'province' as const }),
    pensionCounts: () => Promise.resolve({ communes, waiting: 0 }),
  })
  await draw(<Unserved />, { api })
  await userEvent.click(await screen.findByRole('button', { name: /^Chưa có số liệu của 1 xã/ }))
  expect(screen.getByRole('row', { name: /Xã A/ }).textContent).toBe('Xã AChưa biếtchưa có danh sách hộ')
  await userEvent.click(screen.getByRole('button', { name: 'Xã B' }))
  const dialog = within(screen.getByRole('dialog'))
  expect(dialog.getByRole('row', { name: /Đông/ }).textContent).toBe('Đông7201')
  expect(dialog.getByText('Theo danh sách hộ ngày 01/12/2026 hoặc mới hơn')).toBeDefined()
})

it('gives the dates of all lists that hold, and for a hamlet its own', async () => {
  await open({ list_latest: '2026-12-15' })
  expect(await screen.findByText(/ngày 01\/12\/2026 đến 15\/12\/2026/)).toBeDefined()
  const residentSources: FakeApi['residentSources'] = (hamlet) =>
    Promise.resolve({ lists: [{ kind: 'residents', source: `thôn ${hamlet}`, date: '2026-12-15' }] })
  await draw(<SourceLine collection="residents" hamlet="Đông" />, { api: apiOf(['residents'], { residentSources }) })
  expect(await screen.findByText(/của thôn Đông, ngày 15\/12\/2026\./)).toBeDefined()
})

it('names the household on the page and on the sheet', async () => {
  let printed = ''
  const print = vi.spyOn(window, 'print').mockImplementation(() => {
    printed = document.querySelector('[data-hamlet]')?.textContent ?? ''
  })
  onTestFinished(() => print.mockRestore())
  await open({ findings: [finding('due', 'Pảo', { head: 'Mỷ' })] })
  expect((await screen.findByText('hộ Mỷ')).closest('th')?.textContent).toContain('1941 · Nà Mẫu · hộ Mỷ')
  await userEvent.click(screen.getByRole('button', { name: /^In cho/ }))
  await userEvent.click(await screen.findByText(/trưởng thôn/, { selector: '[role=menuitem] *' }))
  await waitFor(() => expect(printed).toContain('Pảo(hộ Mỷ)'))
})

it('counts what the menu counts, and still offers a hamlet that has only duplicates', async () => {
  await open({}, { duplicates: () => Promise.resolve({ pairs: [], total: 2, by_hamlet: { Tây: 2 } }) })
  expect(await screen.findByRole('option', { name: 'Tây (0 trợ cấp cần xử lý)' })).toBeDefined()
  expect(screen.getByRole('option', { name: 'Cả xã (3 trợ cấp cần xử lý)' })).toBeDefined()
})

it.each<Right>(['write', 'residents'])('says whom to ask for an import if the only right is %s', async (right) => {
  await draw(<ListImportPage schema={schema} />, { api: apiOf(['read', right], {}) })
  expect(await screen.findByText(/hãy nhờ người quản trị/)).toBeDefined()
  expect(document.querySelector('input[type=file]')).toBeNull()
})

it('shows a resident’s note beside the proposal', async () => {
  await open({ findings: [finding('due', 'Nhiêu', { note: 'Hưu trí' })] })
  expect(await screen.findByText('Ghi chú: Hưu trí')).toBeDefined()
})

it('counts the rows that match nobody, and gives one to a household only once somebody is chosen', async () => {
  const decideReview = vi.fn(() => Promise.resolve({}))
  const card = { id: 'n1', name: 'Cơlâu Nâm', born: '1953', number: '', phone: '', relation: '', since: '' }
  const residents = [{ ...card, status: 'present' as const, head: 'Cơlâu Nâm', hamlet: 'A Hu', address: '' }]
  const unmatched = [
    finding('unmatched_review', 'Ama Sen', { review: 'r1' }),
    finding('unmatched_payment', 'Ama Sen', { payment: 'p3' }),
  ]
  // An option found for half of the words would be replaced while it is clicked.
  const findResidents: FakeApi['findResidents'] = (text) =>
    Promise.resolve({ residents: text === 'co lau' ? residents : [] })
  await open({ findings: [], unmatched }, { decideReview, findResidents })
  await screen.findByRole('heading', { name: '2 dòng trong các danh sách chưa khớp với ai' })
  expect(screen.queryByText(/không có trợ cấp nào cần xử lý/)).toBeNull()
  await userEvent.click(screen.getByRole('button', { name: 'Chọn hộ: Ama Sen' }))
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await screen.findByText('Hãy chọn một người trong danh sách gợi ý.')
  await userEvent.type(screen.getByRole('textbox', { name: 'Một người bất kỳ trong hộ' }), 'co lau')
  await userEvent.click(await screen.findByText(/A Hu/))
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await waitFor(() => expect(decideReview.mock.calls).toEqual([['r1', { action: 'same', resident: 'n1' }]]))
})

it('asks about a death that nobody has confirmed, and offers no request', async () => {
  await open({ findings: [finding('said_dead', 'Bhlóo')] })
  expect(await screen.findByRole('button', { name: 'Sửa tình trạng: Bhlóo' })).toBeDefined()
  expect(screen.queryByText(/chưa có trợ cấp hưu trí/)).toBeNull()
})

it('offers to stop a payment on its own page, and says nothing there of other payments', async () => {
  const decidePayment = vi.fn(() => Promise.resolve({}))
  const api = apiOf(['read', 'write', 'residents'], { benefits: () => Promise.resolve(found), decidePayment })
  await draw(<PaymentFindings schema={schema} payment="p1" />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'Dừng chi trả: Khìn' }))
  expect(screen.queryByText(/Nhì/)).toBeNull()
  await userEvent.click(within(await screen.findByRole('dialog')).getByRole('button', { name: /^Dừng chi trả/ }))
  await waitFor(() => expect(decidePayment).toHaveBeenCalledWith('p1', { action: 'stop', from: '2026-11' }))
})
