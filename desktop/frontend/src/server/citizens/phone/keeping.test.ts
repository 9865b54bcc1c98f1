import { screen, waitFor } from '@testing-library/dom'
import userEvent from '@testing-library/user-event'
import { IDBObjectStore } from 'fake-indexeddb'
import { afterEach, expect, it, vi } from 'vitest'
import cases from '../../../../../../node/base/text/numbers/testdata/cases.json'
import { readAnswers, readNumber, readValue } from '../../../../../../node/server/citizens/phone/page/answers.js'
import { daysBy } from '../../../../../../node/server/citizens/phone/page/days.js'
import { editor } from '../../../../../../node/server/citizens/phone/page/editor.js'
import { quarterTurns } from '../../../../../../node/server/citizens/phone/page/photos.js'
import type { Draft } from '../../../../../../node/server/citizens/phone/page/store.js'
import { damage, fullDamage, openPhone, photo } from './fixture'

afterEach(() => document.body.replaceChildren())

function showEditor(draft: Draft, days = daysBy(undefined, undefined)) {
  const saved = vi.fn()
  const parts = editor(draft, { kept: () => undefined, saved }, () => 0, days)
  document.body.append(...parts.filter((part) => part instanceof Node))
  return saved
}

it('keeps a draft with its photos, and never sends it', async () => {
  const { begin, reopen, send, province } = await openPhone()
  const draft = begin({ ChuHo: 'An' }, [photo(100)])
  await draft.write()
  await send()
  const again = await reopen(draft.id)
  expect([again.content.typed, again.pictures[0]?.bytes.byteLength, province.forms.size]).toEqual([
    { ChuHo: 'An' },
    100,
    0,
  ])
})

it('makes one form of a draft that two tabs save', async () => {
  const { begin, reopen, finish, states } = await openPhone()
  const draft = begin({ ChuHo: 'An' })
  await draft.write()
  await Promise.all([await reopen(draft.id), draft].map(finish))
  expect(await states()).toEqual(['An: phone'])
})

it('keeps both versions of a draft that two tabs change', async () => {
  const { begin, reopen, finish, states, store } = await openPhone()
  const first = begin({ ChuHo: 'An' }, [photo(100)])
  await first.write()
  const second = await reopen(first.id)
  await finish(first)
  second.content.typed.ChuHo = 'Bình'
  await second.write()
  expect(await states()).toEqual(['An: phone', 'Bình: draft'])
  for (const { id } of [first, second]) expect(await store.run((t) => t.pictures(id))).toHaveLength(1)
})

it('corrects and deletes a form while there is no signal', async () => {
  const { save, send, reopen, finish, states, province, store } = await openPhone()
  const [wrong, needless] = [await save({ ChuHo: 'An' }, [photo(100)]), await save({ ChuHo: 'Bình' }, [photo(100)])]
  province.link = () => 'request lost'
  await send()
  const begun = await reopen(wrong)
  begun.content.typed.ChuHo = 'Ân'
  await begun.write()
  await finish(await reopen(wrong))
  expect(await (await reopen(needless)).discard()).toBe(true)
  expect(await states()).toEqual(['Ân: phone'])
  const photosOf = async (id: string) => (await store.run((t) => t.pictures(id))).length
  expect(await Promise.all([wrong, needless, begun.id].map(photosOf))).toEqual([0, 0, 1])
})

it('neither changes nor deletes a form whose answer was lost, and names it in the correction', async () => {
  const { save, send, reopen, finish, states, province } = await openPhone()
  const id = await save({ ChuHo: 'An' })
  const [correction, deletion] = [await reopen(id), await reopen(id)]
  province.link = (path) => (path === 'status' ? undefined : 'answer lost')
  await send()
  correction.content.typed.ChuHo = 'Ân'
  expect(await deletion.discard()).toBe(false)
  await finish(correction)
  expect(await states()).toEqual(['An: phone', 'Ân: phone'])
  await send()
  expect(province.forms.get(correction.id)?.corrects).toBe(id)
})

