// Counts what a page reads from its node. docs/benchmarks.md has the budget.
import { deepEqual, equal, ok } from 'node:assert/strict'
import * as as from './officer.mjs'

const budgetBytes = 20_000
/** This is longer than the page gathers events. */
const quietMs = 2_000

/** A request is one read, or carries several. */
function askedBy(request) {
  const { pathname, search } = new URL(request.url())
  const body = request.postDataJSON()
  const reads = pathname.endsWith('/reads') ? body.reads : [{ path: pathname + search, search: body }]
  return reads.map((read) => `${read.path} ${JSON.stringify(read.search ?? null)}`)
}

/** Runs in the page, and returns the bytes of the node's answers since its last call. */
function takeBytes() {
  const answers = performance.getEntriesByType('resource').filter(({ name }) => name.includes('/api/'))
  performance.clearResourceTimings()
  return answers.reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0)
}

/** Opens a tab with the session of `office`, in which nothing is read by a timer. */
async function openWatched(office) {
  const desk = await as.openBeside(office)
  await desk.page.addInitScript(() => (globalThis.setInterval = () => 0))
  const reads = []
  let lastMs = 0
  const unanswered = new Set()
  desk.page.on('request', (request) => {
    const [, path] = request.url().split('/api/v0/')
    if (path === undefined || path === 'events') return
    reads.push(...askedBy(request))
    unanswered.add(request)
  })
  const ended = (request) => unanswered.delete(request) && (lastMs = performance.now())
  desk.page.on('requestfinished', ended).on('requestfailed', ended)
  /** Returns the reads since the last call and their bytes, once there are some and the page has come to rest. */
  const settled = async () => {
    const rests = async () => {
      await desk.page.evaluate(() => new Promise((resolve) => globalThis.requestIdleCallback(() => resolve())))
      return reads.length > 0 && unanswered.size === 0 && performance.now() - lastMs > quietMs
    }
    await as.until('the page at rest', rests, Boolean)
    return { asked: reads.splice(0), bytes: await desk.page.evaluate(takeBytes) }
  }
  return { ...desk, settled }
}

async function save(colleague, register, values) {
  const url = `${colleague.base}/api/v0/collections/${register}/records`
  const answer = await colleague.page.request.post(url, {
    headers: await as.sessionHeaders(colleague),
    data: { values },
  })
  equal(answer.status(), 201, await answer.text())
}

/** An event, or a stream that opens late, would rightly have the page ask again. This stream is open and silent. */
export function silenceEvents() {
  const send = globalThis.fetch
  globalThis.fetch = async (url, init) =>
    url === '/api/v0/events' ? new Response(new ReadableStream()) : send(url, init)
}

export async function checkFirstReads(office) {
  const { page, base, settled } = await openWatched(office)
  await page.addInitScript(silenceEvents)
  await page.goto(base)
  await page.locator('[data-heap]').first().waitFor()
  const { asked } = await settled()
  console.log(`# the first page: ${asked.length} reads`)
  deepEqual(
    asked.filter((one, i) => asked.indexOf(one) < i),
    [],
  )
  await page.context().close()
}

export async function checkReadsAfterSaves(office, colleague) {
  const desk = await openWatched(office)
  const { page, base, settled } = desk
  const weigh = async (path, drawn, register, values) => {
    await page.goto(base + path)
    await page.locator(drawn).first().waitFor()
    await settled()
    await save(colleague, register, values)
    const { asked, bytes } = await settled()
    console.log(`# ${path} after a save in ${register}: ${asked.length} reads, ${bytes} bytes`)
    ok(bytes > 0 && bytes <= budgetBytes, `${bytes} bytes:\n${asked.join('\n')}`)
  }
  const received = { NgayTiepNhan: new Date().toISOString() }
  await weigh('/', '[data-heap]', 'copies', { NguoiYeuCau: 'Nông Văn Mẫu', GiayTo: 'Giấy khai sinh', SoBan: 1 })
  await weigh('/c/dossiers', '[data-row]', 'petitions', { ...received, NoiDung: 'Đường hỏng' })

  const before = await as.total(desk)
  await save(colleague, 'dossiers', { ...received, MaTTHC: '2.000815', ChuHoSo: 'Nông Văn Mẫu' })
  await as.until(
    'the open list',
    () => as.total(desk),
    (total) => total === before + 1,
  )
  await page.context().close()
}
