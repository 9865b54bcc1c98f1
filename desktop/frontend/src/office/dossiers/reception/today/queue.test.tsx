import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { useMatchedRoute } from '../../../../app/routes'
import { Problem } from '../../../../base/api/problem'
import type { Move, Right, Session, Task } from '../../../../base/api/types'
import { dayMs, showDay } from '../../../../base/format/time'
import type { FakeApi } from '../../../../testkit/calls'
import { boat, nodeState, schema } from '../../../../testkit/pack'
import { draw, fakeApi } from '../../../../testkit/render'
import { MorningPage } from '../../../overview/MorningPage'
import type { Report } from '../../../reports/calls'
import { TodayPage } from './TodayPage'

const task = (id: string, dueInDays: number, more: Partial<Task> = {}): Task => ({
  collection: 'boats',
  id,
  version: 'v1',
  who: `Chủ ${id}`,
  code: `S-${id}`,
  about: 'Neo đậu',
  status: null,
  missing: [],
  phone: '',
  due: null,
  due_ms: nodeState.now_ms + dueInDays * dayMs,
  next: null,
  ...more,
})

const step = (id: string, name: string): Move => ({
  id,
  label: { vi: name, en: name },
  asks: [],
  offers: [],
  values: {},
  slip: '',
})
const steps = [step('sign', 'Ký duyệt'), step('back', 'Trả lại')]
const oneConflict = {
  forks: 0,
  refused: 0,
  edited: 0,
  late: 0,
  numbers: 0,
  overfull: 0,
  conflicts: 1,
  counted_to: 1000,
}

const seats: Record<string, Pick<Session, 'leads' | 'desk'>> = {
  'lanh-dao': { leads: true },
  'mot-cua': { desk: 'counter' },
  'chuyen-mon': { desk: 'specialist' },
}
const signedIn =
  (role: string, rights: Right[] = ['read', 'write', 'figures']) =>
  () =>
    Promise.resolve({
      officer: { id: 'o', name: 'O' },
      password_set: true,
      by_code: false,
      roles: [role],
      rights,
      ...seats[role],
    })

type Lists = Partial<Record<'approvals' | 'urgent' | 'overdue' | 'mine' | 'office', Task[]>>

/** A chairman's node, whose approvals leave when they are signed. */
function office(lists: Lists, more: Partial<FakeApi> = {}) {
  const signed = new Set<string>()
  return fakeApi({
    session: signedIn('lanh-dao'),
    today: (heap) => {
      const tasks = lists[heap === 'mine' ? 'mine' : 'office'] ?? []
      return Promise.resolve({ as_of_ms: nodeState.now_ms, heaps: [], tasks, total: tasks.length })
    },
    leaderRows: (of, limit) => {
      const all = (lists[of] ?? []).filter(({ id }) => !signed.has(id))
      const rows = all.slice(0, limit).map((one) => ({ task: one, steps, why: [], commune: '', date_ms: null }))
      return Promise.resolve({ rows, total: all.length, more: all.length > limit })
    },
    move: vi.fn<FakeApi['move']>((_, id) => {
      signed.add(id)
      return Promise.resolve(boat())
    }),
    ...more,
  })
}

const five = [0, 1, 2, 3, 4].map((days) => task(String(days), days))
const longestOverdue = 'Trễ lâu nhất'
const today = <TodayPage schema={schema} heap={null} />
const morning = <MorningPage schema={schema} />
const Routed = () => useMatchedRoute().page
/** A record goes by its name, and any other row by the words after its name. */
const listed = () =>
  Array.from(document.querySelectorAll('table[aria-label="Cần làm"] tbody tr'), (row) =>
    (row.querySelector('[data-errand] [data-icon] + *') ?? row.querySelector('a'))?.textContent.trim(),
  )
const focusedTask = () => document.activeElement?.closest('[data-task]')?.getAttribute('data-task')

