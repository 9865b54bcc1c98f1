// Reads an incoming document from its PDF. The page and `make read-documents` both call `readDocument`.
import type { TextContent } from 'pdfjs-dist/types/src/display/api'
import { folded } from '../../../base/format/fold'
import { isGarbled } from './garbled'
import { wordsOn } from './glyphs'
import { mottoIn, readHead, type Head } from './head'
import { readPasted } from './pasted'
import { drawPage, TooSlow, withPdf, type Pdf } from './pdf'
import { levelled, linesOf, tidy, type Word } from './words'

/** Recognises the words of a JPEG picture in base64. Their places are fractions of its width and height. */
export type Ocr = (picture: string) => Promise<Word[]>

export type Unread = 'notPdf' | 'huge' | 'password' | 'broken' | 'slow'

export type Reading = {
  head: Head
  text: string
  /** `readText` may find more than `text` has. */
  partial?: boolean
  /** The number of pages, and the first one's size in points. */
  sheet?: { pages: number; width: number; height: number }
  /** `ocr` is a typed page whose text is garbled, so that it was read from its picture like a `scan`. */
  source?: 'text' | 'ocr' | 'scan'
  /** The number or the date is a small picture on a typed page, and was read by OCR. */
  pasted?: boolean
  unread?: Unread
  ocrError?: unknown
}

const largestFile = 30 << 20
/** How many pages are read while the clerk waits, how many for searching, and how many of those by OCR. */
const mostPages = { form: 10, search: 500, ocr: 20 }
const timeLimitMs = 90_000
const searchLimitMs = 600_000
/** A scan often has a few typed words from its signature. */
const fewestTypedWords = 40

/** It never fails: a file that can't be read comes back with the reason. */
export async function readDocument(file: Blob, ocr: Ocr, signal = AbortSignal.timeout(timeLimitMs)): Promise<Reading> {
  const unread = (reason: Unread): Reading => ({ head: {}, text: '', unread: reason })
  try {
    if (!(await file.slice(0, 1024).text()).includes('%PDF-')) return unread('notPdf')
    return file.size > largestFile ? unread('huge') : await withPdf(file, signal, (pdf) => read(pdf, ocr))
  } catch (error) {
    if (error instanceof TooSlow) return unread('slow')
    return unread(error instanceof Error && error.name === 'PasswordException' ? 'password' : 'broken')
  }
}

async function read(pdf: Pdf, ocr: Ocr): Promise<Reading> {
  const page = await pdf.getPage(1)
  const { width, height } = page.getViewport({ scale: 1 })
  const sheet = { pages: pdf.numPages, width, height }
  const { printed, stamps, pictures, pictured } = await wordsOn(page)
  const pages: string[] = []
  while (pages.length < Math.min(pdf.numPages, mostPages.form)) pages.push(await textOn(pdf, pages.length + 1))
  const text = pages.join('\n')
  const partial = pages.length < pdf.numPages || pages.some(looksScanned)
  if (mottoIn(printed)) {
    const head = readHead([...printed, ...stamps], text, false)
    return { sheet, source: 'text', text, partial, ...(await readPasted(pdf, ocr, head, pictures)) }
  }

  const scanned = pictured || printed.length < fewestTypedWords
  const picture = await pictureOf(pdf, 1)
  let words: Word[]
  try {
    words = levelled(await ocr(picture), width, height)
  } catch (ocrError) {
    return { sheet, text, partial: true, head: {}, ocrError }
  }
  // An annex has no motto, and yet its text is sound.
  if (!scanned && !mottoIn(words)) return { sheet, source: 'text', text, partial, head: {} }
  const seen = linesOf(words)
    .map((line) => line.text)
    .join('\n')
  return {
    sheet,
    source: scanned ? 'scan' : 'ocr',
    text: seen,
    partial: pdf.numPages > 1,
    head: readHead([...words, ...stamps], seen, scanned),
  }
}

/** Returns a file's text for searching, in its order, or as much of it as could be read. */
export async function readText(file: Blob, ocr: Ocr, signal = AbortSignal.timeout(searchLimitMs)): Promise<string> {
  const { text, partial, source } = await readDocument(file, ocr, signal)
  if (!partial) return text
  const pages = source === 'ocr' || source === 'scan' ? [text] : []
  const readOn = async (pdf: Pdf) => {
    const mostScans = mostPages.ocr - pages.length
    const scans: number[] = []
    while (pages.length < Math.min(pdf.numPages, mostPages.search)) {
      const typed = await textOn(pdf, pages.length + 1)
      pages.push(typed)
      if (source === 'ocr' || looksScanned(typed)) scans.push(pages.length)
    }
    for (const number of scans.slice(0, mostScans)) {
      const [typed = '', seen] = [pages[number - 1], inReadingOrder(await ocr(await pictureOf(pdf, number)))]
      pages[number - 1] = isGarbled(typed) && seen !== '' && !isGarbled(seen) ? seen : withNewLines(typed, seen)
    }
  }
  // A damaged page, the time limit or a machine without OCR ends the reading. What was read is still worth finding.
  await withPdf(file, signal, readOn).catch(() => undefined)
  return pages.length > 0 ? pages.join('\n') : text
}

/** Returns the typed text of each page, and reads no picture. */
export const readPages = (file: Blob, signal = AbortSignal.timeout(searchLimitMs)): Promise<string[]> =>
  withPdf(file, signal, async (pdf) => {
    const pages: string[] = []
    while (pages.length < pdf.numPages) pages.push(await textOn(pdf, pages.length + 1))
    return pages
  })

/** Adds what OCR has seen beyond a page's typed text, so that a short typed page doesn't stand twice in a passage. */
function withNewLines(typed: string, seen: string): string {
  const known = new Set(typed.split('\n').map(folded))
  return [typed, ...seen.split('\n').filter((line) => !known.has(folded(line.trim())))].join('\n')
}

/** A scanner may have laid its own text behind the picture. */
const looksScanned = (text: string) => text.split(/\s+/).length < fewestTypedWords || isGarbled(text)

const inReadingOrder = (words: Word[]) =>
  words.map(({ text, left }, i) => (left < (words[i - 1]?.left ?? 0) ? '\n' : ' ') + tidy(text)).join('')

const pictureOf = async (pdf: Pdf, number: number) => (await drawPage(pdf, number, 'ocr')).replace(/^[^,]*,/, '')

/** Avoids `getTextContent`, which reads its stream with `for await`. Chrome before 124 and older WebKit can't. */
async function textOn(pdf: Pdf, number: number): Promise<string> {
  const stream = (await pdf.getPage(number)).streamTextContent() as ReadableStream<TextContent>
  const reader = stream.getReader()
  let text = ''
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read())
    text += chunk.value.items.map((item) => ('str' in item ? item.str + (item.hasEOL ? '\n' : '') : '')).join('')
  return text.split('\n').map(tidy).filter(Boolean).join('\n')
}
