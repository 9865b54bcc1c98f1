// Made-up texts of law, for the scene and for the gallery.
import { join } from 'node:path'

/** A decision on ferries, which lacks its third article. */
export const decision = join(import.meta.dirname, 'ferries.docx')

/** A text as 1.2.0 saves it, without effects by article. */
export const earlierText = {
  number: '30/2026/QĐ-UBND',
  title: 'Văn bản giả định bãi bỏ một điều',
  in_force: '2026-06-01',
  amends: ['12/2026/QĐ-UBND'],
  articles: [{ number: '1', text: 'Bãi bỏ Điều 2 của Quyết định số 12/2026/QĐ-UBND.' }],
}
