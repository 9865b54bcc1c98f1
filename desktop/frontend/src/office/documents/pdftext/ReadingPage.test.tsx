import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { NewPage } from '../../../app/record/RecordPage'
import { Problem } from '../../../base/api/problem'
import type { Collection, Rec, RecordFile } from '../../../base/api/types'
import { navigate } from '../../../base/ui/router'
import { fakeDrafts, keptDraft, reopen } from '../../../testkit/drafts'
import { boat, boats, field, schema } from '../../../testkit/pack'
import { letter, pdfOf, stampsOf } from '../../../testkit/pdf'
import { drawPictures } from '../../../testkit/pictures'
import { draw, fakeApi } from '../../../testkit/render'
import { incoming } from '../numbering/doubts'
import { ReadingPage } from './ReadingPage'
import type { Signature, SignatureCheck } from '../signatures/calls'
import type { FakeApi } from '../../../testkit/calls'

const fields = ['TrichYeu', 'SoVanBan', 'CoQuan'].map((name) => field(name, 'text'))
const documents: Collection = {
  ...boats,
  id: incoming,
  fields: [...fields, field('NgayVanBan', 'date'), field('Han', 'datetime')],
  sections: [],
}

const signed = (number: string) => new File([pdfOf(letter, { stamps: stampsOf(number, '22') })], `${number}.pdf`)
const attached = (name: string): RecordFile => ({
  name,
  here: true,
  hash: `hash of ${name}`,
  size: 1,
  picture: false,
  at_province: false,
})
const entry = (...files: RecordFile[]): Rec => ({ ...boat(), collection: incoming, files })
const found = (...items: Rec[]) => Promise.resolve({ items, total: items.length, next: null, as_of_ms: 0 })

const checked = (state: Signature['state']) =>
  ({ signatures: [{ state, trust: 'unconfirmed' }], added_bytes: 0, added_annotations: 0 }) as SignatureCheck

async function drop(files: File[], answers: Partial<FakeApi> = {}) {
  const api = fakeApi({
    search: () => found(),
    create: vi.fn(() => Promise.resolve(entry())),
    attachFile: vi.fn<FakeApi['attachFile']>((_record, { name }) => Promise.resolve(entry(attached(name)))),
    keepText: vi.fn(() => Promise.resolve({ files: [], stale: false })),
    signatures: () => Promise.resolve(checked('valid')),
    ...answers,
  })
  const onSaved = vi.fn()
  await draw(<ReadingPage {...{ schema, files, onSaved }} collection={documents} add={vi.fn()} />, { api })
  return { api, onSaved }
}

const press = async (name: string) => userEvent.click(await screen.findByRole('button', { name }))

it('saves each file’s values, the file and its text, and never the deadline', async () => {
  const { api, onSaved } = await drop([signed('11'), signed('12')])
  await screen.findByDisplayValue('11/SXD-GT')
  expect(screen.getByText('Báo cáo gửi về Sở trước ngày 30/11/2026.').tagName).toBe('Q')
  await press('Lưu')
  await screen.findByDisplayValue('12/SXD-GT')
  expect(vi.mocked(api.create).mock.calls[0]?.[1]).toEqual({
    SoVanBan: '11/SXD-GT',
    NgayVanBan: '2026-10-22',
    CoQuan: 'Sở Xây dựng, UBND tỉnh Sơn Mây',
    TrichYeu: 'V/v rà soát cầu treo trước mùa mưa',
  })
  const text = expect.stringContaining('dây cáp') as string
  expect(api.keepText).toHaveBeenCalledExactlyOnceWith(boat().id, { file: 'hash of 11.pdf', text })
  expect(onSaved).not.toHaveBeenCalled()
  await press('Bỏ qua tệp này')
  await waitFor(() => expect(onSaved).toHaveBeenCalledOnce())
  expect(api.create).toHaveBeenCalledOnce()
})

it('neither restores another document’s draft over the values nor leaves one behind', async () => {
  const other = keptDraft(`record.${incoming}.new~1`, { edits: { SoVanBan: '99/KH' }, file: '1 99.pdf' })
  const { calls, kept } = fakeDrafts(other)
  await drop([signed('11'), signed('12')], calls)
  await press('Bỏ qua tệp này')
  await screen.findByDisplayValue('12/SXD-GT')
  expect(kept).toEqual([other])
})

