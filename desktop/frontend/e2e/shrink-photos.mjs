// Attaches every JPEG of a folder through the page, and saves what the node stored beside it as NAME.small.
// If the folder has a paper.json with `lines` and `modules`, that paper is photographed first, as paper.jpg.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { launch } from './browser.mjs'
import { attachPhoto, openAnyRecord, photograph } from './camera.mjs'
import { startDemo } from './demo.mjs'
import { openOffice, signInByLink } from './officer.mjs'

const inFolder = (name) => join(process.argv[2], name)
const demo = await startDemo(process.env.VUNGXA)
let browser
try {
  browser = await launch()
  const box = await openOffice(browser, demo.nodes.box)
  await signInByLink(box)
  await openAnyRecord(box)
  if (existsSync(inFolder('paper.json'))) {
    const { lines, modules } = JSON.parse(readFileSync(inFolder('paper.json'), 'utf8'))
    writeFileSync(inFolder('paper.jpg'), await photograph(box.page, lines, modules))
  }
  for (const name of readdirSync(inFolder('.')).filter((name) => /\.jpe?g$/i.test(name))) {
    const photo = readFileSync(inFolder(name))
    const small = await attachPhoto(box.page, name, photo)
    writeFileSync(inFolder(`${name}.small`), small)
    console.log(`${name}: ${small.length} of ${photo.length} bytes`)
  }
} finally {
  await browser?.close()
  await demo.stop()
}
