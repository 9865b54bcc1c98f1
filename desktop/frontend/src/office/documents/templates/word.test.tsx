import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test, vi } from 'vitest'
import { base64Of, bytesOf } from '../../../base/api/base64'
import { Problem } from '../../../base/api/problem'
import { draw, fakeApi } from '../../../testkit/render'
import { WordDialog } from './WordDialog'
import type { WordFile, WordTemplate } from './calls'

const template = (id: string, vi: string, owner: WordTemplate['owner']): WordTemplate => ({
  id,
  name: { vi, en: vi },
  owner,
  register: 'boats',
})
const file: WordFile = {
  name: 'a.docx',
  content: '',
  template: 'report',
  records: 40,
  pages: false,
  partial: true,
  skipped: 2,
  unknown: [],
}
const source = { collection: 'boats', search: { text: 'đò' } }
const wordOffered = () => Promise.resolve([template('own', 'Thẻ', 'office'), template('report', 'Báo cáo', 'stock')])

test("the dialog says what a list's file holds, and names the unknown placeholders of another template", async () => {
  const api = fakeApi({
    wordOffered,
    wordPreview: vi.fn(({ template }) =>
      Promise.resolve(template === 'own' ? { ...file, template: 'own', pages: true, unknown: ['Tên đò'] } : file),
    ),
  })
  await draw(<WordDialog source={source} onClose={vi.fn()} />, { api })
  await screen.findByText(/Một văn bản cho cả 40 dòng\. Bản xem trước chỉ có phần đầu\. Thiếu 2 mục/)
  await userEvent.selectOptions(screen.getByRole('combobox'), 'Thẻ')
  await screen.findByText('{{Tên đò}}')
  expect(screen.getByText(/40 mục, mỗi mục bắt đầu một trang/)).toBeTruthy()
  expect(screen.getByTitle('Bản xem trước').getAttribute('sandbox')).toBe('allow-same-origin')

  await userEvent.click(screen.getByRole('button', { name: 'Tải tệp Word' }))
  await waitFor(() => expect(api.wordFile).toHaveBeenCalledWith({ ...source, template: 'own' }))
})

test('a list says how many restricted records it lacks, and has them once the officer asks', async () => {
  const api = fakeApi({ wordOffered, wordPreview: () => Promise.resolve({ ...file, secret: 3 }) })
  await draw(<WordDialog source={source} hasRestricted onClose={vi.fn()} />, { api })
  await screen.findByText(/Không kèm 3 hồ sơ hạn chế/)
  await userEvent.click(screen.getByRole('checkbox', { name: 'Kèm cả hồ sơ hạn chế', checked: false }))
  await userEvent.click(screen.getByRole('button', { name: 'Tải tệp Word' }))
  await waitFor(() => expect(api.wordFile).toHaveBeenCalledWith({ ...source, restricted: true }))
})

test('a list that is too long says so, and offers no download', async () => {
  const wordPreview = () => Promise.reject(new Problem('too_large', 413, 'Hãy lọc bớt.'))
  await draw(<WordDialog source={source} onClose={vi.fn()} />, { api: fakeApi({ wordOffered, wordPreview }) })
  await screen.findByText('Hãy lọc bớt.')
  expect(screen.getByRole<HTMLButtonElement>('button', { name: 'Tải tệp Word' }).disabled).toBe(true)
})

test('every byte survives base64', async () => {
  const bytes = Uint8Array.from({ length: 256 }, (_, i) => i)
  const blob = new Blob([bytes])
  expect([...bytesOf(await base64Of(blob))]).toEqual([...bytes])
})
