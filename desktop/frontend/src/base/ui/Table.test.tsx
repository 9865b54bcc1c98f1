import { fireEvent, screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { describe, expect, it, vi } from 'vitest'
import { Problem } from '../api/problem'
import { navigate } from './router'
import { draw } from '../../testkit/render'
import { Table, type Column } from './Table'

type Village = { name: string; homes: number | null }

const villages: Village[] = [
  { name: 'Đông', homes: 9 },
  { name: 'Én', homes: null },
  { name: 'Dền', homes: 40 },
]
const columns: Column<Village>[] = [
  { id: 'name', header: 'Thôn', value: ({ name }) => name, sortable: 'asc' },
  { id: 'homes', header: 'Số hộ', kind: 'number', value: ({ homes }) => homes, sortable: 'desc' },
  { id: 'call', header: '', kind: 'actions', cell: ({ name }) => <button type="button">Gọi {name}</button> },
]
const table = { label: 'Các thôn', columns, rows: villages, rowKey: ({ name }: Village) => name }
const names = () => screen.getAllByRole('rowheader').map((cell) => cell.textContent)
const click = async (name: string, role = 'button') => userEvent.click(await screen.findByRole(role, { name }))

describe('a table', () => {
  it('sorts by the Vietnamese alphabet and by number, with blanks last', async () => {
    await draw(<Table {...table} />)
    await click('Thôn')
    expect(names()).toEqual(['Dền', 'Đông', 'Én'])
    await click('Số hộ')
    expect(names()).toEqual(['Dền', 'Đông', 'Én'])
    await click('Số hộ')
    expect(names()).toEqual(['Đông', 'Dền', 'Én'])
    expect(screen.getByRole('columnheader', { name: 'Số hộ' }).getAttribute('aria-sort')).toBe('ascending')
  })

  it('leaves the order to a caller that keeps it', async () => {
    const onSort = vi.fn()
    await draw(<Table {...table} sort={{ column: 'name', desc: false }} onSort={onSort} />)
    await click('Thôn')
    expect(onSort).toHaveBeenCalledWith({ column: 'name', desc: true })
    expect(names()).toEqual(['Đông', 'Én', 'Dền'])
  })

  it('says that it is loading, has failed or is empty', async () => {
    const { rerender } = await draw(<Table {...table} rows={undefined} />)
    screen.getByText(/Đang/)
    rerender(<Table {...table} rows={undefined} error={new Problem('internal', 500, 'Đĩa đầy.')} />)
    expect(screen.getByRole('alert').textContent).toContain('Đĩa đầy.')
    expect(screen.queryByText(/Đang/)).toBeNull()
    rerender(<Table {...table} rows={[]} empty="Chưa có thôn nào." />)
    screen.getByText('Chưa có thôn nào.')
  })

  it('opens a row by a click or by the keyboard, but not by a click on its button', async () => {
    navigate('/')
    const onOpen = vi.fn()
    await draw(<Table {...table} pageKeys href={({ homes }) => `/offices/${homes ?? 0}`} onOpen={onOpen} />)
    await userEvent.keyboard('{ArrowDown}{ArrowDown}{ArrowDown}{ArrowUp}{Enter}')
    expect(location.pathname).toBe('/offices/0')
    await click('Gọi Đông')
    expect(onOpen).toHaveBeenCalledTimes(1)
    await userEvent.click(screen.getByText('40'))
    expect(location.pathname).toBe('/offices/40')
    expect(onOpen).toHaveBeenCalledTimes(2)
  })

  it('adds one step to the history for a double click on a row', async () => {
    await draw(<Table {...table} href={({ homes }) => `/hamlets/${homes ?? 0}`} />)
    const before = history.length
    await userEvent.dblClick(screen.getByText('Dền'))
    expect([location.pathname, history.length]).toEqual(['/hamlets/40', before + 1])
  })

  it('draws a long list in batches', async () => {
    const rows = Array.from({ length: 203 }, (_, n) => ({ name: `Thôn ${n}`, homes: n }))
    const { container } = await draw(<Table {...table} columns={columns.slice(0, 1)} rows={rows} />)
    expect(container.querySelectorAll('tbody tr')).toHaveLength(200)
    await userEvent.click(screen.getByText('Hiện thêm 3 dòng'))
    expect(container.querySelectorAll('tbody tr')).toHaveLength(203)
  })

  it('exports and prints its rows in the order shown, without their buttons', async () => {
    const print = vi.spyOn(window, 'print').mockImplementation(() => undefined)
    const { api } = await draw(<Table {...table} sort={{ column: 'name', desc: false }} exportable />)
    await click('In, Excel')
    await click('In', 'menuitem')
    expect(print).toHaveBeenCalledOnce()
    const paper = within(document.querySelector('[data-paper]') as HTMLElement)
    expect(paper.getAllByRole('row', { hidden: true }).map((row) => row.textContent)).toEqual([
      'ThônSố hộ',
      'Dền40',
      'Đông9',
      'Én',
    ])
    fireEvent(window, new Event('afterprint'))
    expect(document.querySelector('[data-paper]')).toBeNull()

    await click('In, Excel')
    await click('Excel (.xlsx)', 'menuitem')
    await waitFor(() => expect(api.exportTable).toHaveBeenCalled())
    expect(vi.mocked(api.exportTable).mock.calls[0]?.[0]).toMatchObject({
      title: 'Các thôn',
      columns: [{ heading: 'Thôn' }, { heading: 'Số hộ' }],
      rows: [
        ['Dền', 40],
        ['Đông', 9],
        ['Én', null],
      ],
    })
  })
})
