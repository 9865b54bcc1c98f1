import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Heap, Task } from '../../../../base/api/types'
import { Places } from '../../../../base/ui/places'
import { paths } from '../../../../base/ui/router'
import { SessionProvider } from '../../../../base/ui/session'
import { draw, fakeApi } from '../../../../testkit/render'
import { boats, nodeState, schema } from '../../../../testkit/pack'
import { FindBar } from './FindBar'
import { RemindersPage } from './Reminders'
import { TodayPage } from './TodayPage'
import { todayPaths } from './paths'

const task = (id: string, more: Partial<Task> = {}): Task => ({
  collection: 'boats',
  id,
  version: 'v1',
  who: `Chủ ${id}`,
  code: `S-${id}`,
  about: 'Neo đậu',
  status: { vi: 'Đã đến', en: 'Arrived' },
  missing: [],
  phone: '0000 123 456',
  due: { vi: 'Quá 1 ngày', en: '1 day late', late: true, urgent: false, done: false },
  next: null,
  ...more,
})

const answer = (heaps: Partial<Record<Heap, number>>, tasks: Task[]) =>
  vi.fn(() =>
    Promise.resolve({
      as_of_ms: nodeState.now_ms,
      heaps: Object.entries(heaps).map(([id, count]) => ({ id: id as Heap, count })),
      tasks,
      total: tasks.length,
    }),
  )

it('shows what to do first; tabs open their lists, and arrows lead along the rows', async () => {
  const waits = task('b', { missing: ['Giấy tàu'], due: null })
  const api = fakeApi({ today: answer({ today: 1, overdue: 2 }, [task('a'), waits]) })
  await draw(<TodayPage schema={schema} heap={null} />, { api })
  const overdue = await screen.findByRole('button', { name: 'Quá hạn 2' })
  await screen.findByText('thiếu Giấy tàu')
  screen.getByText('gọi 0000 123 456')
  await userEvent.keyboard('{ArrowDown}{ArrowDown}')
  expect(document.activeElement?.closest('tr')?.dataset.task).toBe('b')
  await userEvent.click(overdue)
  expect(location.pathname).toBe(todayPaths.heap('overdue'))
})

it.each([
  { choice: 'Của tôi', heap: null, asked: ['mine', 'mine'] },
  { choice: 'Của tôi', heap: 'overdue', asked: ['overdue', 'mine'] },
  { choice: 'Bộ phận, thôn tôi', heap: null, asked: [null, 'concerning'] },
] as const)('narrows the tab $heap by the choice $choice', async ({ choice, heap, asked: [source, whose] }) => {
  const today = answer({ overdue: 2 }, [task('a')])
  await draw(<TodayPage schema={schema} heap={heap} />, { api: fakeApi({ today }) })
  await userEvent.selectOptions(screen.getByLabelText('Việc của ai'), choice)
  await waitFor(() => expect(today).toHaveBeenLastCalledWith(source, 30, whose, expect.anything()))
})

it('opens her own work at its released address', async () => {
  const today = answer({ mine: 1 }, [task('a')])
  await draw(<TodayPage schema={schema} heap="mine" />, { api: fakeApi({ today }) })
  await screen.findByRole('option', { name: 'Của tôi', selected: true })
  expect(today).toHaveBeenLastCalledWith('mine', 30, 'mine', expect.anything())
})

it('shows a reminded record once, and gives no second count of what is overdue', async () => {
  const reminders = () =>
    Promise.resolve({
      as_of_ms: nodeState.now_ms,
      items: [
        { record: { ...task('a'), next: null }, reason: 'overdue' as const, level: 'holder' as const, due_ms: 1 },
      ],
      counts: { overdue: 8, soon: 4, nobody: 3, approval: 2 },
      total: 17,
      partial: false,
    })
  const api = fakeApi({ today: answer({ overdue: 19, mine: 2 }, [task('a')]), reminders })
  await draw(<TodayPage schema={schema} heap={null} />, { api })
  await screen.findByRole('link', { name: 'Nhắc việc Bạn có 3 việc chưa giao người' })
  for (const once of [/Chủ a/, /quá hạn/i, /Của tôi/]) expect(screen.getAllByText(once)).toHaveLength(1)
})

it('gives a count as a minimum when the node has not read all open work', async () => {
  const reminders = () =>
    Promise.resolve({ as_of_ms: nodeState.now_ms, items: [], counts: { nobody: 1000 }, total: 1000, partial: true })
  await draw(<TodayPage schema={schema} heap={null} />, { api: fakeApi({ today: answer({}, []), reminders }) })
  await screen.findByRole('link', { name: 'Nhắc việc Bạn có ít nhất 1000 việc chưa giao người' })
})

