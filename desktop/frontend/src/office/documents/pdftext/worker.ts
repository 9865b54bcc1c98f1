// The thread in which pdf.js parses a file, so that the page can end it if that takes too long.
import 'pdfjs-dist/legacy/build/pdf.worker.mjs'

// A warning is all that pdf.js gives for a picture above its limit. The scene "photos" notices if its wording changes.
console.warn = (warning: unknown) => {
  if (String(warning).includes('exceeded maximum allowed size')) postMessage('too large')
}
