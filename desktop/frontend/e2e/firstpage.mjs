// Weighs an officer's first page, as a browser with an empty cache loads it. docs/benchmarks.md has the figures.
import { deepEqual, ok } from 'node:assert/strict'
import { once } from 'node:events'
import { get } from 'node:http'
import { buffer } from 'node:stream/consumers'
import { gunzipSync } from 'node:zlib'
import * as as from './officer.mjs'
import { silenceEvents } from './reads.mjs'

const budget = { requests: 12, files: 12, bytesWithoutFonts: 480_000, bytesOfFonts: 105_000 }

/** One text of the frame and one of the first page itself. */
const english = ["A part of the page couldn't be loaded.", 'Unfinished']

const bytesOf = (files) => files.reduce((sum, { bytes }) => sum + bytes, 0)
const englishIn = (files) => english.filter((text) => files.some(({ body }) => body.includes(text)))

/** Fetches a file again, since the browser may still be loading it. `bytes` is its size as the node sends it. */
async function weigh(url) {
  const [response] = await once(get(url, { headers: { 'Accept-Encoding': 'gzip' } }), 'response')
  const sent = await buffer(response)
  return { url, bytes: sent.length, body: response.headers['content-encoding'] === 'gzip' ? gunzipSync(sent) : sent }
}

/** Runs before the page's scripts, and lists what it asks the node until the frame that paints its first row. */
function listFirstRequests() {
  const { fetch } = globalThis
  const asked = []
  globalThis.fetch = (request, options) => {
    asked.push(/v0\/([^?]*)/.exec(request.url ?? request)?.[1])
    return fetch(request, options)
  }
  globalThis.firstRequests = (async () => {
    while (document.querySelector('[data-task]') === null) await new Promise(globalThis.requestAnimationFrame)
    return asked.toSorted()
  })()
}

/** Opens the first page in a new browser profile, with the session of `office`. */
export async function weighFirstPage(office) {
  const desk = await as.openBeside(office)
  const { page } = desk
  const urls = new Set()
  const unanswered = new Set()
  page.on('request', (request) => {
    unanswered.add(request)
    if (!request.url().includes('/api/')) urls.add(request.url())
  })
  page.on('response', (response) => unanswered.delete(response.request()))
  page.on('requestfailed', (request) => unanswered.delete(request))

  await page.addInitScript(silenceEvents)
  await page.addInitScript(listFirstRequests)
  await page.goto(desk.base)
  await page.locator('[data-task]').first().waitFor()
  const requests = await page.evaluate(() => globalThis.firstRequests)
  console.log(`# the first row waits for ${requests.length} requests`)
  ok(requests.length <= budget.requests, `too many requests before the first row: ${requests.join(' ')}`)
  const pending = async () => {
    await page.evaluate(() => new Promise((resolve) => globalThis.requestIdleCallback(() => resolve())))
    return unanswered.size
  }
  await as.until('unanswered requests', pending, (n) => n === 0)
  urls.add(await page.locator('link[rel="icon"]').evaluate((link) => link.href)) // A headless browser skips it.

  const files = await Promise.all([...urls].map(weigh))
  const fonts = bytesOf(files.filter(({ url }) => url.endsWith('.woff2')))
  const others = bytesOf(files) - fonts
  console.log(`# the first page: ${files.length} files, ${others} bytes, and ${fonts} bytes of fonts`)
  const list = files.map(({ url, bytes }) => `${bytes} ${url}`).join('\n')
  ok(files.length <= budget.files, `too many files:\n${list}`)
  ok(others <= budget.bytesWithoutFonts && fonts <= budget.bytesOfFonts, `too many bytes:\n${list}`)
  deepEqual(englishIn(files), [])

  await as.speak(desk, 'English')
  await page.getByRole('link', { name: 'Dossiers' }).first().waitFor()
  deepEqual(englishIn(await Promise.all([...urls].map(weigh))), english)
  deepEqual(desk.faults, [])
  await page.context().close()
}