it.each([today, morning])('begins the queue with the directives that the province waits for', async (page) => {
  const directives = [
    { id: 'a', text: 'Thăm hộ nghèo', reminded: true },
    { id: 'b', text: 'Họp thôn', reminded: false },
  ]
  const awaitedDirectives = () => Promise.resolve({ directives, received: 2 })
  await draw(page, { api: office({ mine: [task('own', 0)] }, { awaitedDirectives }) })
  await waitFor(() => expect(listed()).toEqual(['Thăm hộ nghèo', 'Họp thôn', 'Chủ own']))
  expect(screen.getByRole('link', { name: /^Tỉnh đã nhắc/ }).getAttribute('href')).toBe('/c/province_directives/r/a')
  screen.getByRole('link', { name: /^Chỉ đạo của tỉnh Họp thôn/ })
})

it('joins all that waits for a leader in one list, with all overdue work together at the top', async () => {
  const lists = {
    approvals: [task('today', 0), task('old', -136)],
    mine: [task('own', 0), task('old', -136), task('late', -3)],
    urgent: [task('urgent', 5, { urgent: true }), task('both', -1, { urgent: true })],
    office: [task('other', 0)],
  }
  const reports = [
    { id: 'a', title: 'Báo cáo năm', missing: 1, due_ms: nodeState.now_ms + dayMs },
    { id: 'b', title: 'Báo cáo tháng', missing: 1, due_ms: nodeState.now_ms + 1 },
    { id: 'c', title: 'Đã gửi', missing: 0, due_ms: 1 },
  ] as Report[]
  const api = office(lists, {
    reports: () => Promise.resolve(reports),
    booksDue: () => Promise.resolve({ year: 2025, open: 7 }),
    inboxCounts: () => Promise.resolve(oneConflict),
  })
  await draw(today, { api })
  await waitFor(() =>
    expect(listed()).toEqual([
      'Chủ urgent',
      'Chủ both',
      'Chủ old',
      'Chủ late',
      'Chủ today',
      'Chủ own',
      'Báo cáo tháng',
      'Báo cáo năm',
      'Còn 7 sổ chưa khóa',
      '1 việc cần quyết định',
    ]),
  )
  expect(screen.getByRole('link', { name: /^Khóa sổ năm 2025/ }).getAttribute('href')).toBe('/year-end/2025')
  await userEvent.selectOptions(screen.getByLabelText('Việc của ai'), 'Cả cơ quan')
  await waitFor(() => expect(listed()).toContain('Chủ other'))
})

it("shows a clerk the office's work, and doesn't ask about the year's end", async () => {
  const api = office({ office: [task('a', 0)] }, { session: signedIn('mot-cua') })
  await draw(today, { api })
  await waitFor(() => expect(listed()).toEqual(['Chủ a']))
  expect(api.booksDue).not.toHaveBeenCalled()
})

it("keeps a head's approvals at their deadlines among the office's work", async () => {
  const due = { vi: 'Còn hạn', en: 'In time', late: false, urgent: false, done: false }
  const approvals = [task('b', 2, { due }), task('far', 90, { due })]
  const lists = { approvals, office: [task('a', 1), task('b', 2), task('c', 3)] }
  await draw(today, { api: office(lists, { session: signedIn('chuyen-mon') }) })
  await waitFor(() => expect(listed()).toEqual(['Chủ a', 'Chủ b', 'Chủ c', 'Chủ far']))
  expect(screen.getAllByText('Ký duyệt')).toHaveLength(2)
})

it.each([
  ['the queue', today],
  ["a leader's first page", morning],
])('signs one after another by Enter alone in %s, and says for whom', async (_, page) => {
  const api = office({ approvals: [task('a', 0), task('b', 1, { secret: true })] })
  await draw(page, { api })
  const [first] = await screen.findAllByRole('button', { name: 'Ký duyệt' })
  first?.focus()
  await userEvent.keyboard('{Enter}')
  await screen.findByText(/Ký duyệt.* · Chủ a$/)
  await waitFor(() => expect(focusedTask()).toBe('b'))
  await waitFor(() => expect(screen.getAllByText('Trả lại')).toHaveLength(1))
  await userEvent.keyboard('{Enter}')
  await screen.findByText(/Ký duyệt.* · S-b$/)
  await waitFor(() => expect(document.activeElement?.tagName).toBe('H1'))
})

