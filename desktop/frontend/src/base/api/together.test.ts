import { beforeEach, expect, it, vi } from 'vitest'
import { createApi } from './client'
import { asProblem } from './problem'
import { writeSession } from './session'

beforeEach(() =>
  writeSession({ secret: 'tag.secret', officer: { id: 'o1', name: 'Hòa' }, passwordSet: true, byCode: false }),
)

/** A node that answers reads that come together with `batch`, and any other request with its own path. */
function nodeWith(batch: () => Response) {
  const requests: Request[] = []
  const onSignedOut = vi.fn()
  const fetch = (request: Request) => {
    requests.push(request)
    const { pathname } = new URL(request.url)
    return Promise.resolve(pathname === '/api/v0/reads' ? batch() : Response.json({ id: pathname }))
  }
  const api = createApi({ baseUrl: 'http://node.test', fetch, language: () => 'en', onSignedOut })
  const read = (n: number) => Array.from({ length: n }, (_, i) => api.record('boats', `r${i}`))
  const paths = () => requests.map(({ url }) => url.replace(/.*v0\//, ''))
  return { api, read, requests, paths, onSignedOut }
}

const event = (index: number, status: number, body: unknown) =>
  `event: ${index} ${status}\ndata: ${JSON.stringify(body)}\n\n`

const outcomes = (calls: Promise<unknown>[]) =>
  Promise.all(calls.map((call) => call.catch((error: unknown) => asProblem(error).code)))

it('sends the reads of one moment as one request, and gives each its own answer', async () => {
  const events = [5, 0, 4, 2, 3].map((i) => event(i, 200, { id: i })).join('') + event(1, 403, { code: 'forbidden' })
  const { api, read, requests, paths } = nodeWith(() => new Response(events))
  const calls = [api.search('boats', { limit: 1 }), api.history('boats', 'r', 'a b'), ...read(4)]
  const alone = [api.fileContent('boats', 'r', 'hash'), api.remove('boats', 'r', 'v1')]
  expect(await outcomes(calls)).toEqual([{ id: 0 }, 'forbidden', { id: 2 }, { id: 3 }, { id: 4 }, { id: 5 }])
  await Promise.all(alone)
  expect(paths().toSorted()).toEqual([
    'collections/boats/records/r/delete',
    'collections/boats/records/r/files/hash',
    'reads',
  ])
  const batch = requests[paths().indexOf('reads')] as Request
  expect([batch.headers.get('X-Vungxa-Session'), batch.headers.get('Accept-Language')]).toEqual(['tag.secret', 'en'])
  expect(((await batch.json()) as { reads: unknown[] }).reads.slice(0, 2)).toEqual([
    { path: '/api/v0/collections/boats/search', search: { limit: 1 } },
    { path: '/api/v0/collections/boats/records/r/history?cursor=a%20b' },
  ])
})

it('sends a few reads alone, and no more together than the node takes', async () => {
  const { read, paths } = nodeWith(() => new Response(''))
  await outcomes(read(5))
  expect(paths()).not.toContain('reads')
  await outcomes(read(64 + 6))
  expect(paths().slice(5)).toEqual(['reads', 'reads'])
})

it('gives an answer while a slow read is under way, and fails the rest if the node is cut off', async () => {
  const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>()
  const node = writable.getWriter()
  const [slow, quick, ...others] = nodeWith(() => new Response(readable)).read(6)
  const rest = outcomes([slow as Promise<unknown>, ...others])
  await node.write(new TextEncoder().encode(event(1, 200, { id: 'Lò' })))
  expect(await quick).toEqual({ id: 'Lò' })
  await node.close()
  expect(new Set(await rest)).toEqual(new Set(['unreachable']))
})

it('tells each read that the session has ended', async () => {
  const { read, onSignedOut } = nodeWith(() => Response.json({ code: 'unauthenticated' }, { status: 401 }))
  expect(new Set(await outcomes(read(6)))).toEqual(new Set(['unauthenticated']))
  expect(onSignedOut).toHaveBeenCalled()
})

it('ends a read that nobody waits for, and the request once nobody waits for any', async () => {
  const { readable, writable } = new TransformStream<Uint8Array, Uint8Array>()
  const { api, requests } = nodeWith(() => new Response(readable))
  const stops = Array.from({ length: 6 }, () => new AbortController())
  const calls = stops.map(({ signal }) => outcomes([api.search('boats', { limit: 1 }, signal)]))
  await writable.getWriter().write(new TextEncoder().encode(event(0, 200, {})))
  await calls[0]
  stops[1]?.abort()
  await calls[1]
  expect(requests[0]?.signal.aborted).toBe(false)
  for (const stop of stops.slice(2)) stop.abort()
  await Promise.all(calls)
  expect(requests[0]?.signal.aborted).toBe(true)
})