it('prints neither the sender nor the investigator of a restricted record among the reminders', async () => {
  const records = [task('a', { holder: 'Lan' }), task('b', { secret: true, holder: 'Dũng', department: 'Thanh tra' })]
  const items = records.map((record) => ({
    record: { ...record, next: null },
    reason: 'overdue' as const,
    level: 'holder' as const,
    due_ms: 1,
  }))
  const reminders = () =>
    Promise.resolve({ as_of_ms: nodeState.now_ms, items, counts: { overdue: 2 }, total: 2, partial: false })
  const session = { secret: 's', officer: { id: 'hoa', name: 'Hòa' }, passwordSet: true, byCode: false }
  await draw(
    <SessionProvider value={{ session, signOut: vi.fn(), lock: vi.fn(), askPassword: vi.fn() }}>
      <RemindersPage schema={schema} />
    </SessionProvider>,
    { api: fakeApi({ reminders }) },
  )
  await screen.findAllByText(/S-b/)
  expect(screen.queryByText(/Dũng/)).toBeNull()
  const paper = document.querySelector('[data-paper]')?.textContent
  expect(paper).toMatch(/Chủ a.*Lan.*S-b/)
  expect(paper).not.toMatch(/Chủ b|Dũng|Thanh tra/)
})

it('finds by one bar: Enter takes the first, arrows any other', async () => {
  const find = vi.fn(() =>
    Promise.resolve({
      readings: [],
      groups: [
        {
          kind: 'procedures' as const,
          collection: 'boats',
          total: 1,
          items: [{ collection: '', id: '1.1', title: 'Đăng ký thuyền', detail: '', due: null }],
        },
        {
          kind: 'records' as const,
          collection: 'boats',
          total: 9,
          items: [{ collection: 'boats', id: 'r1', title: 'Sao Mai', detail: '', due: null }],
        },
      ],
    }),
  )
  await draw(<TodayPage schema={schema} heap={null} />, { api: fakeApi({ find }) })
  await userEvent.keyboard('/thuyen')
  await screen.findByText('Đăng ký thuyền')
  await waitFor(() => expect(find).toHaveBeenCalledWith('thuyen', expect.anything()))
  await userEvent.keyboard('{Enter}')
  expect(location.pathname + location.search).toBe('/c/boats/new?procedure=1.1')
  await userEvent.keyboard(' ')
  await screen.findByText('Sao Mai')
  await userEvent.keyboard('{ArrowDown}{ArrowDown}{Enter}')
  expect(location.pathname).toBe(paths.record('boats', 'r1'))
})

it('tells apart rows of two registers that have the same text', async () => {
  const jobs = { ...boats, id: 'jobs', label: { vi: 'Nhiệm vụ', en: 'Tasks' } }
  const tasks = [task('a'), task('b', { collection: 'jobs' }), task('c', { collection: 'jobs', about: 'Nạo vét' })]
  await draw(<TodayPage schema={{ ...schema, collections: [boats, jobs] }} heap={null} />, {
    api: fakeApi({ today: answer({ today: 3 }, tasks) }),
  })
  const rows = await screen.findAllByText(/^(Neo đậu|Nạo vét)$/)
  const registers = rows.map((row) => /Thuyền|Nhiệm vụ/.exec(row.parentElement?.textContent ?? '')?.[0])
  expect(registers).toEqual(['Thuyền', 'Nhiệm vụ', undefined])
})

it('names the subject in a step’s dialog, and no temporary code', async () => {
  const next = { id: 'give', label: { vi: 'Giao', en: 'Assign' }, asks: ['GhiChu'], offers: [], values: {}, slip: '' }
  const api = fakeApi({ today: answer({ today: 1 }, [task('a', { who: '', code: 'TẠM-AAAA', next })]) })
  await draw(<TodayPage schema={schema} heap={null} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'Giao' }))
  const dialog = await screen.findByRole('dialog')
  expect(dialog.textContent).toContain('Neo đậu')
  expect(dialog.textContent).not.toContain('TẠM')
})

it('leaves the empty search box with one Esc, so that the keys of the page work', async () => {
  await draw(<TodayPage schema={schema} heap={null} />, { api: fakeApi({ today: answer({}, []) }) })
  const search = await screen.findByRole('combobox', { name: 'Tìm hoặc tiếp nhận' })
  await waitFor(() => expect(document.activeElement).toBe(search))
  await userEvent.keyboard('{Escape}')
  expect(document.activeElement).not.toBe(search)
})

it.each([
  ['thien tai', 'Báo cáo thiên tai', 'Trợ cấp tai nạn cho lực lượng xung kích phòng chống thiên tai', 'Báo cáo'],
  ['khai sinh', 'Sổ khai sinh', 'Đăng ký khai sinh', 'Đăng ký'],
  ['chung thuc', 'Chứng thực', 'Chứng thực chữ ký', 'chữ ký'],
])('puts a page first unless a procedure is about %j', async (typed, label, title, first) => {
  const items = [{ collection: '', id: '1.1', title, detail: '', due: null }]
  const groups = [{ kind: 'procedures' as const, collection: 'boats', total: 1, items }]
  const api = fakeApi({ find: () => Promise.resolve({ readings: [], groups }) })
  await draw(
    <Places value={[{ to: '/page', label }]}>
      <FindBar schema={schema} />
    </Places>,
    { api },
  )
  await userEvent.type(screen.getByRole('combobox'), typed)
  await screen.findByText(title)
  expect(document.querySelector('[role="option"]')?.textContent).toContain(first)
  expect(document.querySelector('[data-first]')?.textContent).toContain(first)
})
