import { fireEvent, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, it, vi } from 'vitest'
import { boat } from '../../testkit/pack'
import { drawPictures } from '../../testkit/pictures'
import { draw, fakeApi } from '../../testkit/render'
import { FilesPanel } from './FilesPanel'
import { flawOf } from './flaws'
import { isPhoto, shrink } from './photos'
import type { FakeApi } from '../../testkit/calls'

const gps = new Uint8Array([0x88, 0x25, 0, 4, 0, 0, 0, 1])
const copyBytes = 450_000
const jpeg = (name: string, bytes: number, head = new Uint8Array()) =>
  new File([head, new Uint8Array(bytes)], name, { type: 'image/jpeg' })

/** jsdom has no encoder. The scene "photos" tries the browser's. Returns the sizes that were encoded. */
function camera(width = 4000, height = 3000): string[] {
  const encoded: string[] = []
  drawPictures()
  globalThis.createImageBitmap = () => Promise.resolve({ width, height, close: vi.fn() })
  vi.spyOn(HTMLCanvasElement.prototype, 'toBlob').mockImplementation(function (this: HTMLCanvasElement, done) {
    encoded.push(`${this.width}x${this.height}`)
    done(jpeg('', copyBytes))
  })
  return encoded
}

async function drop(...files: File[]) {
  const attachFile = vi.fn<FakeApi['attachFile']>(() => Promise.resolve(boat({}, { files: [] })))
  await draw(<FilesPanel record={boat({}, { files: [] })} readOnly={false} />, { api: fakeApi({ attachFile }) })
  fireEvent.drop(document.body, { dataTransfer: { types: ['Files'], files } })
  await screen.findByRole('dialog')
  return () => attachFile.mock.calls.map(([, file]) => `${file.name} ${file.size}`)
}

beforeEach(() => {
  URL.createObjectURL = vi.fn(() => 'blob:x')
  URL.revokeObjectURL = vi.fn()
})

it.each([
  ['a large photo', jpeg('a.jpg', 600_000), [], true],
  ['a small one', jpeg('a.jpg', 9000), [], false],
  ['a small one with a location', jpeg('a.jpg', 9000, gps), [], true],
  ['a signed one', jpeg('a.jpg', 600_000), ['a.jpg.p7s'], false],
  ["one beside another's signature", jpeg('a.jpg', 600_000), ['b.sig'], true],
  ['a PDF', new File([new Uint8Array(600_000)], 'a.pdf', { type: 'application/pdf' }), [], false],
])('knows whether to offer a copy of %s', async (_, file, names, offered) => {
  expect(await isPhoto(file, names)).toBe(offered)
})

it.each([
  [4000, 3000, '2730x2048'],
  [2988, 5312, '1930x3431'],
  [1200, 1600, '1200x1600'],
])('keeps 200 dpi on both sides of %i by %i, and enlarges nothing', async (width, height, size) => {
  const encoded = camera(width, height)
  await shrink(jpeg('a.jpg', 600_000))
  expect(encoded).toEqual([size])
})

it('leaves a photo alone if a copy saves little and removes no location, or if it is damaged', async () => {
  camera()
  expect((await shrink(jpeg('a.jpg', 510_000))).size).toBe(510_000)
  expect((await shrink(jpeg('a.jpg', 510_000, gps))).size).toBe(copyBytes)
  globalThis.createImageBitmap = () => Promise.reject(new Error('damaged'))
  expect((await shrink(jpeg('a.jpg', 900_000))).size).toBe(900_000)
})

it('shows both sizes, and attaches the original only where she asks for it', async () => {
  camera()
  const attached = await drop(jpeg('a.jpg', 3e6), jpeg('b.jpg', 4e6), new File(['x'], 'c.pdf'))
  await waitFor(() => expect(screen.getAllByText(/MB → 4\d\d/)).toHaveLength(2))
  await userEvent.click(screen.getAllByLabelText('Giữ ảnh gốc')[1] as HTMLElement)
  await userEvent.click(screen.getByRole('button', { name: 'Đính kèm' }))
  await waitFor(() => expect(attached()).toEqual(['c.pdf 1', 'a.jpg 450000', 'b.jpg 4000000']))
})

