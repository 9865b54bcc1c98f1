// Reads that begin at the same moment travel as one request. Each request costs an old PC milliseconds, and each answer
// that arrives on its own has the page drawn again.
import { createEventParser } from './events'

type Fetch = (request: Request) => Promise<Response>
type Read = {
  request: Request
  resolve: (answer: Response | Promise<Response>) => void
  reject: (why: unknown) => void
}

/** Fewer than these have a connection each, and don't wait for one another. */
const fewest = 6
/** The node's limit. */
const most = 64

/** Returns a `fetch` for GET requests and searches whose answers are JSON. They must all have the same headers. */
export function together(fetch: Fetch): Fetch {
  const waiting: Read[] = []
  const send = () => {
    while (waiting.length >= fewest) {
      const reads = waiting.splice(0, most)
      const fail = (why: unknown) => reads.forEach(({ reject }) => reject(why)) // An answered read stays so.
      void sendAll(fetch, reads).then(() => fail(new TypeError('the answer was cut short')), fail)
    }
    for (const { request, resolve } of waiting.splice(0)) resolve(fetch(request))
  }
  return (request) =>
    new Promise((resolve, reject) => {
      if (waiting.push({ request, resolve, reject }) === 1) queueMicrotask(send)
    })
}

async function describe({ request }: Read) {
  const { pathname, search } = new URL(request.url)
  return { path: pathname + search, ...(request.method === 'POST' && { search: (await request.json()) as unknown }) }
}

async function sendAll(fetch: Fetch, reads: Read[]) {
  const { url, headers: own } = (reads[0] as Read).request
  const headers = new Headers(own)
  headers.set('Content-Type', 'application/json')
  const body = JSON.stringify({ reads: await Promise.all(reads.map(describe)) })
  const awaited = new Set(reads)
  const stop = new AbortController()
  for (const read of reads) {
    const { signal } = read.request
    const leave = () => {
      read.reject(signal.reason)
      if (awaited.delete(read) && awaited.size === 0) stop.abort() // The node stops, and the connection is free.
    }
    if (signal.aborted) leave()
    else signal.addEventListener('abort', leave)
  }
  const init = { method: 'POST', headers, body, signal: stop.signal }
  const response = await fetch(new Request(new URL('/api/v0/reads', url), init))
  if (!response.ok || response.body === null) return reads.forEach(({ resolve }) => resolve(response.clone()))
  const push = createEventParser(({ name, data }) => {
    const [index = -1, status = 0] = name.split(' ').map(Number)
    const read = reads[index]
    if (read === undefined) return
    read.resolve(new Response(data === '' ? null : data, { status }))
    awaited.delete(read)
  })
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader()
  for (let read = await reader.read(); !read.done; read = await reader.read()) push(read.value)
}
