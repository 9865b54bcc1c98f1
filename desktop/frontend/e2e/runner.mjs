// Runs an end-to-end test in a real browser, on the demo's box, laptop and province. VUNGXA names the program.
//
// Prints a TAP line for each step, then "N passed, N failed". A failed step leaves pictures of all pages, and with
// PICTURES=DIR every step does.
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { launch } from './browser.mjs'
import { startDemo } from './demo.mjs'
import * as as from './officer.mjs'

export const binary = process.env.VUNGXA
if (!binary) {
  console.error('VUNGXA must name the vungxa binary, for example VUNGXA=bin/vungxa')
  process.exit(2)
}
// Under the memory limit of a small box, a node spends almost half of its time collecting garbage.
process.env.GOGC ??= '400'
process.env.GOMEMLIMIT ??= '1GiB'
// An office that a test founds would ask for the time under a developer's foreign time zone.
process.env.TZ ??= 'UTC'

const failures = join(import.meta.dirname, 'failures')

const signIn = [
  'sign in on the box, the laptop and the province by one-time links',
  async ({ box, laptop, province }) => {
    // The demo starts with thousands of records to sync. Later steps have shorter waits, which this would use up.
    for (const office of [box, laptop]) {
      await as.signInByLink(office)
      await as.until(
        `the first sync of the ${office.node.role}`,
        () => as.unsent(office),
        (n) => n === 0,
        600_000,
      )
    }
    await as.signInByLink(province)
  },
]

/** Throws if a page has asked another host for anything, or has met an error. */
export function checkFaults(offices) {
  const faults = Object.values(offices).flatMap(({ node, faults }) => faults.map((fault) => `${node.role}: ${fault}`))
  if (faults.length > 0) throw new Error(faults.join('\n'))
}

const noFaults = ['no page asked another host for anything or met an error', checkFaults]

export async function takePictures(offices, number, folder) {
  await mkdir(folder, { recursive: true })
  for (const [role, { page }] of Object.entries(offices)) {
    const path = join(folder, `${number}-${role}.png`)
    await page.screenshot({ path })
    console.log(`# picture: ${path}`)
  }
}

/** Prints what each page shows, since continuous integration keeps only the log. The demo's people are made up. */
async function describePages(offices) {
  for (const [role, { page, faults = [] }] of Object.entries(offices)) {
    const shown = await page
      .evaluate(() => {
        const { activeElement, body } = globalThis.document
        const focus = activeElement?.getAttribute('name') ?? activeElement?.tagName
        const text = (body.querySelector('main') ?? body).innerText.replace(/\s+/g, ' ').slice(0, 2000)
        return `has the focus on ${focus}, and shows: ${text}`
      })
      .catch((error) => `doesn't answer: ${error.message}`)
    console.log(`# the ${role} at ${new URL(page.url()).pathname} ${shown}`)
    for (const fault of faults) console.log(`# the ${role} has met: ${fault}`)
  }
}

/** Waits until Vietnam's midnight is over if it is near, so that "today" means one day throughout a step. */
async function passMidnight() {
  const dayMs = 86_400_000
  const leftMs = dayMs - ((Date.now() + 7 * 3_600_000) % dayMs)
  if (leftMs > 3 * 60_000) return
  console.log(`# waiting ${Math.round(leftMs / 1000)} s for midnight in Vietnam`)
  await pause(leftMs + 1000)
}

/** Runs the steps in order. A step that fails ends the run. */
async function play(steps, offices) {
  const count = { passed: 0, failed: 0 }
  for (const [i, [name, run]] of steps.entries()) {
    const number = i + 1
    await passMidnight()
    const begin = performance.now()
    try {
      await run(offices)
      console.log(`ok ${number} - ${name} (${((performance.now() - begin) / 1000).toFixed(1)} s)`)
      if (process.env.PICTURES) await takePictures(offices, number, process.env.PICTURES)
      count.passed++
    } catch (error) {
      console.log(`not ok ${number} - ${name}`)
      console.log(String(error.stack ?? error).replace(/^/gm, '# '))
      const own = Object.values(offices).map(({ page }) => page)
      const all = own[0]
        .context()
        .browser()
        .contexts()
        .flatMap((context) => context.pages())
      const others = all.filter((page) => !own.includes(page)).map((page, n) => [`other${n}`, { page }])
      const open = { ...offices, ...Object.fromEntries(others) }
      await describePages(open)
      await takePictures(open, number, failures)
      count.failed++
      break
    }
  }
  return count
}

/**
 * Signs in on a new demo, runs the test's steps, checks that no page met an error, and sets the exit code.
 * A step is a name and a function of {box, laptop, province}.
 */
export async function runTest(ownSteps) {
  const steps = [signIn, ...ownSteps, noFaults]
  console.log(`1..${steps.length}`)
  const demo = await startDemo(binary)
  let browser, count
  try {
    browser = await launch()
    const offices = {}
    for (const role of ['box', 'laptop', 'province']) offices[role] = await as.openOffice(browser, demo.nodes[role])
    count = await play(steps, offices)
  } finally {
    await browser?.close()
    await demo.stop()
  }
  console.log(`${count.passed} passed, ${count.failed} failed`)
  process.exitCode = count.failed === 0 ? 0 : 1
}
