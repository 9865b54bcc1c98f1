// A dropped file as the node wants it: upright, small enough, and a JPEG in base64.
import { drawPicture } from '../../../base/ui/drawPicture'

const longestSide = 2500
const largestFile = 50 << 20

/** A scanner's PDF holds each page as a JPEG. This is the file from the first of them on, or all of it. */
async function firstPicture(file: Blob): Promise<Blob> {
  const bytes = new Uint8Array(await file.arrayBuffer())
  if (new TextDecoder().decode(bytes.subarray(0, 5)) !== '%PDF-') return file
  const at = bytes.findIndex(
    (byte, i) =>
      byte === 0xff && bytes[i + 1] === 0xd8 && bytes[i + 2] === 0xff && (bytes[i - 1] === 10 || bytes[i - 1] === 13),
  )
  return at < 0 ? file : file.slice(at, file.size, 'image/jpeg')
}

/** Null if the browser can't show it as a picture. */
export async function pictureOf(file: Blob): Promise<string | null> {
  if (file.size > largestFile) return null
  const canvas = await drawPicture(await firstPicture(file), (longer) => longestSide / longer)
  return canvas?.toDataURL('image/jpeg', 0.92).replace(/^[^,]*,/, '') ?? null
}
