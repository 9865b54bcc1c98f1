import { fireEvent, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { withHamlets } from '../testing/hamlets'
import { draw } from '../testing/render'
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
