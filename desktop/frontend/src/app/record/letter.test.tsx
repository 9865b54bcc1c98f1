import { screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, it, vi } from 'vitest'
import { Problem } from '../../base/api/problem'
import type { Collection, RecordFile } from '../../base/api/types'
import { incoming } from '../../office/documents/numbering/doubts'
import { boat, boats, schema } from '../../testkit/pack'
import { letter, pdfOf } from '../../testkit/pdf'
import { draw, fakeApi } from '../../testkit/render'
import { RecordView } from './RecordView'
import type { FakeApi } from '../../testkit/calls'

const documents: Collection = { ...boats, id: incoming }
const contents: Record<string, BlobPart> = {
  'annex.pdf': pdfOf(letter),
  'letter.pdf': pdfOf(letter, { morePages: [letter, letter] }),
  'locked.pdf': pdfOf(letter, { password: true }),
  'broken.pdf': pdfOf(letter).slice(0, 300),
  'undecodable.pdf': pdfOf([], { picture: { jpeg: Buffer.from('no picture'), width: 900, height: 900 } }),
}

const file = (name: string, more: Partial<RecordFile> = {}): RecordFile => {
  return { name, hash: name, size: 1, picture: name.endsWith('.png'), here: true, at_province: true, ...more }
}

const stored: FakeApi['fileContent'] = (_collection, _id, hash) =>
  Promise.resolve(new Blob([contents[hash] ?? ''], { type: hash.endsWith('.png') ? 'image/png' : '' }))

async function open(files: RecordFile[], content = stored) {
  const fileContent = vi.fn(content)
  const record = { ...boat({}, { files }), collection: incoming }
  await draw(<RecordView schema={schema} collection={documents} record={record} readOnly />, {
    api: fakeApi({
      fileContent,
      dispatchOrigin: () => Promise.resolve({ recalls: [] }),
      signatures: () => Promise.resolve({ signatures: [], added_bytes: 0, added_annotations: 0 }),
    }),
  })
  return () => fileContent.mock.calls.map(([, , hash]) => hash)
}

beforeEach(() => {
  URL.createObjectURL = vi.fn(() => 'blob:x')
  URL.revokeObjectURL = vi.fn()
})

it('opens with the file that it was registered from, and turns its pages by keys', async () => {
  const fetched = await open([file('annex.pdf'), file('letter.pdf', { main: true })])
  await screen.findByRole('img', { name: 'Trang 1/3' })
  await userEvent.keyboard('{ArrowLeft}{ArrowRight}{ArrowRight}{ArrowRight}')
  await screen.findByRole('img', { name: 'Trang 3/3' })
  await userEvent.click(screen.getByRole('button', { name: 'Trang trước' }))
  await screen.findByRole('img', { name: 'Trang 2/3' })
  expect(screen.getByText('đang hiện bên dưới').closest('li')?.dataset.file).toBe('letter.pdf')
  expect(fetched()).toEqual(['letter.pdf'])
})

it('prefers any other PDF to one that is named as an annex', async () => {
  const fetched = await open([file('02. Phụ lục.pdf', { main: true }), file('PL3.pdf'), file('letter.pdf')])
  await screen.findByRole('img', { name: 'Trang 1/3' })
  expect(fetched()).toEqual(['letter.pdf'])
})

it('shows an annex when its name is pressed', async () => {
  await open([file('annex.pdf'), file('letter.pdf', { main: true })])
  await userEvent.click(screen.getByRole('button', { name: /annex.pdf/ }))
  expect(await within(await screen.findByRole('dialog')).findByRole('img', { name: 'Trang 1/1' })).toBeDefined()
})

it('shows all pages of a photographed letter in their order', async () => {
  await open([file('10.png'), file('9.png'), file('reply.docx')])
  await screen.findByRole('img', { name: '10.png' })
  await screen.findByRole('img', { name: '9.png' })
  expect(screen.getAllByRole('img', { name: /png/ }).map((img) => img.getAttribute('alt'))).toEqual(['9.png', '10.png'])
})

it('fetches no file that hasn’t arrived or is encrypted', async () => {
  const fetched = await open([file('letter.pdf', { here: false }), file('annex.pdf', { locked: true })])
  await screen.findByRole('button', { name: /letter.pdf/ })
  expect(fetched()).toEqual([])
})

it.each([
  ['locked.pdf', /Tệp có mật khẩu/],
  ['broken.pdf', /Không hiện được trang này/],
  ['undecodable.pdf', /có ảnh không hiện được/],
])('says why %s isn’t shown', async (name, reason) => {
  await open([file(name)])
  expect(await screen.findByText(reason)).toBeDefined()
})

it('says why the node didn’t give the file', async () => {
  await open([file('letter.pdf')], () => Promise.reject(new Problem('damaged', 500, 'Tệp bị hỏng trên đĩa')))
  expect(await screen.findByText('Tệp bị hỏng trên đĩa')).toBeDefined()
})
