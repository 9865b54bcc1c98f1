// Stands in for Tesseract, which the end-to-end tests run.
import { vi } from 'vitest'
import type { Ocr } from '../office/documents/pdftext/read'
import { size, type Run } from './pdf'

/** What OCR gives for some runs: boxes that fit the ink, so a word with a dot below reaches further down. */
export const seeing = (runs: Run[], height = 842): Ocr =>
  vi.fn<Ocr>().mockResolvedValue(
    runs.flatMap(([left, baseline, text]) =>
      [...text.matchAll(/\S+/g)].map(({ 0: word, index }) => ({
        text: word.replace('Đ', 'Ð'),
        left: (left + (index * size) / 2) / 595,
        right: (left + ((index + word.length) * size) / 2) / 595,
        top: (baseline - size) / height,
        bottom: (baseline + (word.normalize('NFD').includes('\u0323') ? 5 : 0)) / height,
      })),
    ),
  )
