import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { RecordFile } from '../../../base/api/types'
import { boat, boats, schema } from '../../../testkit/pack'
import { letter, pdfOf } from '../../../testkit/pdf'
import { draw, fakeApi } from '../../../testkit/render'
import { incoming } from '../numbering/doubts'
import { BackgroundReader, SearchableText } from './SearchableText'
import type { FakeApi } from '../../../testkit/calls'

/** A node whose documents each have one unread file. That of the document "lost" can't be fetched. */
function nodeWith(...ids: string[]) {
  const unread = new Set(ids)
  return fakeApi({
    schema: () => Promise.resolve({ ...schema, collections: [{ ...boats, id: incoming }] }),
    unreadDocuments: () => Promise.resolve({ ids: [...unread] }),
    unreadFiles: (id) => Promise.resolve({ files: unread.has(id) ? ['hash'] : [], stale: id === 'stale' }),
    fileContent: vi.fn<FakeApi['fileContent']>((_, id) =>
      id === 'lost' ? Promise.reject(new Error('no file')) : Promise.resolve(new Blob([pdfOf(letter)])),
    ),
    keepText: vi.fn<FakeApi['keepText']>((id) => {
      unread.delete(id)
      return Promise.resolve({ files: [], stale: false })
    }),
  })
}

it('reads each waiting document once, even an open one, and passes over one that fails', async () => {
  const api = nodeWith('lost', 'open', 'other')
  await draw(
    <>
      <BackgroundReader paused={false} />
      <SearchableText record={{ ...boat(), id: 'open' }} />
    </>,
    { api },
  )
  const text = expect.stringContaining('dây cáp') as string
  await waitFor(() => expect(api.keepText).toHaveBeenCalledWith('other', { file: 'hash', text }))
  expect(vi.mocked(api.fileContent).mock.calls.map(([, id]) => id)).toEqual(['open', 'lost', 'other'])
})

it('drops the words of a file that was taken off an open document', async () => {
  const api = nodeWith()
  await draw(<SearchableText record={{ ...boat(), id: 'stale' }} />, { api })
  await waitFor(() => expect(api.keepText).toHaveBeenCalledExactlyOnceWith('stale', { file: '' }))
})

it('says if an open document could not be read', async () => {
  await draw(<SearchableText record={{ ...boat(), id: 'lost' }} />, { api: nodeWith('lost') })
  expect(await screen.findByText('Chưa cập nhật được nội dung tệp để tìm kiếm')).toBeDefined()
})

it('reads the PDFs that are here again when the officer asks', async () => {
  const api = nodeWith()
  const file = (name: string, here: boolean) => ({ name, hash: name, here }) as RecordFile
  const files = [file('a.pdf', true), file('away.pdf', false), file('draft.docx', true)]
  await draw(<SearchableText record={{ ...boat(), id: 'read', files }} />, { api })
  await userEvent.click(screen.getByRole('button', { name: 'Đọc lại tệp để tìm kiếm' }))
  expect(await screen.findByText('Đã đọc lại.')).toBeDefined()
  const text = expect.stringContaining('dây cáp và mố neo') as string
  expect(api.keepText).toHaveBeenCalledExactlyOnceWith('read', { file: 'a.pdf', text })
})