it('attaches no photo when she cancels', async () => {
  camera()
  const attached = await drop(jpeg('a.jpg', 3e6))
  await userEvent.keyboard('{Escape}')
  expect(screen.queryByRole('dialog')).toBeNull()
  expect(attached()).toEqual([])
})

it('closes only the enlargement with the first Escape', async () => {
  camera()
  await drop(jpeg('a.jpg', 3e6))
  await userEvent.click(screen.getByRole('button', { expanded: false }))
  await userEvent.keyboard('{Escape}')
  expect(screen.getByRole('button', { expanded: false })).toBeDefined()
  await userEvent.keyboard('{Escape}')
  expect(screen.queryByRole('dialog')).toBeNull()
})

it('adds a photo that is dropped on the dialog, once', async () => {
  camera()
  const attached = await drop(jpeg('a.jpg', 3e6))
  fireEvent.drop(screen.getByRole('dialog'), { dataTransfer: { types: ['Files'], files: [jpeg('b.jpg', 3e6)] } })
  await screen.findByText('b.jpg')
  await userEvent.click(screen.getByRole('button', { name: 'Đính kèm' }))
  await waitFor(() => expect(attached()).toEqual(['a.jpg 450000', 'b.jpg 450000']))
})

it.each(['png', 'webp'])('makes a JPEG of a small %s photo that has its location at the end', async (kind) => {
  camera()
  const photo = new File([new Uint8Array(300_000), gps], `a.${kind}`, { type: `image/${kind}` })
  expect([await isPhoto(photo, []), await isPhoto(photo, ['a.p7s'])]).toEqual([true, false])
  const copy = await shrink(photo)
  expect([copy.name, copy.type]).toEqual(['a.jpg', 'image/jpeg'])
})

const bytesOf = (text: string) => Uint8Array.from(text, (letter) => letter.charCodeAt(0))
const headWithThumbnail = '\xff\xd8\xff\xe1\0\x06\xff\xd8\xff\xd9\xff\xda\0\x02pixels\xff\0'

it.each([
  ['\0\0\0\x18ftypheic', 'heic'],
  ['\xff\x0a\x1a\x1c', 'jxl'],
  ['\0\0\0\x0cJXL \r\n\x87\n', 'jxl'],
  ['\0\0\0\x18ftypmp42', null],
  ['II*\0', 'tiff'],
  ['MM\0*', 'tiff'],
  ['\xff\xd8\xff\xe1', 'truncated'],
  [headWithThumbnail, 'truncated'],
  [`${headWithThumbnail}\xff\xd9`, null],
  [`${headWithThumbnail}\xff\xd9 and a short film`, null],
])('finds the flaw of file %#', async (content, flaw) => {
  expect(await flawOf(new Blob([bytesOf(content)]))).toBe(flaw)
})

it('never replaces a truncated photo by what a browser draws of it', async () => {
  camera()
  const photo = jpeg('a.jpg', 3e6, bytesOf(headWithThumbnail))
  expect(await shrink(photo)).toBe(photo)
})

it('advises against a TIFF, and attaches it unchanged if she goes on', async () => {
  camera()
  const attached = await drop(jpeg('scan.jpg', 3e6, bytesOf('II*\0')))
  await screen.findByText(/Nên quét lại thành PDF/)
  await userEvent.click(screen.getByRole('button', { name: 'Đính kèm' }))
  await waitFor(() => expect(attached()).toEqual(['scan.jpg 3000004']))
})

it.each(['image/avif', 'image/jpeg', ''])('holds back a located "%s" picture that it can’t draw', async (type) => {
  camera()
  globalThis.createImageBitmap = () => Promise.reject(new Error('unknown format'))
  const half = new Uint8Array(200_000)
  const attached = await drop(new File([half, gps, half], 'a', { type }), jpeg('b.jpg', 600_000))
  await screen.findByText('b.jpg')
  await userEvent.click(screen.getByRole('button', { name: 'Đính kèm' }))
  await waitFor(() => expect(attached()).toEqual(['b.jpg 600000']))
  await userEvent.click(await screen.findByLabelText('Giữ ảnh gốc'))
  await userEvent.click(screen.getByRole('button', { name: 'Đính kèm' }))
  await waitFor(() => expect(attached()).toEqual(['b.jpg 600000', 'a 400008']))
})
