// The whole size of the test in pages.mjs, on a demo of its own. `make pages` runs it, and it writes bin/gallery.html.
// With ONLY=PATTERN it inspects the pages whose names match, and with PICTURES=DIR it also saves each picture there.
// ROLES=province,front visits only the pages of those roles and bodies, which is much quicker.
import { join } from 'node:path'
import { launch } from './browser.mjs'
import { startDemo } from './demo.mjs'
import { newGallery } from './gallery.mjs'
import { checkPages } from './pages.mjs'

const gallery = newGallery(process.env.PICTURES || undefined)
const demo = await startDemo(process.env.VUNGXA, ['--tour'])
let browser
try {
  browser = await launch()
  await checkPages(browser, demo.tour, {
    gallery,
    only: new RegExp(process.env.ONLY ?? ''),
    onlyRoles: process.env.ROLES?.split(','),
  })
  console.log("1..1\nok 1 - every page of each role fits a laptop's screen")
} finally {
  await browser?.close()
  await demo.stop()
  await gallery.write(join(import.meta.dirname, '../../../bin/gallery.html'))
}