it('continues a draft when its file is chosen again, and removes it on saving', async () => {
  const { calls, kept } = fakeDrafts()
  const switches = { ...boats, id: 'suggestions' }
  const { api } = await drop([signed('11')], {
    ...calls,
    schema: () => Promise.resolve({ ...schema, collections: [switches] }),
  })
  await userEvent.type(await screen.findByDisplayValue('11/SXD-GT'), '2')
  await reopen(kept, () => draw(<NewPage schema={schema} collection={documents} />, { api }))
  await userEvent.upload(await screen.findByLabelText('Chọn tệp PDF'), signed('11'), { applyAccept: false })
  await screen.findByRole('button', { name: 'Bỏ qua tệp này' })
  await screen.findByDisplayValue('11/SXD-GT2')
  await press('Lưu')
  await waitFor(() => expect(kept).toEqual([]))
  expect(vi.mocked(api.create).mock.lastCall?.[1]).toMatchObject({ SoVanBan: '11/SXD-GT2' })
})

it('recognises another copy of a registered document by its number', async () => {
  const earlier = { ...entry(), values: { SoDen: '17', SoVanBan: '11/SXD-GT', CoQuan: 'Sở Xây dựng' } }
  await drop([signed('11')], { search: () => found(earlier) })
  await screen.findByText('Văn bản này đã vào sổ với số đến 17')
  await press('Vẫn vào sổ')
  await screen.findByDisplayValue('11/SXD-GT')
})

it('attaches the file again after a failure, without a second entry', async () => {
  const attachFile = vi.fn<FakeApi['attachFile']>().mockResolvedValue(entry(attached('11.pdf')))
  attachFile.mockRejectedValueOnce(new Problem('unreachable', 0, ''))
  const { api, onSaved } = await drop([signed('11')], { attachFile })
  await press('Lưu')
  await screen.findByText('Văn bản đã vào sổ, nhưng chưa lưu hoặc chưa kiểm tra xong tệp')
  await press('Thử lại')
  await waitFor(() => expect(onSaved).toHaveBeenCalledOnce())
  expect(api.create).toHaveBeenCalledOnce()
})

it.each([
  ['changed', checked('changed')],
  ['added to', { ...checked('valid'), added_bytes: 9 }],
])('stops at a file that was %s after signing', async (_, check) => {
  await drop([signed('11'), signed('12')], { signatures: () => Promise.resolve(check) })
  await press('Lưu')
  await screen.findByRole('region', { name: /chữ ký/i })
  expect(screen.getByText('Tệp 1/2: 11.pdf')).toBeDefined()
  await press('Tiếp tục')
  await screen.findByDisplayValue('12/SXD-GT')
})

it('says why a scan wasn’t read, and still offers the form', async () => {
  const scannedWords = () => Promise.reject(new Problem('conflict', 409, 'Máy này chưa cài tesseract'))
  await drop([new File([pdfOf([])], 'scan.pdf')], { scannedWords })
  await screen.findByText('Máy này chưa cài tesseract')
  expect(screen.getByRole('button', { name: 'Lưu' })).toBeDefined()
})

it('says before the save that a file is too large to be kept', async () => {
  const { api, onSaved } = await drop([Object.defineProperty(signed('11'), 'size', { value: 51 << 20 })])
  await screen.findByText(/11.pdf lớn quá 50 MB/)
  fireEvent.change(document.getElementById('field-TrichYeu') as Element, { target: { value: 'Quy hoạch' } })
  await press('Lưu')
  await waitFor(() => expect(onSaved).toHaveBeenCalledOnce())
  expect(api.attachFile).not.toHaveBeenCalled()
})

it('takes files that are chosen on the empty form', async () => {
  const switches = { ...boats, id: 'suggestions' }
  const api = fakeApi({ schema: () => Promise.resolve({ ...schema, collections: [switches] }), search: () => found() })
  await draw(<NewPage schema={schema} collection={documents} />, { api })
  await userEvent.upload(await screen.findByLabelText('Chọn tệp PDF'), signed('11'), { applyAccept: false })
  await screen.findByDisplayValue('11/SXD-GT')
})

