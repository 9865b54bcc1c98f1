import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { describe, expect, it, vi } from 'vitest'
import type { Page, Rec, Search } from '../../base/api/types'
import { incoming } from '../../office/documents/numbering/doubts'
import { boat, boats, nodeState, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { ListPage } from './ListPage'
import { RegisterView } from './Register'
import type { FakeApi } from '../../testkit/calls'

const page = <ListPage schema={schema} collection={boats} />

/** Two pages of boats; remembers what it was asked. */
function searching() {
  const asked: Search[] = []
  const search = vi.fn((_: string, query: Search): Promise<Page> => {
    asked.push(query)
    const second = query.cursor === 'p2'
    const items = [
      boat(
        { Ten: second ? 'Sao Hôm' : 'Sao Mai' },
        { id: second ? 'b2' : 'b1', title: second ? 'Sao Hôm' : 'Sao Mai' },
      ),
    ]
    return Promise.resolve({ items, total: 2013, next: second ? null : 'p2', as_of_ms: nodeState.now_ms })
  })
  return { asked, search }
}

async function filterBy(name: string) {
  await userEvent.click(screen.getByRole('button', { name: 'Lọc' }))
  await userEvent.click(await screen.findByRole('option', { name }))
}

const last = (asked: Search[]) => asked.at(-1)

describe('a list', () => {
  it('shows the content first, no temporary code, and how many there are', async () => {
    await draw(page, { api: fakeApi(searching()) })
    expect(await screen.findByText('Sao Mai')).toBeDefined()
    const heads = screen.getAllByRole('columnheader').map((head) => head.textContent)
    expect(heads).toEqual(['', 'Ten (vi)', 'NgayDen (vi)', 'TinhTrang (vi)', 'So (vi)'])
    expect(screen.getByText('Đã đến')).toBeDefined()
    expect(screen.queryByText(/TẠM/)).toBeNull()
    expect(screen.getByText('1–1 trên 2.013')).toBeDefined()
  })

  it('says in the heading that a column also names whom a record is about', async () => {
    const items = [{ ...boat({}), whose: 'Lò Văn Mẫu' }]
    const search = () => Promise.resolve({ items, total: 1, next: null, as_of_ms: 0 })
    await draw(page, { api: fakeApi({ search }) })
    expect(await screen.findByRole('columnheader', { name: 'Về ai · Ten (vi)' })).toBeDefined()
  })

  it('tells the poverty reviews of namesakes apart, and gives the class a column of its own', async () => {
    const items = [{ ...boat({}), whose: 'Lò Văn Mẫu', whose_details: 'Thôn Hạ · H0050' }]
    const search = () => Promise.resolve({ items, total: 1, next: null, as_of_ms: 0 })
    await draw(<ListPage schema={schema} collection={{ ...boats, id: 'poverty_reviews' }} />, {
      api: fakeApi({ search }),
    })
    expect((await screen.findByText('Thôn Hạ · H0050')).closest('th, td')?.textContent).toContain('Lò Văn Mẫu')
    for (const name of ['Hộ', 'Ten (vi)']) expect(screen.getByRole('columnheader', { name })).toBeDefined()
  })

  it('offers to send back what it offers to approve, and keeps the keys on the approval', async () => {
    const step = (id: string) => ({ id, label: { vi: id, en: id }, asks: [], offers: [], values: {}, slip: '' })
    const named = { collection: 'boats', id: 'b1', version: 'v1', about: '', code: '', who: '', phone: '', missing: [] }
    const task = { ...named, due: null, status: null, next: step('approve'), back: step('return') }
    const search = () => Promise.resolve({ items: [boat({}, { task })], total: 1, next: null, as_of_ms: 0 })
    await draw(<ListPage schema={schema} collection={{ ...boats, due: 'NgayDen' }} />, { api: fakeApi({ search }) })
    await screen.findByText('Trả lại')
    const buttons = Array.from(document.querySelectorAll<HTMLElement>('[data-move]'))
    expect(buttons.map(({ textContent, dataset }) => [textContent, dataset.next])).toEqual([
      ['Trả lại', undefined],
      ['Duyệt', 'approve'],
    ])
  })

  it('shows the passage of a file, or says that this machine has not read it', async () => {
    const passages = [
      { before: 'đăng ký', match: 'hộ tịch', after: 'ở xã' },
      { before: '', match: '', after: '' },
    ]
    const items = passages.map((passage) => boat({}, { id: `of ${passage.match}`, passage }))
    const search = () => Promise.resolve({ items, total: 2, next: null, as_of_ms: nodeState.now_ms })
    await draw(page, { api: fakeApi({ search }) })
    expect((await screen.findByText('hộ tịch')).parentElement?.textContent).toBe('đăng ký hộ tịch ở xã')
    expect(screen.getAllByText(/máy này chưa đọc hết tệp/)).toHaveLength(1)
  })

  it('tells of delivery only where a record has not arrived, and a number tells its register', async () => {
    const items = (['here', 'province'] as const).map((tick) => boat({ So: '7-1/2026' }, { id: tick, tick }))
    const search = () => Promise.resolve({ items, total: 2, next: null, as_of_ms: nodeState.now_ms })
    await draw(<ListPage schema={schema} collection={{ ...boats, code_prefix: 'TH' }} />, { api: fakeApi({ search }) })
    await screen.findByText('Đã lưu ở đây, chưa tới tỉnh')
    expect(screen.getAllByRole('rowheader')[1]?.textContent.trim()).toBe('Sao Mai')
    expect(screen.getAllByText('TH 7-1/2026')).toHaveLength(2)
  })

  it('shows the year in the column of a date when only that is known', async () => {
    const fields = boats.fields.map((field) => (field.name === 'NgayDen' ? { ...field, year: 'NamDen' } : field))
    const items = [boat({ NgayDen: null, NamDen: 1941 })]
    const search = () => Promise.resolve({ items, total: 1, next: null, as_of_ms: nodeState.now_ms })
    await draw(<ListPage schema={schema} collection={{ ...boats, fields }} />, { api: fakeApi({ search }) })
    expect(await screen.findByText('1941')).toBeDefined()
  })

  it('says why an encrypted or an erased record shows no content', async () => {
    const items = [boat({ Ten: null }, { id: 'a', locked: true }), boat({ Ten: null }, { id: 'b', erased: ['Ten'] })]
    const search = () => Promise.resolve({ items, total: 2, next: null, as_of_ms: nodeState.now_ms })
    await draw(page, { api: fakeApi({ search }) })
    expect(await screen.findByText('(đã mã hóa)')).toBeDefined()
    expect(screen.getByText('(đã xóa dữ liệu cá nhân)')).toBeDefined()
  })

  it('opens on unfinished work, the urgent first and once, with eight controls', async () => {
    const fields = boats.fields.map((field) => (field.name === 'GioRoi' ? { ...field, sortable: true } : field))
    const work = { ...boats, fields, due: 'GioRoi', urgent: 'CoDen', assigned: 'Hang' }
    const [usual, urgent] = ['Thường', 'Gấp'].map((Ten) => boat({ Ten }, { id: Ten })) as [Rec, Rec]
    const search = vi.fn((_: string, { filters }: Search) => {
      const items = filters === undefined ? [usual, urgent] : [urgent]
      return Promise.resolve({ items, total: items.length, next: null, as_of_ms: nodeState.now_ms })
    })
    const { container } = await draw(<ListPage schema={schema} collection={work} />, { api: fakeApi({ search }) })
    await screen.findByText('1 việc khẩn, 2 việc quá hạn')
    await screen.findByRole('button', { name: 'Thêm mới' })
    const links = () => screen.getAllByRole('link').map((link) => link.dataset.row)
    await waitFor(() => expect(links()).toEqual(['Gấp', 'Thường']))
    const controls = [...container.querySelectorAll('button, input')].filter((control) => !control.closest('table'))
    expect(controls).toHaveLength(8)
    const byDeadline = { open: true, limit: 50, sort: { field: 'GioRoi', desc: false } }
    expect(search.mock.calls.map(([, asked]) => asked)).toContainEqual(expect.objectContaining(byDeadline))

    await userEvent.type(screen.getByRole('searchbox'), 'sao{Enter}')
    await waitFor(() => expect(search.mock.lastCall?.[1].text).toBe('sao'))
    expect(search.mock.lastCall?.[1]).not.toHaveProperty('open')
  })

  it('has the commune as a column and a filter at a province', async () => {
    const items = [boat({}, { commune: 'Xã Bản Phố' })]
    const search = vi.fn<FakeApi['search']>(() => Promise.resolve({ items, total: 1, next: null, as_of_ms: 0 }))
    const node = () => Promise.resolve({ ...nodeState, role: 'province' as const })
    const joinedCommunes = () => Promise.resolve([{ code: '03646', name: 'Xã Bản Phố' }])
    await draw(page, { api: fakeApi({ search, node, joinedCommunes }) })
    await screen.findByRole('cell', { name: 'Bản Phố' })
    await filterBy('Xã')
    await userEvent.click(await screen.findByRole('option', { name: 'Xã Bản Phố' }))
    await waitFor(() => expect(search.mock.lastCall?.[1].commune).toBe('03646'))
  })

  it('says of a damaged record that it is here and damaged', async () => {
    const search = () =>
      Promise.resolve({ items: [boat({}, { damaged: true })], total: 1, next: null, as_of_ms: nodeState.now_ms })
    await draw(page, { api: fakeApi({ search }) })
    expect(await screen.findByText(/Mục này bị hỏng/)).toBeDefined()
  })

  it('looks everywhere where a filter keeps a search from finding', async () => {
    const { asked, search } = searching()
    const filtered = vi.fn((collection: string, query: Search) =>
      query.conflicted === true
        ? Promise.resolve({ items: [], total: 0, next: null, as_of_ms: nodeState.now_ms })
        : search(collection, query),
    )
    await draw(page, { api: fakeApi({ search: filtered }) })
    await filterBy('Có xung đột')
    await userEvent.type(screen.getByRole('searchbox'), 'sao{Enter}')
    await userEvent.click(await screen.findByRole('button', { name: /Tìm “sao” trong tất cả/ }))
    expect(await screen.findByText('Sao Mai')).toBeDefined()
    expect(last(asked)?.text).toBe('sao')
  })

  it('pages by the cursor of the node, forth and back, by keys too', async () => {
    const { asked, search } = searching()
    await draw(page, { api: fakeApi({ search }) })
    await screen.findByText('Sao Mai')
    await userEvent.keyboard('{ArrowRight}')
    expect(await screen.findByText('Sao Hôm')).toBeDefined()
    expect(last(asked)?.cursor).toBe('p2')
    expect(screen.getByText('51–51 trên 2.013')).toBeDefined()
    await userEvent.click(screen.getByRole('button', { name: 'Trang trước' }))
    expect(await screen.findByText('Sao Mai')).toBeDefined()
  })

  it('goes back from a last page that has become empty', async () => {
    const { search: twoPages } = searching()
    const search = async (collection: string, query: Search) => {
      const found = await twoPages(collection, query)
      return query.cursor === undefined ? found : { ...found, items: [] }
    }
    await draw(page, { api: fakeApi({ search }) })
    await screen.findByText('Sao Mai')
    await userEvent.keyboard('{ArrowRight}')
    await waitFor(() => expect(twoPages.mock.lastCall?.[1].cursor).toBe('p2'))
    expect(await screen.findByText('1–1 trên 2.013')).toBeDefined()
    expect(screen.getByText('Sao Mai')).toBeDefined()
  })

  it('asks the node for text and goes back to the first page', async () => {
    const { asked, search } = searching()
    await draw(page, { api: fakeApi({ search }) })
    await screen.findByText('Sao Mai')
    await userEvent.keyboard('{ArrowRight}')
    await screen.findByText('Sao Hôm')
    await userEvent.keyboard('/ban pho{Enter}')
    await waitFor(() => expect(last(asked)).toMatchObject({ text: 'ban pho' }))
    expect(last(asked)).not.toHaveProperty('cursor')
  })

  it('leads from the search to what was found with one key', async () => {
    await draw(page, { api: fakeApi(searching()) })
    await screen.findByText('Sao Mai')
    await userEvent.keyboard('/{ArrowDown}')
    expect((document.activeElement as HTMLElement).dataset['row']).toBe('b1')
  })

  it('sorts by a column, then the other way', async () => {
    const { asked, search } = searching()
    await draw(page, { api: fakeApi({ search }) })
    await screen.findByText('Sao Mai')
    await userEvent.click(screen.getByRole('button', { name: /^Ten/ }))
    await waitFor(() => expect(last(asked)?.sort).toEqual({ field: 'Ten', desc: false }))
    await userEvent.click(screen.getByRole('button', { name: /^Ten/ }))
    await waitFor(() => expect(last(asked)?.sort).toEqual({ field: 'Ten', desc: true }))
    expect(screen.getByRole('columnheader', { name: /^Ten/ }).getAttribute('aria-sort')).toBe('descending')
  })

  it('shows the deleted in place of the others, newest first, and takes one back', async () => {
    const gone = boat(
      {},
      { version: 'v9', deleted: { officer: 'Vàng A Páo', device_name: 'Hộp xã', at_ms: nodeState.now_ms } },
    )
    const deleted = vi.fn(() => Promise.resolve({ items: [gone], total: 1, next: null }))
    const restore = vi.fn(() => Promise.resolve(boat()))
    await draw(page, { api: fakeApi({ ...searching(), deleted, restore }) })
    await screen.findByText('Sao Mai')
    await filterBy('Đã xóa')
    expect(await screen.findByText('Vàng A Páo')).toBeDefined()
    expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Lọc' }))
    expect(screen.queryByRole('searchbox')).toBeNull()
    await userEvent.click(screen.getByRole('button', { name: 'Khôi phục Sao Mai' }))
    await waitFor(() => expect(restore).toHaveBeenCalledWith('boats', 'b1', 'v9'))
    await userEvent.click(screen.getByRole('button', { name: 'Bỏ lọc' }))
    expect(await screen.findByRole('searchbox')).toBeDefined()
  })

  it('says at a province that the communes keep an empty register', async () => {
    const search = () => Promise.resolve({ items: [], total: 0, next: null, as_of_ms: nodeState.now_ms })
    const node = () => Promise.resolve({ ...nodeState, role: 'province' as const, read_only: true })
    await draw(page, { api: fakeApi({ search, node }) })
    expect(await screen.findByText(/^Sổ này do các xã ghi/)).toBeDefined()
  })

  it('offers nothing new on a page that is for viewing', async () => {
    await draw(page, { api: fakeApi({ node: () => Promise.resolve({ ...nodeState, read_only: true }) }) })
    await screen.findByText('Sao Mai')
    expect(screen.queryByRole('button', { name: /Thêm mới/ })).toBeNull()
  })
})

it('shows the node’s cells in the printed view, and counts the drafts that it leaves out', async () => {
  const columns = ['', 'So', 'Ten'].map((field) => ({ field, heading: field || 'Hộ' }))
  const rows = [{ id: 'b1', volume: '', cells: ['Lò Văn Thử', '7', '•••'] }]
  const printedList = () => Promise.resolve({ title: 'Sổ', columns, rows, drafts: 2, totals: [], as_of_ms: 0 })
  await draw(<RegisterView collection={boats} search={{}} skipped={0} />, { api: fakeApi({ printedList }) })
  await screen.findByRole('link', { name: '7' })
  expect(screen.getAllByRole('cell').map((cell) => cell.textContent)).toEqual(rows[0]?.cells)
  expect(screen.getByText('Không gồm 2 văn bản chưa có số')).toBeDefined()
})

it('says that an incoming document is not registered until it has its number', async () => {
  const items = [null, 7].map((SoDen) => boat({ SoDen }, { id: `number ${SoDen}` }))
  const search = () => Promise.resolve({ items, total: 2, next: null, as_of_ms: 0 })
  const collection = { ...boats, id: incoming, due: 'NgayDen', assigned: 'Hang' }
  await draw(<ListPage schema={schema} collection={collection} />, { api: fakeApi({ search }) })
  const rows = await screen.findAllByRole('row', { name: /Sao Mai/ })
  expect(rows.map(({ textContent }) => textContent.includes('Chưa vào sổ'))).toEqual([true, false])
})

it('widens a day’s column by the room that it keeps from a number before it', async () => {
  const widthOfDay = async (columns: string[]) => {
    const { unmount } = await draw(<ListPage schema={schema} collection={{ ...boats, columns }} />, {
      api: fakeApi(searching()),
    })
    const { width } = (await screen.findByRole('columnheader', { name: 'NgayDen (vi)' })).style
    unmount()
    return width
  }
  expect(await widthOfDay(['NgayDen', 'SoNguoi', 'TinhTrang'])).toBe('110px')
  expect(await widthOfDay(['SoNguoi', 'NgayDen', 'TinhTrang'])).toBe('124px')
})