it('goes to the name of a row with another step, where Enter only opens the record', async () => {
  const finish = { id: 'finish', label: { vi: 'Xử lý xong', en: 'Finish' }, asks: [], offers: [], values: {}, slip: '' }
  await draw(today, { api: office({ approvals: [task('a', 0)], mine: [task('b', 1, { next: finish })] }) })
  await screen.findByText('Xử lý xong')
  await userEvent.click(await screen.findByText('Ký duyệt'))
  await waitFor(() => expect(document.activeElement).toBe(screen.getByRole('link', { name: 'Chủ b' })))
})

it('signs only one record while Enter is held down', async () => {
  const api = office({ approvals: [task('a', 0), task('b', 1)] })
  await draw(today, { api })
  await userEvent.click((await screen.findAllByText('Ký duyệt'))[0] as HTMLElement)
  await waitFor(() => expect(focusedTask()).toBe('b'))
  const goesOn = fireEvent.keyDown(document.activeElement as Element, { key: 'Enter', repeat: true })
  expect(goesOn).toBe(false)
})

it('reads more approvals on request', async () => {
  await draw(today, { api: office({ approvals: Array.from({ length: 31 }, (_, i) => task(String(i), i)) }) })
  await screen.findByText('30 việc đầu tiên')
  await userEvent.click(screen.getByText('Hiện thêm'))
  await screen.findByText('Chủ 30')
  expect(screen.queryByText('Hiện thêm')).toBeNull()
})

it('reads on beyond 200 records, and asks for no more approvals than the node gives', async () => {
  const work = vi.fn<FakeApi['today']>(() =>
    Promise.resolve({ as_of_ms: nodeState.now_ms, heaps: [], tasks: [task('a', -1)], total: 450 }),
  )
  const leaderRows = vi.fn<FakeApi['leaderRows']>(() => Promise.resolve({ rows: [], more: false }))
  await draw(today, { api: office({}, { today: work, leaderRows }) })
  for (const limit of [100, 200, 400, 600]) {
    await userEvent.click(await screen.findByText('Hiện thêm'))
    await waitFor(() => expect(work.mock.lastCall?.[1]).toBe(limit))
  }
  expect(Math.max(...leaderRows.mock.calls.map(([, limit]) => limit))).toBe(200)
})

it('says so when a part of the queue cannot be read', async () => {
  const booksDue = () => Promise.reject(new Problem('conflict', 409, 'Chưa đọc được sổ.'))
  await draw(today, { api: office({ mine: [task('a', 0)] }, { booksDue }) })
  expect(within(await screen.findByRole('alert')).getByText(/Chưa đọc được sổ/)).toBeDefined()
  expect(listed()).toEqual(['Chủ a'])
})

it.each([
  ['/approvals', 'box', false],
  ['/inbox', 'box', true],
  ['/inbox', 'province', true],
] as const)('opens the queue at %s on a %s', async (path, role, expanded) => {
  history.replaceState(null, '', path)
  const api = office(
    {},
    {
      node: () => Promise.resolve({ ...nodeState, role }),
      inboxCounts: () => Promise.resolve(oneConflict),
      inbox: () => Promise.resolve({ items: [], next: null }),
    },
  )
  await draw(<Routed />, { api })
  const name = role === 'province' ? /1 việc chờ xã quyết định/ : /1 việc cần quyết định/
  const fold = await screen.findByRole('button', { name, expanded })
  expect(screen.getByRole('heading', { level: 1 }).textContent).toMatch(/^Hôm nay/)
  if (!expanded) await userEvent.click(fold)
  await screen.findByText('Không có việc nào cần xem.')
})

const reportDueToday = () =>
  Promise.resolve([{ id: 'r', title: 'Báo cáo', missing: 1, due_ms: nodeState.now_ms }] as Report[])

