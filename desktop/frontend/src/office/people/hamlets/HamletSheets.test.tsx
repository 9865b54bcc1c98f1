import { fireEvent, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { ListMenu } from '../../../feature/list/ListMenu'
import { firstState } from '../../../base/schema/search'
import { withHamlets } from '../../../testkit/hamlets'
import { boat, boats, field, nodeState } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { byHamlet } from './byHamlet'
import { HamletSheets } from './HamletSheets'

const row = (hamlet: string, name: string) => ({ hamlet, name, born: '1950', note: 'Hỏi <b>giúp</b>' })
const rows = [row('', 'A'), row('na-mau', 'B'), row('dong', 'C'), row('na-ca', 'D'), row('Ngoài xã', 'E')]

it('puts a merged hamlet under its successor, and people without a hamlet last', () => {
  const names = byHamlet(withHamlets, rows).map((hamlet) => [hamlet.name, hamlet.rows.map(({ name }) => name).join()])
  expect(names).toEqual([
    ['Đông', 'C'],
    ['Nà Mẫu', 'B,D'],
    ['Ngoài xã', 'E'],
    ['', 'A'],
  ])
})

it('prints one sheet for each hamlet, in Vietnamese, with the column that was chosen', async () => {
  const print = vi.spyOn(window, 'print').mockImplementation(() => undefined)
  await draw(<HamletSheets schema={withHamlets} title="Danh sách" rows={rows} />, { language: 'en' })
  await userEvent.click(screen.getByRole('button', { name: 'Print for 4 hamlets' }))
  await userEvent.click(await screen.findByRole('menuitem', { name: /signatures/ }))
  expect(print).toHaveBeenCalledOnce()
  const sheets = [...document.querySelectorAll('[data-hamlet]')].map((sheet) => sheet.textContent)
  expect(sheets).toHaveLength(4)
  expect(sheets[1]).toContain('Ký tên hoặc điểm chỉ1B1950Hỏi <b>giúp</b>2D1950')
  fireEvent(window, new Event('afterprint'))
  expect(document.querySelector('[data-hamlet]')).toBeNull()
})

it("prints a register's list by hamlet, without identity numbers", async () => {
  const print = vi.spyOn(window, 'print').mockImplementation(() => undefined)
  const collection = { ...boats, id: 'residents', fields: [field('QuanHe', 'text'), field('SoDinhDanh', 'text')] }
  const items = ['dong', 'na-ca'].map((Thon, n) => ({
    ...boat({ Thon, QuanHe: 'Chủ hộ', SoDinhDanh: '000000000001' }),
    title: `Lò Thị ${n}`,
  }))
  const api = fakeApi({ search: () => Promise.resolve({ items, total: 2, next: null, as_of_ms: nodeState.now_ms }) })
  await draw(<ListMenu schema={withHamlets} collection={collection} state={firstState()} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'In, Excel' }))
  await userEvent.click(await screen.findByRole('menuitem', { name: 'In theo thôn, để ký nhận' }))
  await waitFor(() => expect(print).toHaveBeenCalled())
  const sheets = [...document.querySelectorAll('[data-hamlet]')].map((sheet) => sheet.textContent)
  expect(sheets).toHaveLength(2)
  expect(sheets[0]).toMatch(/Đông.*Lò Thị 0.*Chủ hộ/)
  expect(sheets[1]).toMatch(/Nà Mẫu.*Lò Thị 1/)
  expect(sheets.join()).not.toContain('000000000001')
})