it('saves one form on a double tap, and shows markup as text', async () => {
  const { begin, forms } = await openPhone()
  const draft = begin({})
  draft.content.definition = { ...draft.content.definition, title: '<img src=x>' }
  const saved = showEditor(draft)
  expect(screen.getByRole('heading').textContent).toBe('<img src=x>')
  await userEvent.type(screen.getByLabelText('Chủ hộ'), 'An')
  await userEvent.click(screen.getByRole('button', { name: 'Thêm: Người mất tích' }))
  const button = screen.getByRole('button', { name: 'Lưu phiếu' })
  button.click()
  button.click()
  await waitFor(() => expect(saved).toHaveBeenCalled())
  await userEvent.click(button)
  await draft.writing
  expect(saved.mock.calls).toEqual([['1 người mất tích']])
  expect(await forms()).toMatchObject([{ name: 'An', state: 'phone' }])
})

it('says that the disk is full, stores nothing by halves, and saves once there is room', async () => {
  const { begin, states, store } = await openPhone()
  const draft = begin({ ChuHo: 'An' })
  const saved = showEditor(draft)
  draft.pictures = [photo(100)]
  const put = Reflect.get(IDBObjectStore.prototype, 'put')
  const full = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(function (this: IDBObjectStore, ...given) {
    if (this.name === 'forms') throw new DOMException('full', 'QuotaExceededError')
    return put.apply(this, given)
  })
  await userEvent.click(screen.getByRole('button', { name: 'Lưu phiếu' }))
  expect((await screen.findByRole('alert')).textContent).toContain('máy hết chỗ')
  expect([saved.mock.calls, await states(), await store.run((t) => t.pictures(draft.id))]).toEqual([[], [], []])
  full.mockRestore()
  await userEvent.click(screen.getByRole('button', { name: 'Lưu phiếu' }))
  await waitFor(() => expect(saved).toHaveBeenCalled())
  expect([await states(), screen.queryByRole('alert')]).toEqual([['An: phone'], null])
})

it('opens the folded group of a wrong number, and saves nothing', async () => {
  const { begin, states } = await openPhone()
  showEditor(begin({ ChuHo: 'An', Lua: 'ba sào' }))
  document.querySelector('details')?.removeAttribute('open')
  await userEvent.click(screen.getByRole('button', { name: 'Lưu phiếu' }))
  await screen.findByText('Hãy chỉ ghi số, ví dụ 0,5.')
  expect([document.querySelector('details')?.open, await states()]).toEqual([true, []])
})

it.each([
  ['number', ' 0,3 ', { value: '0.3' }],
  ['number', '1,125', { value: '1.1250' }],
  ['number', '0.125', { value: '0.125' }],
  ['number', '1.200,5', { value: '1200.5' }],
  ['number', '30.000.000', { value: '30000000' }],
  ['number', '1.200', { problem: 'Số nào đúng?', offers: ['1200', '1,2'] }],
  ['number', '1,500', { problem: 'Số nào đúng?', offers: ['1500', '1,5'] }],
  ['number', '-1', { problem: 'Hãy chỉ ghi số, ví dụ 0,5.' }],
  ['count', '1.200', { value: '1200' }],
  ['count', '007', { value: '7' }],
  ['count', '1,5', { problem: 'Hãy ghi một số nguyên, ví dụ 2.' }],
])('reads the %s "%s"', (type, typed, read) => {
  expect(readValue({ name: 'So', label: 'Số', type }, typed)).toEqual(read)
})

it('notices square metres that were typed as hectares', () => {
  const paddy = { name: 'Lua', label: 'Lúa', type: 'number', unit: 'ha', max: 99 }
  expect(readValue(paddy, '3600')).toEqual({ problem: 'Hãy ghi theo ha: 3.600 m² là 0,36 ha.' })
})

it.each(cases)('reads $text as the node does', ({ text, whole, decimal }) => {
  expect([readNumber(text, true), readNumber(text, false)]).toEqual([whole, decimal])
})

it.each([
  ['60 triệu', { problem: 'Hãy ghi đủ số đồng.', offers: ['60.000.000'] }],
  ['1,1 Tỷ đồng', { problem: 'Hãy ghi đủ số đồng.', offers: ['1.100.000.000'] }],
  ['60.000.000 đ', { value: '60000000' }],
])('reads the amount "%s"', (typed, read) => {
  expect(readValue({ name: 'Gia', label: 'Giá', type: 'count', unit: 'đồng' }, typed)).toEqual(read)
})

