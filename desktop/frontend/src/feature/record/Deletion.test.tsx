import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { Problem } from '../../base/api/problem'
import type { Rec } from '../../base/api/types'
import { navigate } from '../../base/ui/router'
import { boat, boats, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { RecordPage } from '../../app/record/RecordPage'

const page = <RecordPage schema={schema} collection={boats} id="b1" />
const deletion = { officer: 'Vàng A Páo', device_name: 'Hộp xã', at_ms: Date.UTC(2026, 10, 23, 9, 30) }
const gone = (more: Partial<Rec> = {}) => boat({}, { version: 'v9', deleted: deletion, ...more })

it('asks once, says what a deletion does, and offers the way back at once', async () => {
  let now = boat()
  const remove = vi.fn(() => Promise.resolve((now = gone())))
  const restore = vi.fn(() => Promise.resolve((now = boat())))
  await draw(page, { api: fakeApi({ remove, restore, record: () => Promise.resolve(now) }) })
  await screen.findByRole('button', { name: 'Sửa: Con thuyền' })
  await userEvent.keyboard('{Delete}')
  await screen.findByText(/Lịch sử của nó vẫn được giữ/)
  expect(screen.getByText(/ít nhất 90 ngày/)).toBeDefined()
  expect(document.activeElement?.textContent).toBe('Hủy')
  await userEvent.tab({ shift: true })
  await userEvent.keyboard('{Enter}')
  await waitFor(() => expect(remove).toHaveBeenCalledWith('boats', 'b1', 'v1'))
  const back = await screen.findByRole('button', { name: 'Khôi phục' })
  expect(screen.getByText(/Vàng A Páo đã xóa mục này lúc 23\/11\/2026 16:30/)).toBeDefined()
  expect(screen.queryByRole('button', { name: /^Sửa/ })).toBeNull()
  await waitFor(() => expect(document.activeElement).toBe(back))
  await userEvent.keyboard('{Enter}')
  await waitFor(() => expect(restore).toHaveBeenCalledWith('boats', 'b1', 'v9'))
  await screen.findByRole('button', { name: 'Sửa: Con thuyền' })
})

it('closes the question by Escape, and stays on the record', async () => {
  navigate('/c/boats/r/b1')
  await draw(page)
  await screen.findByRole('button', { name: 'Sửa: Con thuyền' })
  await userEvent.keyboard('{Delete}')
  await screen.findByText(/Lịch sử của nó vẫn được giữ/)
  await userEvent.keyboard('{Escape}')
  await waitFor(() => expect(screen.queryByText(/Lịch sử của nó vẫn được giữ/)).toBeNull())
  expect(location.pathname).toBe('/c/boats/r/b1')
})

it('keeps the dialog and says what to do when the node refuses', async () => {
  const remove = vi.fn(() => Promise.reject(new Problem('read_only', 403, 'Đĩa đầy, máy chỉ còn xem.')))
  await draw(page, { api: fakeApi({ remove }) })
  await screen.findByRole('button', { name: 'Sửa: Con thuyền' })
  await userEvent.keyboard('{Delete}{Tab}')
  await userEvent.click(screen.getAllByRole('button', { name: 'Xóa' }).at(-1) ?? document.body)
  expect(await screen.findByText('Đĩa đầy, máy chỉ còn xem.')).toBeDefined()
  expect(screen.getByText(/Lịch sử của nó vẫn được giữ/)).toBeDefined()
})

it('lets a person decide about a record that was edited after its deletion', async () => {
  const remove = vi.fn(() => Promise.resolve(gone()))
  await draw(page, { api: fakeApi({ remove, record: () => Promise.resolve(gone({ edited: true })) }) })
  expect(await screen.findByText(/khi chưa biết nó bị xóa/)).toBeDefined()
  expect(screen.getByRole('button', { name: 'Khôi phục' })).toBeDefined()
  await userEvent.click(screen.getByRole('button', { name: 'Vẫn xóa' }))
  await waitFor(() => expect(remove).toHaveBeenCalledWith('boats', 'b1', 'v9'))
})

it('keeps the deletion in the menu, even where it is the only further action', async () => {
  const collection = { ...boats, status: null }
  await draw(<RecordPage schema={schema} collection={collection} id="b1" />)
  const menu = await screen.findByRole('button', { name: 'Việc khác' })
  expect(screen.queryByRole('button', { name: 'Xóa' })).toBeNull()
  await userEvent.click(menu)
  expect((await screen.findAllByRole('menuitem')).map((item) => item.textContent)).toEqual(['Xóa'])
})
