// The thread in which pdf.js parses a file, so that the page can end it if that takes too long.
import 'pdfjs-dist/legacy/build/pdf.worker.mjs'
