import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Comparison, ListLine } from '../../base/api/types'
import { boats, field, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { OfficialListPage } from './OfficialListPage'

const code = (theirs: string, take: boolean) => ({ field: 'MaTrenCong', ours: null, theirs, take })

const line = (row: number, id: string, more: Partial<ListLine>): ListLine => ({
  row,
  code: `H01.23-261223-000${row}`,
  by: 'name',
  doubt: 'several',
  collection: 'boats',
  id,
  version: 'v1',
  who: `Thuyền ${id}`,
  about: '',
  number: id,
  changes: [code(`H01.23-261223-000${row}`, false)],
  ...more,
})

const told: Comparison = {
  rows: 3,
  same: 0,
  total: 3,
  absent: 0,
  missing: [],
  words: [],
  faults: [],
  lines: [
    line(1, 'a', {
      by: 'code',
      doubt: '',
      changes: [
        { field: 'TinhTrang', ours: 'den', theirs: 'roi', take: true },
        { field: 'Ten', ours: 'Sao Mai', theirs: 'Sao Hôm', take: false },
      ],
    }),
    line(2, 'b', {}),
    line(2, 'c', {}),
  ],
}

it('takes over what is proposed and what is ticked, and one dossier alone for a row', async () => {
  const user = userEvent.setup()
  const takeFromList = vi.fn(() =>
    Promise.resolve({ saved: 1, refused: [], stopped: { vi: 'Ổ đĩa đầy.', en: 'The disk is full.' } }),
  )
  const compareList = vi.fn(() => Promise.resolve(told))
  await draw(
    <OfficialListPage
      schema={{ ...schema, collections: [{ ...boats, fields: [...boats.fields, field('MaTrenCong', 'text')] }] }}
    />,
    { api: fakeApi({ compareList, takeFromList }) },
  )
  const input = document.querySelector<HTMLInputElement>('input[type="file"]')
  if (input === null) throw new Error('there is no place for a file')
  await user.upload(input, new File(['x'], 'ds.csv', { type: 'text/csv' }))
  await screen.findByRole('checkbox', { name: 'TinhTrang (vi): Đã đến → Đã rời', checked: true })
  expect(screen.getByRole('checkbox', { name: 'Ten (vi): Sao Mai → Sao Hôm', checked: false })).toBeDefined()
  const [first, second] = screen.getAllByRole('checkbox', { name: /H01.23-261223-0002/ })
  if (first === undefined || second === undefined) throw new Error('the proposals are missing')
  await user.click(first)
  await user.click(second)
  expect(screen.getAllByRole('checkbox', { name: /H01.23-261223-0002/, checked: true })).toEqual([second])
  await user.click(screen.getByRole('button', { name: 'Cập nhật 2 hồ sơ' }))
  await waitFor(() =>
    expect(takeFromList).toHaveBeenCalledWith([
      { collection: 'boats', id: 'a', version: 'v1', values: { TinhTrang: 'roi' } },
      { collection: 'boats', id: 'c', version: 'v1', values: { MaTrenCong: 'H01.23-261223-0002' } },
    ]),
  )
  await waitFor(() => expect(compareList).toHaveBeenCalledTimes(2))
  expect(
    (await screen.findByText(/^Đã cập nhật 1 hồ sơ thì bị dừng/)).closest('[role="alert"]')?.textContent,
  ).toContain('Ổ đĩa đầy.')
})
