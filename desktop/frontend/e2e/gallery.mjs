// Collects pictures of pages and dialogs in one HTML file, so that a person can look through them all.
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { laptop, settled } from './layout.mjs'

/** A longer page is shown down to here, since the rest is more of the same rows. */
const mostHeight = 1100

const escape = (text) => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`)

/** Takes a picture of the page, in a window that is as high as what scrolls in it. */
async function photograph(page) {
  const hidden = await page.evaluate(() => {
    const frames = [...document.querySelectorAll('[role="dialog"]')]
    if (frames.length === 0) frames.push(document.documentElement, ...document.querySelectorAll('main'))
    return Math.max(...frames.map((frame) => frame.scrollHeight - frame.clientHeight))
  })
  // The test of the focus rings opens lists of choices, and moves on too quickly for them to close.
  await page.locator('main input[aria-haspopup][data-expanded]:not(:focus)').evaluateAll((inputs) =>
    inputs.forEach((input) => {
      input.focus({ preventScroll: true })
      input.blur()
    }),
  )
  await page.setViewportSize({ ...laptop, height: Math.min(laptop.height + hidden, mostHeight) })
  await settled(page)
  // A button that was pressed on an earlier page may have left a message.
  await page.locator('[data-toasts] > *').evaluateAll((all) => all.forEach((toast) => (toast.style.display = 'none')))
  const picture = await page.screenshot({ animations: 'disabled' })
  await page.setViewportSize(laptop)
  return picture
}

const figure = ({ name, picture, faults }) => `<figure id="${escape(name)}">
<figcaption><a href="#${escape(name)}">${escape(name)}</a>
${faults.map((fault) => `<strong>${escape(fault)}</strong>`).join('\n')}</figcaption>
<img alt="" loading="lazy" src="data:image/png;base64,${picture.toString('base64')}">
</figure>`

const htmlOf = (entries) => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<title>Vùng Xa: every page</title>
<style>
  body { margin: 24px; font: 16px system-ui; background: #eee }
  figure { margin: 0 0 32px }
  img { width: ${laptop.width}px; max-width: 100%; margin-top: 6px; border: 1px solid #999 }
  strong { display: block; color: #b00 }
</style>
<h1>${entries.length} pages, dialogs and empty states</h1>
${entries.map(figure).join('\n')}
</html>
`

/** With a `folder`, each picture is also saved there as NAME.png. */
export function newGallery(folder) {
  const entries = new Map()
  return {
    /** Keeps the first picture of each `look`, and any other that has faults. */
    async add(page, { look, name, faults }) {
      if (entries.has(look) && faults.length === 0) return
      const picture = await photograph(page)
      entries.set(entries.has(look) ? name : look, { name, picture, faults })
      if (folder === undefined) return
      await mkdir(folder, { recursive: true })
      await writeFile(join(folder, `${name}.png`), picture)
    },
    async write(file) {
      await writeFile(file, htmlOf([...entries.values()]))
      console.log(`# The gallery has ${entries.size} pictures: ${file}`)
    },
  }
}
