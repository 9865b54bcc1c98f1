// Reads a number or a day that was stamped on a typed page as a small picture, as the Party's offices often do.
import { readHead, type Found, type Head } from './head'
import { drawPage, headShare, type Pdf } from './pdf'
import { heightOf, levelled, type Box, type Word } from './words'

/** Reports whether a value is missing, and a picture that is smaller than a seal lies on its line. */
function isPasted(found: Found | undefined, pictures: Box[]): found is Found {
  const line = found?.box
  if (line === undefined || found?.value !== '') return false
  const size = heightOf(line)
  const touches = ({ left, right, top, bottom }: Box) =>
    top < line.bottom && bottom > line.top && left < line.right + size && right > line.left
  return pictures.some((picture) => heightOf(picture) < 5 * size && touches(picture))
}

/** OCR gets the whole head, because it reads digits better within a line. What is typed is never taken from it. */
export async function readPasted(
  pdf: Pdf,
  ocr: (picture: string) => Promise<Word[]>,
  head: Head,
  pictures: Box[],
): Promise<{ head: Head; pasted?: boolean; ocrError?: unknown }> {
  const [number, date] = [head.number, head.date].map((found) => (isPasted(found, pictures) ? found : undefined))
  if (number === undefined && date === undefined) return { head }
  const { width, height } = (await pdf.getPage(1)).getViewport({ scale: 1 })
  const picture = (await drawPage(pdf, 1, 'head')).replace(/^[^,]*,/, '')
  let seen: Head
  try {
    seen = readHead(levelled(await ocr(picture), width, height * headShare), '', false)
  } catch (ocrError) {
    return { head, ocrError }
  }
  const read = { ...head }
  if (number && seen.number?.value) {
    const [serial = ''] = seen.number.value.split(/[/-]/)
    read.number = { ...number, value: number.symbol ? serial + number.symbol : seen.number.value }
  }
  if (date && seen.date?.value) read.date = { ...date, value: seen.date.value }
  return { head: read, pasted: read.number !== head.number || read.date !== head.date }
}
