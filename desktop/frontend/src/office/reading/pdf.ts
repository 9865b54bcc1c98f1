// Opens and draws PDFs with pdf.js. It is large, so import this file and read.ts only with `import()`.
// The legacy build also runs in the older browsers that offices have, and in the desktop window.
import { AnnotationMode, getDocument, PDFWorker, type PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs'
import { sleep } from '../../base/api/sleep'

export type Pdf = PDFDocumentProxy

export class TooSlow extends Error {}

/** A picture's longer side, in pixels. */
const side = { screen: 1500, ocr: 2500 }
/** A page scanned at 600 dpi has 35 million. */
const mostPixels = 40_000_000

/** Outside a browser, pdf.js parses in the calling thread. */
const newThread = () =>
  typeof Worker === 'undefined' ? undefined : new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })

/** Gives up with `TooSlow` when `signal` is aborted. A file's scripts are never run, and nothing is fetched. */
export async function withPdf<T>(file: Blob, signal: AbortSignal, work: (pdf: Pdf) => Promise<T>): Promise<T> {
  const data = new Uint8Array(await file.arrayBuffer())
  const port = newThread()
  const task = getDocument({
    data,
    ...(port && { worker: PDFWorker.create({ port }) }),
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

/** Returns a page as the address of a JPEG picture. That for OCR leaves out stamps and signatures. */
export async function drawPage(pdf: Pdf, number: number, use: keyof typeof side): Promise<string> {
  const page = await pdf.getPage(number)
  const { width, height } = page.getViewport({ scale: 1 })
  const viewport = page.getViewport({ scale: side[use] / Math.max(width, height) })
  const { canvas } = (pdf.canvasFactory as Canvases).create(Math.ceil(viewport.width), Math.ceil(viewport.height))
  const annotationMode = use === 'ocr' ? AnnotationMode.DISABLE : AnnotationMode.ENABLE
  // Drawing for the screen would pause while the tab is hidden.
  await page.render({ canvas, viewport, annotationMode, intent: use === 'ocr' ? 'print' : 'display' }).promise
  page.cleanup() // A long scan's decoded pictures would fill the memory.
  return canvas.toDataURL('image/jpeg', 0.9)
}
