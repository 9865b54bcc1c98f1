// Finds out from its bytes that a picture won't be shown whole, whatever its name says.
export type Flaw = 'heic' | 'jxl' | 'tiff' | 'truncated'

export async function flawOf(file: Blob): Promise<Flaw | null> {
  const head = String.fromCharCode(...new Uint8Array(await file.slice(0, 12).arrayBuffer()))
  if (/^ftyp(hei[cxms]|hev[cx]|m[is]f1)/.test(head.slice(4))) return 'heic'
  if (head.startsWith('\xff\x0a') || head.startsWith('\0\0\0\x0cJXL ')) return 'jxl'
  if (head.startsWith('II*\0') || head.startsWith('MM\0*')) return 'tiff'
  return head.startsWith('\xff\xd8\xff') && !hasEnd(new Uint8Array(await file.arrayBuffer())) ? 'truncated' : null
}

const marker = { any: 0xff, scan: 0xda, end: 0xd9 }

/** A JPEG's header may hold a thumbnail with an end of its own, and phones put more data behind the picture's end. */
function hasEnd(jpeg: Uint8Array): boolean {
  let at = 2
  while (jpeg[at] === marker.any && jpeg[at + 1] !== marker.scan)
    at += jpeg[at + 1] === marker.any ? 1 : 2 + (jpeg[at + 2] ?? 0) * 256 + (jpeg[at + 3] ?? 0)
  for (at = jpeg.indexOf(marker.any, at); at >= 0; at = jpeg.indexOf(marker.any, at + 1))
    if (jpeg[at + 1] === marker.end) return true
  return false
}
