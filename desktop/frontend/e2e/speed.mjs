// Times the page of a running office with a slowed processor: node speed.mjs URL OFFICER, and the password on stdin.
// Each figure is the median of ROUNDS loads of the page. PROFILES names a folder for each step's processor profile.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { launch } from './browser.mjs'

const [base, officer] = [process.argv[2].replace(/\/$/, ''), process.argv[3]]
const { SLOWDOWN = 4, ROUNDS = 5, PROFILES } = process.env
const keyDelayMs = 200

/** Runs in the page before its own scripts. */
function addStopwatches() {
  const frame = () => new Promise((resolve) => globalThis.requestAnimationFrame(() => setTimeout(resolve)))
  globalThis.painted = async (selector) => {
    while (globalThis.document.querySelector(selector) === null) await frame()
    await frame()
    return performance.now()
  }
  globalThis.firstPage = globalThis.painted('main:has([data-heap]):not(:has([data-reading]))')
  globalThis.keys = [] // from each press to the next paint
  const observer = new globalThis.PerformanceObserver((list) =>
    globalThis.keys.push(...list.getEntriesByName('keydown').map(({ duration }) => duration)),
  )
  observer.observe({ type: 'event', durationThreshold: 16 })
}

const click = (page, target, awaited) =>
  page.evaluate(
    async ([from, to]) => {
      const began = performance.now()
      globalThis.document.querySelector(from).click()
      return (await globalThis.painted(to)) - began
    },
    [target, awaited],
  )

async function slowestKey(page, input, text) {
  await page.evaluate((name) => {
    globalThis.document.querySelector(`input[name="${name}"]`).focus()
    globalThis.keys = []
  }, input)
  await page.keyboard.type(text, { delay: keyDelayMs })
  await page.waitForTimeout(2 * keyDelayMs)
  return page.evaluate(() => Math.max(16, ...globalThis.keys))
}

const steps = {
  async start(page) {
    await page.goto(base, { waitUntil: 'commit' })
    return page.evaluate(() => globalThis.firstPage)
  },
  // This ends when the rows on the screen are painted. Those below follow.
  list: (page) => click(page, 'nav a[href="/c/dossiers"]', 'main [data-total] [data-row]'),
  dossier: (page) => click(page, 'main [data-row]', 'main [data-files]'),
  today: (page) => click(page, 'nav a[href="/"]', 'main:has([data-heap]):not(:has([data-reading]))'),
  search: (page) => slowestKey(page, 'find', 'nguyen van'),
  reception: (page) => click(page, 'main button[aria-keyshortcuts="n"]', 'input[name="procedure"]'),
  procedure: (page) => slowestKey(page, 'procedure', 'khai sinh'),
  async name(page) {
    await page.keyboard.press('Enter')
    await page.evaluate(() => globalThis.painted('[data-due]:not([data-due=""])'))
    await page.waitForTimeout(1000)
    return slowestKey(page, 'person-name', 'nguyen van')
  },
}

async function signIn(page) {
  await page.goto(base)
  const who = page.locator('[name="officer"]')
  // An unprotected office offers a list of its officers.
  if ((await who.getAttribute('type')) === 'hidden') {
    await page.getByRole('combobox').click()
    await page.locator(`[role="option"][value="${officer}"]`).click()
  } else await who.fill(officer)
  await page.locator('[name="password"]').fill(readFileSync(0, 'utf8').trim())
  await page.keyboard.press('Enter')
  await page.locator('main [data-heap]').first().waitFor()
}

async function profiled(tools, name, step) {
  if (PROFILES === undefined) return step()
  await tools.send('Profiler.enable')
  await tools.send('Profiler.start')
  const ms = await step()
  writeFileSync(join(PROFILES, `${name}.cpuprofile`), JSON.stringify((await tools.send('Profiler.stop')).profile))
  return ms
}

const browser = await launch()
try {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, locale: 'vi-VN' })
  await signIn(page)
  await page.addInitScript(addStopwatches)
  const tools = await page.context().newCDPSession(page)
  await tools.send('Emulation.setCPUThrottlingRate', { rate: Number(SLOWDOWN) })
  const times = Object.fromEntries(Object.keys(steps).map((name) => [name, []]))
  for (let round = 0; round < ROUNDS; round++) {
    await tools.send('Network.clearBrowserCache') // as after an update
    for (const [name, step] of Object.entries(steps)) {
      times[name].push(Math.round(await profiled(tools, name, () => step(page))))
      await page.waitForTimeout(1500) // She looks at the page before she goes on.
    }
    await page.getByRole('button', { name: 'Nhập lại từ đầu' }).click()
    await page.waitForTimeout(1500)
  }
  for (const [name, all] of Object.entries(times))
    console.log(`${name}: ${all.toSorted((a, b) => a - b)[all.length >> 1]} ms, of ${all.join(' ')}`)
} finally {
  await browser.close()
}
