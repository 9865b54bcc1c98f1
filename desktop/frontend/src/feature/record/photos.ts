// Makes a photographed paper small enough for a slow connection. Drawing it anew drops all of the camera's metadata.
import { drawPicture } from '../../base/ui/drawPicture'
import { flawOf } from './flaws'

/** GIF and SVG files come from no camera. */
const photoTypes = /^image\/(?!gif|svg)/

/** A4 at 200 dpi has 2339 by 1654 pixels. The rest is for the table around the paper, a seventh of each side. */
const leastSides = { longer: 2730, shorter: 1930 }
const quality = 0.7

/** A smaller file isn't worth a question, unless it tells where it was taken. */
const smallBytes = 500_000

/** Encoding loses detail, so a copy must save at least this share of the bytes. */
const leastSaving = 0.2

/** The Exif entry that points to GPS data, in both byte orders, a latitude in XMP, and a PNG's packed metadata. */
const locationMarks = ['\x88\x25\0\x04\0\0\0\x01', '\x25\x88\x04\0\x01\0\0\0', 'GPSLatitude', 'Raw profile type']

/** Whether a picture may say where it was taken. Metadata can be anywhere in a file, and JPEG XL compresses it. */
export async function hasLocation(file: Blob): Promise<boolean> {
  const decoder = new TextDecoder('latin1') // Browsers map some bytes to other letters, so the marks are decoded too.
  const text = decoder.decode(new Uint8Array(await file.arrayBuffer()))
  const isIn = (mark: string) => text.includes(decoder.decode(Uint8Array.from(mark, (letter) => letter.charCodeAt(0))))
  return locationMarks.some(isIn) || (await flawOf(file)) === 'jxl'
}

const withoutEnding = (name: string) => name.replace(/\.[^.]*$/, '')

/** A picture is signed by a file beside it, such as a.jpg.p7s or a.sig. */
const isSignedBy = ({ name }: File, other: string) =>
  /\.(p7s|sig|asc)$/i.test(other) && [name, withoutEnding(name)].includes(withoutEnding(other))

/** Whether a file gets a smaller copy or advice. `names` are those of the files that it is attached with. */
export async function isPhoto(file: File, names: string[]): Promise<boolean> {
  if (names.some((name) => isSignedBy(file, name))) return false
  if ((await flawOf(file)) !== null) return true
  if (photoTypes.test(file.type)) return file.size > smallBytes || hasLocation(file)
  return ['', 'application/octet-stream'].includes(file.type) && hasLocation(file)
}

/** Returns a smaller copy, or the photo itself if it can't be decoded or a copy would gain nothing. */
export async function shrink(photo: File): Promise<File> {
  // A browser may draw only a TIFF's first page, and WebKitGTK draws a truncated JPEG all white.
  if ((await flawOf(photo)) !== null) return photo
  const canvas = await drawPicture(photo, (longer, shorter) =>
    Math.max(leastSides.longer / longer, leastSides.shorter / shorter),
  )
  if (canvas === null) return photo
  const copy = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/jpeg', quality))
  canvas.width = 0 // This frees its pixels before the next photo is decoded.
  const gains = copy !== null && (copy.size <= photo.size * (1 - leastSaving) || (await hasLocation(photo)))
  const name = photo.type === 'image/jpeg' ? photo.name : `${withoutEnding(photo.name)}.jpg`
  return gains ? new File([copy], name, { type: copy.type }) : photo
}
