import { fireEvent, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, it, vi } from 'vitest'
import type { Rec, RecordFile } from '../../base/api/types'
import { boat } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { FilesPanel } from './FilesPanel'

const scan: RecordFile = {
  hash: 'ab',
  name: 'giấy chứng sinh.png',
  size: 3_000,
  picture: true,
  here: true,
  at_province: false,
}
const form: RecordFile = {
  hash: 'cd',
  name: 'tờ khai.pdf',
  size: 90_000,
  picture: false,
  here: true,
  at_province: true,
}

beforeEach(() => {
  URL.createObjectURL = vi.fn(() => 'blob:x')
  URL.revokeObjectURL = vi.fn()
})

it('shows pictures, and of each file whether the province has it', async () => {
  const fileContent = vi.fn(() => Promise.resolve(new Blob(['x'], { type: 'image/png' })))
  await draw(<FilesPanel record={boat({}, { files: [scan, form] })} readOnly={false} />, {
    api: fakeApi({ fileContent }),
  })
  expect((await screen.findByRole('img', { name: scan.name })).closest('li')?.textContent).toContain('chưa tới tỉnh')
  expect(screen.getByText('tờ khai.pdf').closest('li')?.textContent).toContain('tỉnh đã có')
  expect(fileContent.mock.calls).toEqual([['boats', 'b1', 'ab']])
})

it('takes what is dropped anywhere, one after the other, and refuses what is too large at once', async () => {
  const attachFile = vi.fn(() => Promise.resolve(boat({}, { files: [scan] })))
  const record = boat({}, { files: [] })
  await draw(<FilesPanel record={record} readOnly={false} />, { api: fakeApi({ attachFile }) })
  const small = [new File(['1'], 'a.png', { type: 'image/png' }), new File(['2'], 'b.pdf')]
  const large = new File(['3'], 'phim.mp4')
  Object.defineProperty(large, 'size', { value: 50 * 1024 * 1024 + 1 })
  fireEvent.drop(document.body, { dataTransfer: { types: ['Files'], files: [...small, large] } })
  expect(await screen.findByText(/phim.mp4 lớn quá 50 MB/)).toBeDefined()
  await waitFor(() =>
    expect(attachFile.mock.calls).toEqual([
      [record, small[0]],
      [record, small[1]],
    ]),
  )
})

it('takes a file off, and shows none where a register keeps none', async () => {
  const detachFile = vi.fn(() => Promise.resolve(boat()))
  const { unmount } = await draw(<FilesPanel record={boat({}, { files: [form] })} readOnly={false} />, {
    api: fakeApi({ detachFile }),
  })
  await userEvent.click(await screen.findByRole('button', { name: /tờ khai.pdf/ }))
  await userEvent.click(await screen.findByRole('button', { name: 'Gỡ khỏi hồ sơ' }))
  expect(detachFile).toHaveBeenCalledWith('boats', 'b1', 'cd')
  unmount()
  await draw(<FilesPanel record={boat()} readOnly={false} />)
  expect(screen.queryByText('Ảnh và tệp')).toBeNull()
})

it('asks before the window is closed while a file is being saved', async () => {
  let finish = () => {}
  const attachFile = vi.fn(() => new Promise<Rec>((resolve) => (finish = () => resolve(boat()))))
  const closingAsks = () => !window.dispatchEvent(new Event('beforeunload', { cancelable: true }))
  await draw(<FilesPanel record={boat({}, { files: [] })} readOnly={false} />, { api: fakeApi({ attachFile }) })
  fireEvent.drop(document.body, { dataTransfer: { types: ['Files'], files: [new File(['2'], 'b.pdf')] } })
  await waitFor(() => expect(attachFile).toHaveBeenCalled())
  expect(closingAsks()).toBe(true)
  finish()
  await waitFor(() => expect(closingAsks()).toBe(false))
})

it('refuses an empty file, and attaches the others', async () => {
  const record = boat({}, { files: [] })
  const attachFile = vi.fn(() => Promise.resolve(record))
  await draw(<FilesPanel record={record} readOnly={false} />, { api: fakeApi({ attachFile }) })
  const files = [new File([], 'a.pdf'), new File(['2'], 'b.pdf')]
  fireEvent.drop(document.body, { dataTransfer: { types: ['Files'], files } })
  await screen.findByText(/Tệp này rỗng/)
  await waitFor(() => expect(attachFile).toHaveBeenCalledExactlyOnceWith(record, files[1]))
})
