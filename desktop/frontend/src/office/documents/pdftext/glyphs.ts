// Finds the words and pictures that a page draws, by following pdf.js's drawing operations. Its own text extraction
// leaves out the appearances of signature fields, in which clerks add a document's number and day.
import { OPS, Util, type PDFPageProxy } from 'pdfjs-dist/legacy/build/pdf.mjs'
import { boxAround, heightOf, rowsOf, type Box, type Word } from './words'

type Matrix = number[]
type Shown = number | { unicode: string; width: number; isSpace: boolean }

const identity = [1, 0, 0, 1, 0, 0]
const times = (a: Matrix, b: ArrayLike<number> | null) => (b === null ? a : (Util.transform(a, b) as Matrix))
const shifted = (matrix: Matrix, x: number, y: number) => times(matrix, [1, 0, 0, 1, x, y])

/** The mode of the text that a scanner's own OCR lays over its picture. It misreads handwriting like any other. */
const invisible = 3
/** A page of text has about 3,000. */
const mostGlyphs = 20_000

const firstState = (matrix: Matrix) => ({ matrix, size: 0, spacing: 0, wordSpacing: 0, scale: 1, leading: 0, mode: 0 })

/** Keeps the part of PDF's graphics state that places text (ISO 32000-1, section 9.4). */
class Pen {
  readonly printed: Word[] = []
  readonly annotations: Word[][] = []
  /** Each has the number of glyphs that were printed before it, unless it belongs to an annotation. */
  readonly pictures: (Box & { after?: number })[] = []
  private drawn = this.printed
  private readonly page: Matrix
  private readonly saved: Pen['state'][] = []
  private state: ReturnType<typeof firstState>
  private line = identity
  private text = identity
  private afterSpace = false

  constructor(page: Matrix) {
    this.page = page
    this.state = firstState(page)
  }

  readonly operations: Record<number, ((...args: never[]) => unknown) | undefined> = {
    [OPS.save]: () => this.save(null),
    [OPS.restore]: () => this.restore(),
    [OPS.paintFormXObjectBegin]: (matrix: Matrix | null) => this.save(matrix),
    [OPS.paintFormXObjectEnd]: () => this.restore(),
    [OPS.transform]: (...matrix: Matrix) => (this.state.matrix = times(this.state.matrix, matrix)),
    [OPS.beginAnnotation]: (_id: string, _rect: number[], place: Matrix, matrix: Matrix) => {
      this.state = firstState(times(times(this.page, place), matrix))
      this.annotations.push((this.drawn = []))
    },
    [OPS.beginText]: () => this.startLine(identity),
    [OPS.setTextMatrix]: (matrix: Float32Array) => this.startLine([...matrix]),
    [OPS.moveText]: (x: number, y: number) => this.startLine(shifted(this.line, x, y)),
    [OPS.setLeadingMoveText]: (x: number, y: number) => {
      this.state.leading = -y
      this.startLine(shifted(this.line, x, y))
    },
    [OPS.nextLine]: () => this.startLine(shifted(this.line, 0, -this.state.leading)),
    [OPS.setLeading]: (leading: number) => (this.state.leading = leading),
    [OPS.setFont]: (_name: string, size: number) => (this.state.size = size),
    [OPS.setCharSpacing]: (spacing: number) => (this.state.spacing = spacing),
    [OPS.setWordSpacing]: (spacing: number) => (this.state.wordSpacing = spacing),
    [OPS.setHScale]: (percent: number) => (this.state.scale = percent / 100),
    [OPS.setTextRenderingMode]: (mode: number) => (this.state.mode = mode),
    [OPS.showText]: (all: Shown[]) => all.forEach((shown) => this.show(shown)),
    [OPS.paintImageXObject]: () => this.paint(),
    [OPS.paintInlineImageXObject]: () => this.paint(),
    [OPS.paintImageMaskXObject]: () => this.paint(),
  }

  /** A picture fills the unit square. */
  private paint() {
    const corners = [0, 1].map((corner) => {
      const [, , , , x = 0, y = 0] = shifted(this.state.matrix, corner, corner)
      return { left: x, right: x, top: y, bottom: y }
    })
    this.pictures.push({ ...boxAround(corners), ...(this.drawn === this.printed && { after: this.printed.length }) })
  }

