import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test, vi } from 'vitest'
import type { Schema } from '../../../../base/api/types'
import { schema as base } from '../../../../testkit/pack'
import { draw, fakeApi } from '../../../../testkit/render'
import { StaffList } from './StaffList'
import type { StaffRow } from './calls'
import type { FakeApi } from '../../../../testkit/calls'

const both = (text: string) => ({ vi: text, en: text })
const schema = {
  ...base,
  roles: [
    { id: 'mot-cua', label: both('Một cửa') },
    { id: 'lanh-dao', label: both('Lãnh đạo') },
  ],
} as Schema
const row = (name: string, rest: Partial<StaffRow> = {}): StaffRow => ({
  name,
  post: 'Văn thư',
  roles: ['mot-cua'],
  add: true,
  state: 'new',
  ...rest,
})

test('a file is previewed, a role is chosen, and only then is anyone added', async () => {
  const rows = [
    row('Ma Thị Hoa'),
    row('Sùng A Mẫu', { roles: [], add: false }),
    row('Nông Thị Lan', { state: 'present', add: false }),
    row('', { row: 9, state: 'unusable', add: false, fault: both('thiếu họ tên') }),
  ]
  const acceptStaff = vi.fn<FakeApi['acceptStaff']>(() => Promise.resolve({ added: ['hoa', 'mau'] }))
  const previewStaff: FakeApi['previewStaff'] = ({ content }) =>
    Promise.resolve({ rows: content === undefined ? [] : rows })
  const onAdded = vi.fn()
  await draw(<StaffList schema={schema} onAdded={onAdded} />, { api: fakeApi({ previewStaff, acceptStaff }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Thêm từ danh sách' }))
  await userEvent.upload(
    document.querySelector<HTMLElement>('input[type=file]') as HTMLElement,
    new File(['x'], 'a.csv'),
  )
  expect(await screen.findByText('Thiếu họ tên')).toBeTruthy()
  screen.getByRole('button', { name: 'Cần bạn trả lời 2', pressed: true })
  screen.getByRole('button', { name: 'Cán bộ mới 1 Một cửa: 1' })
  screen.getByRole('button', { name: 'Đã có tài khoản 1' })
  await userEvent.click(screen.getByRole('checkbox', { name: 'Sùng A Mẫu' }))
  expect(screen.getByRole('button', { name: 'Thêm 2 cán bộ' })).toHaveProperty('disabled', true)
  await userEvent.click(screen.getAllByLabelText('Vai trò: Sùng A Mẫu')[0] as HTMLElement)
  await userEvent.click(await screen.findByRole('option', { name: 'Lãnh đạo' }))
  screen.getByRole('checkbox', { name: 'Sùng A Mẫu' }) // The answered row stays where she is.
  expect(acceptStaff).not.toHaveBeenCalled()
  await userEvent.click(screen.getByRole('button', { name: 'Thêm 2 cán bộ' }))
  await waitFor(() => expect(onAdded).toHaveBeenCalled())
  expect(acceptStaff.mock.calls[0]?.[0][1]).toMatchObject({ roles: ['lanh-dao'], add: true })
})

test('only proposals that nobody has reviewed are counted, and they can be dismissed', async () => {
  const rows = [row('Ma Thị Hoa'), row('Lý Văn Mẫu', { reviewed: true, add: false })]
  const acceptStaff = vi.fn<FakeApi['acceptStaff']>(() => Promise.resolve({ added: [] }))
  const api = fakeApi({ previewStaff: () => Promise.resolve({ rows }), acceptStaff })
  await draw(<StaffList schema={schema} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'Tỉnh đề xuất 1 cán bộ' }))
  await userEvent.click(screen.getByRole('checkbox', { name: 'Ma Thị Hoa' }))
  await userEvent.click(screen.getByRole('button', { name: 'Bỏ qua các đề xuất' }))
  await waitFor(() => expect(acceptStaff.mock.calls[0]?.[0].map(({ add }) => add)).toEqual([false, false]))
})
