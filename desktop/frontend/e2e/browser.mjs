// The browser in which stories are played. CHROMIUM names it; without that, Debian's.
import { deepEqual } from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { chromium } from 'playwright-core'
import { startDemo } from './demo.mjs'
import { openOffice } from './officer.mjs'

const debians = ['/usr/bin/chromium-headless-shell', '/usr/bin/chromium']
const flags = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
]

const program = { executablePath: process.env.CHROMIUM || debians.find(existsSync), args: flags }

export const launch = () => chromium.launch(program)

/** Starts a browser whose storage is in a folder, and so outlasts it. */
export const launchProfile = (folder, options) => chromium.launchPersistentContext(folder, { ...program, ...options })

/** Starts a demo with a large province, and gives `play` its page and a way to play a scene there. */
export async function atProvince(demoFlags, play) {
  const demo = await startDemo(process.env.VUNGXA, demoFlags, 15 * 60_000)
  let browser
  try {
    console.log(`# the demo was ready after ${Math.round(performance.now() / 1000)} s`)
    browser = await launch()
    const province = await openOffice(browser, demo.nodes.province)
    let n = 0
    await play(province, async (name, run) => {
      n++
      await run().finally(
        () => process.env.PICTURES && province.page.screenshot({ path: join(process.env.PICTURES, `${n}.png`) }),
      )
      console.log(`ok ${n} - ${name}`)
    })
    deepEqual(province.faults, [])
  } catch (error) {
    console.error(demo.said.join(''))
    throw error
  } finally {
    await browser?.close()
    await demo.stop()
  }
}
