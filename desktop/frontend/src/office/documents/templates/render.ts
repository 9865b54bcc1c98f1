// Draws a Word file with docx-preview. Only WordSheets loads this module, and only when it has a file to show.
import { parseAsync, renderDocument, type Options } from 'docx-preview'

const options: Partial<Options> = {
  inWrapper: false,
  ignoreFonts: true, // The page's policy allows no font from a file.
  renderAltChunks: false, // They are pieces of HTML.
  useBase64URL: true, // Object URLs would stay in memory after each redrawing.
}

const sheetStyle = `
  html { overflow: hidden }
  body { margin: 0; width: max-content; font-family: 'Times New Roman', 'Liberation Serif', serif }
  section.docx { background: white; color: black; outline: 1px solid #d5dbe3; margin: 1px 1px 16px }
  section.docx:last-of-type { margin-bottom: 1px }
  /* Shading is taller than its line, and would hide the dots below the letters of the line above. */
  span[style*='background-color'] { mix-blend-mode: multiply }`

/** Returns the file's style sheets and pages. Its links lead nowhere. */
export async function draw(file: Uint8Array | Blob): Promise<Node[]> {
  const holder = document.createElement('div')
  holder.append(...(await renderDocument(await parseAsync(file, options), options)))
  for (const link of holder.querySelectorAll('a')) link.removeAttribute('href')
  holder.appendChild(document.createElement('style')).textContent = sheetStyle
  return [...holder.childNodes]
}
