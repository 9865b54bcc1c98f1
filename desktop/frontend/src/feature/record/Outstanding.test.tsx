import { fireEvent, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import type { ReactElement } from 'react'
import { describe, expect, it, vi } from 'vitest'
import type { Collection, Move, Task } from '../../base/api/types'
import { Rows } from '../../office/overview/Rows'
import { Tasks } from '../../office/dossiers/reception/today/Tasks'
import { boat, boats, nodeState, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { ListPage } from '../list/ListPage'
import { rowSteps } from './Outstanding'

const words = (text: string) => ({ vi: text, en: text })
const sign: Move = { id: 'sign', label: words('Ký duyệt'), asks: [], offers: [], values: {}, slip: '' }
const collection = {
  ...boats,
  due: 'GioRoi',
  fields: boats.fields.map((field) => ({ ...field, filter: field.name === boats.status })),
  moves: [{ ...sign, from: ['den'], to: 'roi' }],
} as unknown as Collection

const taskWith = (more: Partial<Task>): Task => ({
  collection: 'boats',
  id: 'b1',
  version: 'v1',
  who: 'Vàng A Páo',
  code: '',
  about: 'Khai tử',
  status: null,
  missing: [],
  phone: '',
  due: null,
  next: sign,
  ...more,
})
const asked = (task: Task, steps = [sign]) => [{ task, steps, why: [], commune: '', date_ms: null }]
const list = { schema, title: 'Việc', empty: '' }

async function show(page: ReactElement, task: Task) {
  const items = [boat({}, { task, secret: task.secret === true })]
  const api = fakeApi({
    search: (_, { status, tasks }) => {
      const found = status === 'do' || status === 'roi' || !tasks ? [] : items
      return Promise.resolve({ items: found, total: found.length, next: null, as_of_ms: nodeState.now_ms })
    },
    record: () => Promise.resolve(boat({}, { moves: [sign] })),
    move: vi.fn(() => Promise.resolve(boat())),
  })
  await draw(page, { api })
  return api
}

const lists: [string, (task: Task) => ReactElement][] = [
  ['the queue', (task) => <Tasks {...list} tasks={[task]} />],
  ['the approvals in the queue', (task) => <Tasks {...list} tasks={[task]} asked={asked(task)} />],
  ["a leader's rows", (task) => <Rows title="Quá hạn" rows={asked(task)} empty="" />],
  ["a register's list", () => <ListPage schema={schema} collection={collection} />],
]
const cases: [RegExp, Partial<Task>][] = [
  [/thiếu Giấy báo tử/, { missing: ['Giấy báo tử'] }],
  [/thiếu Giấy báo tử và 1 giấy tờ khác/, { missing: ['Giấy báo tử', 'Tờ khai đăng ký khai tử'] }],
  [/chưa ghi: Ngày mất/, { outstanding: [words('chưa ghi: Ngày mất')] }],
]

describe.each(lists)('a row of %s', (_, page) => {
  it.each(cases)('says %s, and Enter opens the record', async (said, more) => {
    const task = taskWith(more)
    const api = await show(page(task), task)
    await screen.findByText(said)
    expect(screen.queryByText('Ký duyệt')).toBeNull()
    screen.getByRole('link').focus()
    await userEvent.keyboard('{Enter}')
    expect(location.pathname).toBe('/c/boats/r/b1')
    expect(api.move).not.toHaveBeenCalled()
  })

  it('names nobody if the record is restricted, and leaves its signing to its page', async () => {
    const outstanding = [words('Trả lại: hỏi ông Dũng')]
    const task = taskWith({ secret: true, holder: 'Dũng', about: 'Ông Sùng nhận tiền', outstanding })
    await show(page(task), task)
    const row = (await screen.findByText('Nội dung hạn chế người xem')).closest('tr')
    expect(row?.outerHTML).not.toMatch(/Páo|Dũng|Sùng|Sao Mai/)
    expect(rowSteps({ secret: true, missing: [] }, [{ ...sign, concludes: true }])).toEqual([])
  })

  it('takes its step when nothing is outstanding', async () => {
    const api = await show(page(taskWith({})), taskWith({}))
    await userEvent.click(await screen.findByRole('button', { name: 'Ký duyệt' }))
    expect(api.move).toHaveBeenCalledTimes(1)
  })
})

it('still lets a leader assign such a record from its row', async () => {
  const task = taskWith({ missing: ['Giấy báo tử'] })
  await show(
    <Rows title="Quá hạn" rows={asked(task, [{ ...sign, id: '', label: words('Giao người') }])} empty="" />,
    task,
  )
  await screen.findByRole('button', { name: 'Giao người' })
})

it.each(cases)('opens a card that says %s when it is dropped on a column', async (said, more) => {
  const api = await show(<ListPage schema={schema} collection={collection} />, taskWith(more))
  await userEvent.click(screen.getByRole('button', { name: 'Cách xem' }))
  await userEvent.click(await screen.findByText('Theo trạng thái'))
  fireEvent.dragStart(await screen.findByText(said, { selector: 'a [data-outstanding]' }))
  await waitFor(() => expect(document.querySelector('[data-target]')).not.toBeNull())
  fireEvent.drop(document.querySelector('[data-target]') as Element)
  expect(location.pathname).toBe('/c/boats/r/b1')
  expect(api.move).not.toHaveBeenCalled()
})

it('offers no step in a row whose record is encrypted on this machine', async () => {
  const items = [boat({}, { task: taskWith({}), locked: true })]
  const search = () => Promise.resolve({ items, total: 1, next: null, as_of_ms: nodeState.now_ms })
  await draw(<ListPage schema={schema} collection={collection} />, { api: fakeApi({ search }) })
  await screen.findByRole('link')
  expect(screen.queryByText('Ký duyệt')).toBeNull()
})

it('names a document by its sender, and its holder after the subject', async () => {
  const task = taskWith({ who: '', sender: 'Sở Xây dựng', holder: 'Vi Văn Đức' })
  await draw(<Tasks {...list} tasks={[task]} />)
  const name = await screen.findByRole('link', { name: 'Sở Xây dựng' })
  expect(name.closest('tr')?.textContent).toContain('Vi Văn Đức')
})

it('names the holder of open work beside any note or warning, and not twice', async () => {
  const holder = 'Vi Văn Đức'
  const tasks = [
    taskWith({ id: 'plain', holder }),
    taskWith({ id: 'noted', holder, subject: 'Bé An' }),
    taskWith({ id: 'warned', holder, missing: ['Giấy báo tử'] }),
    taskWith({ id: 'restricted', holder, secret: true }),
  ]
  const leaderRows = tasks.flatMap((task) => asked(task))
  await draw(
    <>
      <Tasks {...list} tasks={tasks} />
      <Rows title="Số liệu" empty="" rows={leaderRows} />
      <Rows brief title="Quá hạn" empty="" rows={leaderRows} />
    </>,
  )
  await waitFor(() => expect(document.querySelectorAll('[data-task]')).toHaveLength(12))
  for (const row of document.querySelectorAll<HTMLElement>('[data-task]')) {
    const isRestricted = row.dataset.task === 'restricted'
    expect(row.querySelector('[data-holder]')?.textContent).toBe(isRestricted ? undefined : holder)
    expect(row.textContent.split(holder)).toHaveLength(isRestricted ? 1 : 2)
  }
})

it('names whom a row is about, and tells namesakes apart', async () => {
  const tasks = [
    { subject: 'Lò Văn Inh', hamlet: 'Bản Cũ' },
    { subject: 'Lò Văn Inh', hamlet: 'Nà Mẫu' },
    { unnamed: true, hamlet: 'Nà Mẫu' },
  ].map((more, i) => taskWith({ ...more, id: `b${i}`, next: null }))
  await draw(<Tasks {...list} tasks={tasks} />)
  await screen.findAllByRole('link')
  const words = (row: Element) =>
    Array.from(row.children, (cell) => cell.textContent)
      .join(' ')
      .replace(/ +/g, ' ')
      .trim()
  expect(Array.from(document.querySelectorAll('[data-task]'), words)).toEqual([
    'Lò Văn Inh Khai tử Bản Cũ người nộp: Vàng A Páo',
    'Lò Văn Inh Khai tử Nà Mẫu người nộp: Vàng A Páo',
    'Vàng A Páo Khai tử chỉ có tên người nộp',
  ])
})