it('keeps what she typed before she added a file, and leaves no draft after the save', async () => {
  const { calls, kept } = fakeDrafts()
  const api = fakeApi({
    ...calls,
    schema: () => Promise.resolve({ ...schema, collections: [{ ...boats, id: 'suggestions' }] }),
    search: () => found(),
    create: vi.fn(() => Promise.resolve(entry())),
    attachFile: () => Promise.resolve(entry(attached('bieu.xlsx'))),
  })
  await draw(<NewPage schema={schema} collection={documents} />, { api })
  const chooser = await screen.findByLabelText('Chọn tệp PDF')
  await userEvent.type(document.getElementById('field-TrichYeu') as Element, 'Rét')
  await userEvent.upload(chooser, new File(['PK'], 'bieu.xlsx'), { applyAccept: false })
  await screen.findByRole('button', { name: 'Bỏ qua tệp này' })
  expect(kept).toHaveLength(1)
  await userEvent.type(document.getElementById('field-SoVanBan') as Element, '7')
  await press('Lưu')
  await waitFor(() => expect(api.create).toHaveBeenCalled())
  await waitFor(() => expect(kept).toEqual([]))
  expect(vi.mocked(api.create).mock.lastCall?.[1]).toEqual({ TrichYeu: 'Rét', SoVanBan: '7' })
})

it('leaves a long file to be read in the background', async () => {
  const { api } = await drop([
    new File([pdfOf(letter, { morePages: Array.from({ length: 10 }, () => letter) })], 'a.pdf'),
  ])
  await press('Lưu')
  await waitFor(() => expect(api.keepText).toHaveBeenCalledExactlyOnceWith(boat().id, { file: 'hash of a.pdf' }))
})

const closingAsks = () => !window.dispatchEvent(new Event('beforeunload', { cancelable: true }))

it('asks before waiting files are left behind, and names them', async () => {
  await drop([signed('11'), signed('12'), new File([pdfOf(letter)], `${'ệ'.repeat(150)}.pdf`)])
  await press('Lưu')
  await screen.findByDisplayValue('12/SXD-GT')
  expect(closingAsks()).toBe(true)
  act(() => navigate('/reports'))
  const question = await screen.findByRole('dialog', { name: 'Còn 2 tệp chưa vào sổ' })
  const named = within(question).getAllByRole('listitem')
  expect(named.map((item) => item.textContent)).toEqual(['12.pdf', `${'ệ'.repeat(69)}…`])
  await press('Ở lại')
  expect(location.pathname).toBe('/')
  act(() => navigate('/reports'))
  await press('Rời trang')
  expect(location.pathname).toBe('/reports')
})

it('skips no file for the Escape key', async () => {
  await drop([signed('11'), signed('12')])
  await screen.findByDisplayValue('11/SXD-GT')
  await userEvent.keyboard('{Escape}')
  await screen.findByRole('dialog', { name: 'Còn 2 tệp chưa vào sổ' })
  expect(screen.getByText('Tệp 1/2: 11.pdf')).toBeDefined()
})

it('asks nothing once the last file is attached', async () => {
  await drop([signed('11')], { signatures: () => Promise.resolve(checked('changed')) })
  await press('Lưu')
  await screen.findByRole('button', { name: 'Tiếp tục' })
  expect(closingAsks()).toBe(false)
})

it('attaches the smaller copy of a photo, and skips one that she cancels', async () => {
  const jpeg = (name: string, bytes: number) => new File([new Uint8Array(bytes)], name, { type: 'image/jpeg' })
  drawPictures()
  URL.createObjectURL = vi.fn(() => 'blob:x')
  URL.revokeObjectURL = vi.fn()
  globalThis.createImageBitmap = () => Promise.resolve({ width: 4000, height: 3000, close: vi.fn() })
  vi.spyOn(HTMLCanvasElement.prototype, 'toBlob').mockImplementation((done) => done(jpeg('', 1000)))
  const { api, onSaved } = await drop([jpeg('a.jpg', 900_000), jpeg('b.jpg', 900_000)])
  await press('Đính kèm')
  await userEvent.type(await screen.findByLabelText(/TrichYeu/), 'Giấy mời')
  await press('Lưu')
  await screen.findByText('b.jpg')
  await userEvent.keyboard('{Escape}')
  await waitFor(() => expect(onSaved).toHaveBeenCalledOnce())
  expect(vi.mocked(api.attachFile).mock.calls.map(([, file]) => file.size)).toEqual([1000])
})

it('says that an empty file is not attached', async () => {
  const { api } = await drop([new File([], 'a.pdf')])
  await press('Lưu')
  await screen.findByText(/Tệp này rỗng/)
  expect(api.attachFile).not.toHaveBeenCalled()
})
