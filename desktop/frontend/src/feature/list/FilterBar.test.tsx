import { cleanup, screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import type { Collection, Rec, Search } from '../../base/api/types'
import { boat, boats, field, nodeState, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { ListPage } from './ListPage'

const collection: Collection = {
  ...boats,
  fields: [
    ...boats.fields,
    field('Phi', 'money', { filter: true }),
    field('Chu', 'text', { filter: true }),
    field('MaViec', 'text', { filter: true }),
    field('TenViec', 'text', { label_of: 'MaViec' }),
  ],
}

/** Draws the list, and returns a function that gives its latest search. A search for words finds `byText`. */
async function drawList(byText: Rec[] = [], shown = collection) {
  const asked: Search[] = []
  const search = (_: string, query: Search) => {
    if (query.sort !== undefined) asked.push(query)
    const items = query.text === undefined ? [boat()] : byText
    return Promise.resolve({ items, total: items.length, next: null, as_of_ms: nodeState.now_ms })
  }
  await draw(<ListPage schema={schema} collection={shown} />, { api: fakeApi({ search }) })
  await screen.findByText('Sao Mai')
  return () => asked.at(-1)
}

async function openPicker(keys = '') {
  await userEvent.keyboard('f')
  await waitFor(() => expect(document.activeElement).toBe(screen.getByRole('combobox')))
  if (keys !== '') await userEvent.keyboard(keys)
}

const options = () => screen.queryAllByRole('option').map((option) => option.textContent.trim())
const chips = () => [...document.querySelectorAll('[data-filter]')].map((chip) => chip.textContent)
const press = (name: string) => userEvent.click(screen.getByRole('button', { name }))

describe('a list with derived fields', () => {
  it('says what its count lacks, and which of its rows it leaves out', async () => {
    const homes: Collection = {
      ...boats,
      id: 'households',
      derived_fields: [field('RaSoat', 'code', { filter: true })],
      derived_columns: ['Ten', 'RaSoat'],
    }
    const tally = { found: 5, all: 5, people: 9, unknown: 0, round: 2026, unlisted: 2, unplaced: 3 }
    const search = () => Promise.resolve({ items: [boat()], tally, total: 9, next: null, as_of_ms: nodeState.now_ms })
    await draw(<ListPage schema={schema} collection={homes} />, { api: fakeApi({ search }) })
    await screen.findByRole('columnheader', { name: 'Rà soát 2026' })
    await openPicker('can ngheo{Enter}')
    expect((await screen.findByText(/^5 trên/)).textContent).toBe(
      '5 trên 5 hộ · 9 người · chưa rõ ở 2 thôn thiếu danh sách nhân khẩu · 3 dòng hộ nghèo chưa rõ là hộ nào · ' +
        'thêm 4 dòng không tính (không còn ở xã hoặc đã gộp)',
    )
  })

  it('shows and filters them, names the review, and counts those who live here', async () => {
    const homes: Collection = {
      ...boats,
      id: 'households',
      derived_fields: [field('RaSoat', 'code', { filter: true }), field('Tuoi', 'integer', { filter: true })],
      derived_columns: ['Ten', 'RaSoat'],
    }
    const asked: Search[] = []
    const search = (_: string, query: Search) => {
      if (query.sort !== undefined) asked.push(query)
      const tally = { found: 214, all: 879, people: 1036, unknown: 12, round: 2026 }
      const items = [{ ...boat(), derived: { RaSoat: null, Tuoi: 5 } }]
      return Promise.resolve({ items, tally, total: 214, next: null, as_of_ms: nodeState.now_ms })
    }
    await draw(<ListPage schema={schema} collection={homes} />, { api: fakeApi({ search }) })
    await screen.findByRole('columnheader', { name: 'Rà soát 2026' })
    expect(screen.getByText('Chưa rõ')).toBeDefined()
    await openPicker('can ngheo{Enter}')
    await screen.findByText('214 trên 879 hộ · 1.036 người · 12 chưa rõ')
    expect(chips()).toEqual(['Rà soát 2026 Nghèo, cận nghèo'])
    await openPicker('tuoi{Enter}{Enter}')
    await userEvent.keyboard('5{Enter}')
    await screen.findByRole('columnheader', { name: 'Tuoi (vi)' })
    expect(asked.at(-1)?.filters).toEqual([
      { field: 'RaSoat', op: 'eq', value: 'poor,near_poor' },
      { field: 'Tuoi', op: 'from', value: 5 },
    ])
  })
})

describe('the filter of a list', () => {
  it('offers every field that the pack marks, and overdue work only where there are deadlines', async () => {
    await drawList()
    await openPicker()
    const fields = ['NgayDen', 'TenViec', 'GioRoi', 'BenDau', 'Hang', 'CoDen', 'Phi', 'Chu'].map(
      (name) => `${name} (vi)`,
    )
    expect(options()).toEqual([...fields, 'Có xung đột', 'Có cảnh báo', 'Tình trạng gửi', 'Đã xóa'])
  })

  it('finds a value without accents or capitals, and shows it as a chip above the rows', async () => {
    const last = await drawList()
    await openPicker('ben HA')
    expect(options()).toEqual(['BenDau (vi) Bến Hạ'])
    expect(screen.getByText('Sao Mai')).toBeDefined()
    await userEvent.keyboard('{Enter}')
    await waitFor(() => expect(last()?.filters).toEqual([{ field: 'BenDau', op: 'eq', value: '02' }]))
    expect(chips()).toEqual(['BenDau (vi) Bến Hạ'])
    expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Lọc' }))
  })

  it('goes from a field to its values and back by keys, and closes with Escape', async () => {
    const last = await drawList()
    await openPicker('bendau{Enter}')
    expect(options()).toEqual(['Bến Thượng', 'Bến Hạ', '(để trống)'])
    await userEvent.keyboard('{Backspace}coden{Enter}{ArrowDown}{Enter}')
    await waitFor(() => expect(last()?.filters).toEqual([{ field: 'CoDen', op: 'eq', value: false }]))
    await openPicker('hang{Enter}{ArrowUp}{Enter}')
    await waitFor(() => expect(last()?.filters).toContainEqual({ field: 'Hang', op: 'empty' }))
    await openPicker('{Escape}')
    await waitFor(() => expect(screen.queryByRole('combobox')).toBeNull())
    expect(chips()).toEqual(['Hang (vi) (để trống)', 'CoDen (vi) không'])
    expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Lọc' }))
  })

  it('changes a filter by its chip, and removes one or all', async () => {
    const last = await drawList([], { ...collection, due: 'GioRoi' })
    await openPicker('qua han{Enter}')
    await openPicker('gao{Enter}')
    await openPicker('thuong{Enter}')
    await press('BenDau (vi) Bến Thượng')
    await userEvent.click(await screen.findByRole('option', { name: 'Bến Hạ' }))
    await press('Bỏ điều kiện Hang (vi)')
    await waitFor(() => expect(last()).toMatchObject({ overdue: true, filters: [{ field: 'BenDau', value: '02' }] }))
    await press('Bỏ lọc')
    expect(chips()).toEqual([])
    expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Lọc' }))
  })

  it('offers what the node finds beyond the page, but nothing of a restricted record', async () => {
    const last = await drawList([
      boat({ Chu: 'Lò Văn Đạt', MaViec: '1.2', TenViec: 'Tách thửa đất' }),
      boat({ Chu: 'Đạt kín' }, { secret: true }),
    ])
    await openPicker('dat')
    await waitFor(() => expect(options()).toEqual(['TenViec (vi) Tách thửa đất', 'Chu (vi) Lò Văn Đạt']))
    await userEvent.keyboard('{Enter}')
    await waitFor(() => expect(last()?.filters).toEqual([{ field: 'MaViec', op: 'eq', value: '1.2' }]))
    expect(chips()).toEqual(['TenViec (vi) Tách thửa đất'])
  })

  it('marks the name with the typed accents for Enter', async () => {
    await drawList([boat({ Chu: 'Ma Thị Thủy' }), boat({ Chu: 'Ma Thị Thúy' })])
    await openPicker('Ma Thị Thúy')
    await waitFor(() => expect(options()).toEqual(['Chu (vi) Ma Thị Thúy', 'Chu (vi) Ma Thị Thủy']))
  })

  it('asks for a status as the rows show it', async () => {
    const fields = collection.fields.map((one) => (one.name === collection.status ? { ...one, filter: true } : one))
    const derived = [
      { code: '_Ky', label: { vi: 'Chờ ký', en: 'To sign' } },
      { code: 'do', label: { vi: 'Chờ giấy tờ', en: 'Waits' } },
    ]
    const last = await drawList([], { ...collection, fields, derived_statuses: derived })
    for (const [keys, status, chip] of [
      ['cho ky{Enter}', '_Ky', 'Chờ ký'],
      ['chờ giấy{Enter}', 'do', 'Chờ giấy tờ'],
      ['tinhtrang{Enter}{ArrowUp}{Enter}', '_none', '(để trống)'],
    ]) {
      await openPicker(keys)
      await waitFor(() => expect(last()?.status).toBe(status))
      expect(last()).not.toHaveProperty('filters')
      expect(chips()).toEqual([`TinhTrang (vi) ${chip}`])
    }
  })

  it('keeps its filters over a reload for the same officer, and stores no name', async () => {
    await drawList()
    await openPicker('quy 4 nam 2025{Enter}')
    await openPicker('chu{Enter}Ai đó{Enter}')
    await userEvent.type(screen.getByRole('searchbox'), 'Ai kia')
    expect(Object.values(sessionStorage).join() + location.href).not.toContain('Ai')
    const reloaded = vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type: 'reload' } as never])
    onTestFinished(() => {
      reloaded.mockRestore()
      sessionStorage.clear()
    })
    cleanup()
    await drawList()
    expect(chips()).toEqual(['NgayDen (vi) quý 4/2025'])
    cleanup()
    sessionStorage.setItem('vungxa.lastOfficer', 'another')
    await drawList()
    expect(chips()).toEqual([])
  })

  it('takes any text for a field that has no closed list', async () => {
    const last = await drawList()
    await openPicker('chu{Enter}Ai đó{Enter}')
    await waitFor(() => expect(last()?.filters).toEqual([{ field: 'Chu', op: 'eq', value: 'Ai đó' }]))
  })

  it('offers a typed month for each field of days', async () => {
    const last = await drawList()
    await openPicker('2/2024')
    expect(options()).toEqual(['NgayDen (vi) tháng 02/2024', 'GioRoi (vi) tháng 02/2024'])
    await userEvent.keyboard('{Enter}')
    await waitFor(() => expect(last()?.filters?.map(({ value }) => value)).toEqual(['2024-02-01', '2024-02-29']))
  })

  it('limits days at one end, and refuses what is no day or no range', async () => {
    const last = await drawList()
    await openPicker('ngayden{Enter}tu{Enter}31/02/2026{Enter}')
    const form = within(screen.getByRole('form'))
    expect(await form.findByText('Lịch không có ngày này.')).toBeDefined()
    await userEvent.clear(form.getByLabelText('Từ'))
    await userEvent.keyboard('1/11/2026{Tab}1/10/2026{Enter}')
    expect(await form.findByText(/không được nhỏ hơn/)).toBeDefined()
    expect(last()).not.toHaveProperty('filters')
    await userEvent.clear(form.getByLabelText('Đến'))
    await userEvent.keyboard('{Enter}')
    await waitFor(() => expect(last()?.filters).toEqual([{ field: 'NgayDen', op: 'from', value: '2026-11-01' }]))
    expect(chips()).toEqual(['NgayDen (vi) từ 01/11/2026'])
  })

  it('limits an amount', async () => {
    const last = await drawList()
    await openPicker('phi{Enter}{Enter}1.000{Tab}50.000{Enter}')
    await waitFor(() => expect(last()?.filters?.map(({ value }) => value)).toEqual([1000, 50_000]))
    expect(chips()).toEqual(['Phi (vi) 1.000 – 50.000'])
  })

  it('sorts by any sortable field, in both directions', async () => {
    const last = await drawList()
    for (const name of ['So (vi)', 'Tăng dần']) {
      await press('Cách xem')
      await userEvent.click(await screen.findByRole('menuitemradio', { name }))
    }
    await waitFor(() => expect(last()?.sort).toEqual({ field: 'So', desc: false }))
  })
})