it('orders reports, approvals and her own work alike, with all that is overdue together', async () => {
  const undated = task('undated', 0)
  delete undated.due_ms
  const lists = {
    approvals: [task('-7', -7), task('-90', -90), task('-8', -8), undated],
    mine: [task('1', 1), task('7', 7), task('8', 8)],
  }
  await draw(today, { api: office(lists, { reports: reportDueToday }) })
  const records = ['-90', '-8', '-7', '1', '7', '8', 'undated'].map((id) => `Chủ ${id}`)
  await waitFor(() => expect(listed()).toEqual([...records.slice(0, 3), 'Báo cáo', ...records.slice(3)]))
})

it("gives a report's deadline a column, as a record's", async () => {
  const reports = [-1, 3].map((days) => ({
    id: `${days}`,
    title: 'B',
    missing: 1,
    due_ms: nodeState.now_ms + days * dayMs,
  }))
  await draw(today, { api: office({}, { reports: () => Promise.resolve(reports as Report[]) }) })
  const deadlines = () => Array.from(document.querySelectorAll('[data-due]'), (due) => due.textContent)
  await waitFor(() => expect(deadlines()).toEqual(['Quá hạn', showDay(nodeState.now_ms + 3 * dayMs)]))
})

it('shows at most one grey note in a row, and tells the others when it is pointed at', async () => {
  const usual = { status: { vi: 'Đang xử lý', en: '' }, holder: 'Lan' }
  const tasks = [
    task('idle', 0, usual),
    task('ready', 1, { ...usual, next: step('finish', 'Xong') }),
    task('child', 2, { ...usual, subject: 'Bé An' }),
    task('unnamed', 3, { ...usual, unnamed: true }),
  ]
  await draw(today, { api: office({ mine: tasks }) })
  const subject = (await screen.findAllByText('Neo đậu'))[0]?.closest('[title]')
  expect(subject?.getAttribute('title')).toBe('Neo đậu · Đang xử lý · Lan · S-idle')
  const notes = Array.from(document.querySelectorAll('[data-task]'), (row) =>
    Array.from(row.querySelectorAll('[data-note]'), (note) => note.textContent),
  )
  expect(notes).toEqual([['Đang xử lý'], [], ['người nộp: Chủ child'], ['chỉ có tên người nộp']])
})

it("has the buttons of a leader's queue beside its tabs", async () => {
  await draw(morning, { api: office({ approvals: five }) })
  const more = await screen.findByRole('button', { name: 'Hiện thêm' })
  const bar = screen.getByRole('group', { name: 'Loại việc' }).parentElement
  expect([more, screen.getByText('Xuất Excel')].map((button) => bar?.contains(button))).toEqual([true, true])
  expect(screen.queryByText(/việc đầu tiên/)).toBeNull()
})

it('leads with the approvals at their own address', async () => {
  history.replaceState(null, '', '/approvals')
  const lists = { approvals: [task('old', -90)], mine: [task('own', 1)] }
  await draw(<Routed />, { api: office(lists, { reports: reportDueToday }) })
  await waitFor(() => expect(listed()).toEqual(['Chủ old', 'Báo cáo', 'Chủ own']))
})

it('keeps the rest of the queue when the work cannot be read', async () => {
  const failing = () => Promise.reject(new Problem('conflict', 409, 'Chưa đọc được việc.'))
  const api = office({ approvals: [task('a', 0)] }, { today: failing, inboxCounts: () => Promise.resolve(oneConflict) })
  await draw(today, { api })
  await screen.findByText(/Chưa đọc được việc/)
  await waitFor(() => expect(listed()).toEqual(['Chủ a', '1 việc cần quyết định']))
})

