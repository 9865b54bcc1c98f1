// The whole size of the test in pages.mjs, on a demo of its own. `make pages` runs it.
import { launch } from './browser.mjs'
import { startDemo } from './demo.mjs'
import { checkPages } from './pages.mjs'

const demo = await startDemo(process.env.VUNGXA, ['--tour'])
let browser
try {
  browser = await launch()
  await checkPages(browser, demo.tour, { whole: true })
  console.log("1..1\nok 1 - every page of each role fits a laptop's screen")
} finally {
  await browser?.close()
  await demo.stop()
}
