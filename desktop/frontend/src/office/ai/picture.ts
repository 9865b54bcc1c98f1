// A dropped file as the node wants it: upright, small enough, and a JPEG in base64.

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
  const bitmap = file.size > largestFile ? null : await createImageBitmap(await firstPicture(file)).catch(() => null)
  const canvas = document.createElement('canvas')
  const context = canvas.getContext('2d')
  if (bitmap === null || context === null) return null
  const scale = Math.min(1, longestSide / Math.max(bitmap.width, bitmap.height))
  canvas.width = Math.ceil(bitmap.width * scale)
  canvas.height = Math.ceil(bitmap.height * scale)
  context.fillStyle = 'white'
  context.fillRect(0, 0, canvas.width, canvas.height)
  context.imageSmoothingQuality = 'high'
  context.drawImage(bitmap, 0, 0, canvas.width, canvas.height)
  bitmap.close()
  return canvas.toDataURL('image/jpeg', 0.92).replace(/^[^,]*,/, '')
}