it('offers both decisions that one record waits for', async () => {
  const row = { task: task('a', 0), steps, why: [], commune: '', date_ms: null }
  const rows = [row, { ...row, steps: [step('extend', 'Gia hạn')], why: [{ vi: 'Chờ đo đạc', en: '' }] }]
  const leaderRows: FakeApi['leaderRows'] = (of) =>
    Promise.resolve({ rows: of === 'approvals' ? rows : [], more: false })
  await draw(today, { api: office({}, { leaderRows }) })
  const shown = within((await screen.findByText(/Chờ đo đạc/)).closest('tr') as HTMLElement)
  expect(shown.getAllByRole('button').map((one) => one.textContent)).toEqual(['Ký duyệt', 'Trả lại', 'Gia hạn'])
})

it.each([
  ['Báo cáo', { reports: reportDueToday }],
  ['Còn 7 sổ chưa khóa', { booksDue: () => Promise.resolve({ year: 2025, open: 7 }) }],
  ['1 việc cần quyết định', { inboxCounts: () => Promise.resolve(oneConflict) }],
])("keeps in a leader's short queue: %s", async (name, more) => {
  await draw(morning, { api: office({ approvals: five }, more) })
  await waitFor(() => expect(listed()).toContain(name))
})

it.each(['/', '/today', '/morning', '/approvals', '/inbox'])("has a leader's queue and figures at %s", async (path) => {
  history.replaceState(null, '', path)
  const api = office({ approvals: [task('a', 0)] })
  await draw(<Routed />, { api })
  await screen.findByRole('button', { name: 'Ký duyệt' })
  await screen.findByRole('region', { name: longestOverdue })
  expect(api.figureSet).toHaveBeenCalledWith('morning', { period: 'recent' })
  expect(location.pathname).toBe(path)
})

it('leads everybody else from /morning to the overview', async () => {
  history.replaceState(null, '', '/morning')
  await draw(<Routed />, { api: office({}, { session: signedIn('mot-cua') }) })
  await waitFor(() => expect(location.pathname).toBe('/kpi'))
})

it('shows a leader each record once, and all of his queue on request', async () => {
  const old = task('old', -90)
  const older = [0, 1, 2, 3, 4].map((n) => task(String(n), n - 100))
  await draw(morning, { api: office({ approvals: [...older, old], overdue: [old, task('late', -80)] }) })
  const overdue = within(await screen.findByRole('region', { name: longestOverdue }))
  await overdue.findByText(/Chủ old/)
  await waitFor(() => expect(listed()).toEqual(['Chủ 0', 'Chủ 1', 'Chủ 2']))
  await userEvent.click(screen.getByText('Hiện thêm'))
  await waitFor(() => expect(listed()).toHaveLength(6))
  expect(screen.getAllByText(/Chủ old/)).toHaveLength(1)
  overdue.getByText(/Chủ late/)
  overdue.getByText('Không kể 1 việc đã có ở thẻ Cần làm.')
})

it("puts all urgent work on top of a leader's short queue, whoever holds it", async () => {
  const held = { task: task('held', 5, { urgent: true, next: step('finish', 'Xong') }), steps: [], why: [] }
  const api = office({ approvals: five })
  const leaderRows: FakeApi['leaderRows'] = (of, limit) =>
    of === 'urgent'
      ? Promise.resolve({ rows: [{ ...held, commune: '', date_ms: null }], more: false })
      : api.leaderRows(of, limit)
  await draw(morning, { api: office({}, { leaderRows }) })
  await waitFor(() => expect(listed()).toEqual(['Chủ held', 'Chủ 0', 'Chủ 1', 'Chủ 2']))
  expect(screen.getAllByText(/Chủ held/)).toHaveLength(1)
  expect(screen.queryByText('Xong')).toBeNull()
})

it("prints the urgent and the overdue work whole, since a leader's own queue stays off the sheet", async () => {
  const both = [task('a', -1, { urgent: true })]
  await draw(morning, { api: office({ urgent: both, overdue: both }) })
  await screen.findByText(/^Không kể 1 việc/)
  act(() => void dispatchEvent(new Event('beforeprint')))
  expect(document.querySelectorAll('section [data-task="a"]')).toHaveLength(2)
  act(() => void dispatchEvent(new Event('afterprint')))
  expect(document.querySelectorAll('section [data-task="a"]')).toHaveLength(0)
})