  private save(matrix: Matrix | null) {
    this.saved.push(this.state)
    this.state = { ...this.state, matrix: times(this.state.matrix, matrix) }
  }

  private restore() {
    this.state = this.saved.pop() ?? this.state
  }

  private startLine(matrix: Matrix) {
    this.text = this.line = matrix
  }

  private show(shown: Shown) {
    const { matrix, size, spacing, wordSpacing, scale, mode } = this.state
    const [, , , tall = 0, left = 0, bottom = 0] = times(matrix, this.text)
    const advance =
      typeof shown === 'number'
        ? (-shown * size) / 1000
        : (shown.width * size) / 1000 + spacing + (shown.isSpace ? wordSpacing : 0)
    this.text = shifted(this.text, advance * scale, 0)
    const [height, right = left] = [Math.abs(tall * size), times(matrix, this.text)[4]]
    if (typeof shown === 'number' || mode === invisible || height < 1 || this.drawn.length >= mostGlyphs) return
    const last = this.drawn.at(-1)
    if (last && /^\p{M}+$/u.test(shown.unicode)) last.text += shown.unicode
    else if (shown.unicode.trim() !== '')
      this.drawn.push({ text: shown.unicode, left, right, top: bottom - height, bottom, joined: !this.afterSpace })
    this.afterSpace = shown.unicode === ' '
  }
}

const isDigit = ({ text }: Word) => /\d$/.test(text)

/** Joins glyphs. Digits are words of their own, because a stamp may replace them. */
function wordsOf(glyphs: Word[]): Word[] {
  const words: Word[] = []
  for (const row of rowsOf(glyphs, 0.1)) {
    row.forEach((glyph, i) => {
      const [before, word] = [row[i - 1], words.at(-1)]
      const near = heightOf(glyph) * 0.13
      if (before?.text === glyph.text && Math.abs(glyph.left - before.left) < near / 2) return // drawn twice, as bold
      // A space in condensed text is narrow, but one that takes no room at all parts nothing.
      const joined = before !== undefined && glyph.left - before.right < (glyph.joined ? near : near / 4)
      if (!word || !joined || isDigit(word) !== isDigit(glyph)) words.push({ ...glyph, joined })
      else Object.assign(word, boxAround([word, glyph]), { text: word.text + glyph.text })
    })
  }
  return words
}

/** A number or a day is one short line. A signer's name and an arrival stamp are not the document's own words. */
function stampsIn(glyphs: Word[]): Word[] {
  const text = glyphs.map((glyph) => glyph.text).join('')
  const isStamp = text.length <= 40 && /\d/.test(text) && !/ký|đến|\d:\d/i.test(text.normalize('NFC'))
  return isStamp && rowsOf(glyphs, 0.5).length === 1 ? wordsOf(glyphs).map((word) => ({ ...word, stamped: true })) : []
}

type Drawn = {
  printed: Word[]
  stamps: Word[]
  pictures: Box[]
  /** Pictures cover most of the page, as a scan's do, whether it is in one piece or in strips. */
  pictured: boolean
}

export async function wordsOn(page: PDFPageProxy): Promise<Drawn> {
  const { fnArray, argsArray } = await page.getOperatorList()
  const { transform, width, height } = page.getViewport({ scale: 1 })
  const pen = new Pen(transform)
  fnArray.forEach((operation, i) => pen.operations[operation]?.(...((argsArray[i] ?? []) as never[])))
  const shareOf = (box: Box) => ((box.right - box.left) * heightOf(box)) / (width * height)
  const own = pen.pictures.filter(({ after }) => after !== undefined)
  // Some scanners hide their own OCR's text by painting the picture over it.
  const hidden = own.find((picture) => shareOf(picture) > 0.9)?.after ?? 0
  return {
    printed: wordsOf(pen.printed.slice(hidden)),
    stamps: pen.annotations.flatMap(stampsIn),
    pictures: pen.pictures,
    pictured: own.reduce((sum, picture) => sum + shareOf(picture), 0) > 0.6,
  }
}
