// Opens and draws PDFs with pdf.js. It is large, so import this file and read.ts only with `import()`.
// The legacy build also runs in the older browsers that offices have, and in the desktop window.
import {
  AnnotationMode,
  getDocument,
  PDFWorker,
  VerbosityLevel,
  type PDFDocumentProxy,
  type PDFPageProxy,
} from 'pdfjs-dist/legacy/build/pdf.mjs'
import { sleep } from '../../../base/api/sleep'

export type Pdf = PDFDocumentProxy

export class TooSlow extends Error {}

/** A picture's longer side, in pixels. */
const side = { screen: 1500, ocr: 2500, head: 2500 }
/** How much of a page's height the picture of its head has. */
export const headShare = 1 / 3
/** A page scanned at 600 dpi has 35 million. */
const mostPixels = 40_000_000

/** Outside a browser, pdf.js parses in the calling thread. */
const newThread = () =>
  typeof Worker === 'undefined' ? undefined : new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })

/** Gives up with `TooSlow` when `signal` is aborted. A file's scripts are never run, and nothing is fetched. */
export async function withPdf<T>(
  file: Blob,
  signal: AbortSignal,
  work: (pdf: Pdf) => Promise<T>,
  onTooLarge?: () => void,
): Promise<T> {
  const data = new Uint8Array(await file.arrayBuffer())
  const port = newThread()
  port?.addEventListener('message', (event) => event.data === 'too large' && onTooLarge?.())
  const task = getDocument({
    data,
    ...(port && { worker: PDFWorker.create({ port, verbosity: VerbosityLevel.WARNINGS }) }),
    isEvalSupported: false,
    useWasm: false,
    useSystemFonts: true,
    maxImageSize: mostPixels,
    verbosity: 0,
  })
  const stopped = new Promise<never>((_, reject) => {
    if (signal.aborted) reject(new TooSlow())
    signal.addEventListener('abort', () => reject(new TooSlow()))
  })
  try {
    return await Promise.race([stopped, task.promise.then(work)])
  } finally {
    // A thread that hangs would never answer, so it gets only a moment to free its fonts.
    const moment = sleep(1000)
    void Promise.race([Promise.allSettled([task.destroy()]), moment]).then(() => port?.terminate())
  }
}

type Canvases = { create: (width: number, height: number) => { canvas: HTMLCanvasElement } }

/** Returns a page as the address of a JPEG picture. That for `ocr` leaves out stamps and signatures. */
export async function drawPage(pdf: Pdf, number: number, use: keyof typeof side): Promise<string> {
  const page = await pdf.getPage(number)
  const picture = await render(pdf, page, use)
  page.cleanup() // A long scan's decoded pictures would fill the memory.
  return picture
}

async function render(pdf: Pdf, page: PDFPageProxy, use: keyof typeof side): Promise<string> {
  const { width, height } = page.getViewport({ scale: 1 })
  const viewport = page.getViewport({ scale: side[use] / Math.max(width, height) })
  const drawn = viewport.height * (use === 'head' ? headShare : 1)
  const { canvas } = (pdf.canvasFactory as Canvases).create(Math.ceil(viewport.width), Math.ceil(drawn))
  const annotationMode = use === 'ocr' ? AnnotationMode.DISABLE : AnnotationMode.ENABLE
  // Drawing for the screen would pause while the tab is hidden.
  await page.render({ canvas, viewport, annotationMode, intent: use === 'screen' ? 'display' : 'print' }).promise
  if (use === 'head') removeColours(canvas)
  return canvas.toDataURL('image/jpeg', 0.9)
}

/** The node takes red ink for a seal, and wipes it out before OCR. But a stamped number may be red too. */
function removeColours(canvas: HTMLCanvasElement) {
  const pen = canvas.getContext('2d')
  if (pen === null) return
  pen.globalCompositeOperation = 'saturation'
  pen.fillStyle = 'black'
  pen.fillRect(0, 0, canvas.width, canvas.height)
}

export type Drawing = {
  picture: string
  number: number
  pages: number
  /** In points. */
  width: number
  height: number
  /** One of the page's pictures couldn't be decoded, such as one in JPEG 2000. */
  incomplete: boolean
  /** One has more than `mostPixels`, and was left out. */
  tooLarge: boolean
}

const pageLimitMs = 60_000

/** Keeps a file open while a person turns its pages, since starting pdf.js takes seconds on an old PC. */
export class Viewer {
  private readonly file: Blob
  private picturesLeftOut = 0
  private opened: { stop: AbortController; pdf: Promise<Pdf>; ended: Promise<never> } | undefined

  constructor(file: Blob) {
    this.file = file
  }

  /** A page that takes too long closes the file, and the next one opens it again. */
  async draw(number: number): Promise<Drawing> {
    const opened = (this.opened ??= this.open())
    const { pdf, ended } = opened
    const drawing = pdf.then(async (document) => {
      const before = this.picturesLeftOut
      return { ...(await drawingOf(document, number)), tooLarge: this.picturesLeftOut > before }
    })
    // Pages take turns, because pdf.js doesn't say on which one it has left a picture out.
    opened.pdf = Promise.allSettled([drawing]).then(() => pdf)
    const timer = setTimeout(() => this.close(), pageLimitMs)
    try {
      return await Promise.race([ended, drawing])
    } finally {
      clearTimeout(timer)
    }
  }

  close() {
    this.opened?.stop.abort()
    this.opened = undefined
  }

  private open() {
    const stop = new AbortController()
    let lend: (pdf: Pdf) => void
    const pdf = new Promise<Pdf>((resolve) => (lend = resolve))
    const hold = (opened: Pdf) => new Promise<never>(() => lend(opened))
    return { stop, pdf, ended: withPdf(this.file, stop.signal, hold, () => this.picturesLeftOut++) }
  }
}

async function drawingOf(pdf: Pdf, number: number): Promise<Omit<Drawing, 'tooLarge'>> {
  const page = await pdf.getPage(number)
  const { width, height } = page.getViewport({ scale: 1 })
  const picture = await render(pdf, page, 'screen')
  const incomplete = [...page.objs, ...page.commonObjs].some(([, decoded]) => decoded === null)
  page.cleanup()
  return { picture, number, pages: pdf.numPages, width, height, incomplete }
}