it('asks about "1,500", takes "Không" as an answer, and cuts no text', async () => {
  const { begin, forms } = await openPhone()
  const draft = begin({})
  draft.content.definition = {
    ...damage,
    fields: [
      { name: 'Nha', label: 'Nhà', type: 'text', max: 200 },
      { name: 'Rong', label: 'Diện tích', type: 'number', unit: 'm2' },
      { name: 'Tieu', label: 'Có nhà tiêu', type: 'flag', required: true },
    ],
  }
  const saved = showEditor(draft)
  await userEvent.click(screen.getByLabelText('Nhà'))
  await userEvent.paste('ổ'.repeat(223))
  screen.getByText('Dài quá 23 ký tự. Hãy viết ngắn lại.')
  await userEvent.type(screen.getByLabelText('Diện tích (m2)'), '1,500')
  await userEvent.click(screen.getByRole('button', { name: 'Lưu phiếu' }))
  await screen.findByText('Hãy điền mục này.')
  await userEvent.click(screen.getByRole('button', { name: '1500 m2' }))
  await userEvent.selectOptions(screen.getByLabelText('Có nhà tiêu'), 'Không')
  await userEvent.clear(screen.getByLabelText('Nhà'))
  await userEvent.click(screen.getByRole('button', { name: 'Lưu phiếu' }))
  await waitFor(() => expect(saved).toHaveBeenCalled())
  expect((await forms())[0]?.content?.body?.answers.map(({ value }) => value)).toEqual(['1500', 'false'])
})

it.each([
  [{}, []],
  [{ Chet: '1' }, ['MatTich', 'BiThuong']],
  [{ Chet: '0', MatTich: '0' }, ['BiThuong']],
  [{ Chet: '1', MatTich: '0', BiThuong: '0' }, []],
])('wants all three counts of casualties or none: %o', (counts, lacking) => {
  const typed = { ChuHo: 'An', Ngay: '2027-01-04', ...counts }
  expect([...readAnswers({ definition: fullDamage, typed, photos: [] }).problems.keys()]).toEqual(lacking)
})

it("offers the province's days, refuses one of 2009, and shows no 0 that isn't sent", async () => {
  const { begin, forms } = await openPhone()
  const draft = begin({ ChuHo: 'An', Ngay: '2009-01-01' })
  draft.content.definition = fullDamage
  const evening = Date.UTC(2027, 0, 4, 18) // It is the 5th in Vietnam.
  const saved = showEditor(draft, daysBy(evening, evening))
  expect(screen.queryByPlaceholderText('0')).toBeNull()
  await userEvent.click(screen.getByRole('button', { name: 'Lưu phiếu' }))
  await screen.findByText('Hãy xem lại năm.')
  await userEvent.click(screen.getByRole('button', { name: 'Hôm qua 04/01' }))
  await userEvent.click(screen.getByRole('button', { name: 'Lưu phiếu' }))
  await waitFor(() => expect(saved).toHaveBeenCalled())
  expect((await forms())[0]?.content?.body?.answers.map(({ value }) => value)).toEqual(['An', '2027-01-04'])
})

it('offers the camera and the gallery apart', async () => {
  showEditor((await openPhone()).begin({}))
  const captures = ['Chụp ảnh', 'Chọn ảnh có sẵn'].map((name) => screen.getByLabelText(name).getAttribute('capture'))
  expect(captures).toEqual(['environment', null])
})

it.each([
  ['4d4d002a00000008 0001 0112 0003 00000001 0006 0000', 1],
  ['49492a0008000000 0100 1201 0300 01000000 0800 0000', 3],
  ['4d4d002a00000008 0005 0110', 0],
])('finds how far a photo is turned in the EXIF %s', (tiff, turns) => {
  const file = Buffer.from(`ffd8 ffe0 0004 0000 ffe1 0020 457869660000 ${tiff}`.replaceAll(' ', ''), 'hex')
  expect(quarterTurns(Uint8Array.from(file).buffer)).toBe(turns)
})
