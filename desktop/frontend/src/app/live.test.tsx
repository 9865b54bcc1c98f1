import { act, screen, waitFor } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { useNode, useSchema, useSearchPage, useSignedIn } from '../base/api/queries'
import { writeSession, type StoredSession } from '../base/api/session'
import type { Tick } from '../base/api/types'
import { boat, nodeState, schema } from '../testkit/pack'
import { draw, fakeApi } from '../testkit/render'
import { useIsLive } from '../base/api/isLive'
import { LiveUpdates } from './live'
import { SessionProvider } from '../base/ui/session'

function Page() {
  const live = useIsLive()
  return (
    <>
      <p>{live ? 'live' : 'lost'}</p>
      <h1>{useNode().data?.name}</h1>
    </>
  )
}

function as(secret: string, page = <Page />) {
  const session: StoredSession = { secret, officer: { id: 'o1', name: 'Lò Thị Hòa' }, passwordSet: true, byCode: false }
  writeSession(session)
  return (
    <SessionProvider value={{ session, signOut: () => undefined, lock: () => undefined, askPassword: () => undefined }}>
      <LiveUpdates>{page}</LiveUpdates>
    </SessionProvider>
  )
}

afterEach(() => {
  Reflect.deleteProperty(navigator, 'locks')
  Reflect.deleteProperty(document, 'visibilityState')
})

it('follows the node again once the officer whose session had ended is back on the same page', async () => {
  // The node was started anew: it is away at first, and then knows the old session no more.
  const answers = [
    () => Promise.reject(new TypeError('refused')),
    () => Promise.resolve(new Response(null, { status: 401 })),
  ]
  const open = () => Promise.resolve(new Response(new ReadableStream()))
  const fetch = vi.spyOn(globalThis, 'fetch').mockImplementation(() => (answers.shift() ?? open)())
  const { rerender } = await draw(as('old'))
  await screen.findByText('lost')
  await waitFor(() => expect(fetch).toHaveBeenCalledTimes(2))
  rerender(as('new'))
  await screen.findByText('live')
  expect(fetch.mock.lastCall?.[1]?.headers).toMatchObject({ 'X-Vungxa-Session': 'new' })
})

/** Web Locks as a browser's tabs share them: who asks for a name waits for those before. */
function shareLocks() {
  const last = new Map<string, Promise<void>>()
  const request = (name: string, { signal, ifAvailable }: LockOptions, run: (lock?: null) => Promise<void>) => {
    if (ifAvailable && last.has(name)) return run(null)
    const turn = (last.get(name) ?? Promise.resolve()).then(() => (signal?.aborted ? undefined : run()))
    last.set(name, turn)
    return turn
  }
  Object.defineProperty(navigator, 'locks', { value: { request }, configurable: true })
}

/** A node whose name the test changes, and the streams that are open to it. */
function wire() {
  const streams = new Set<ReadableStreamDefaultController<Uint8Array>>()
  vi.spyOn(globalThis, 'fetch').mockImplementation((_, init) => {
    const start = (stream: ReadableStreamDefaultController<Uint8Array>) => {
      streams.add(stream)
      init?.signal?.addEventListener('abort', () => streams.delete(stream) && stream.error(new Error('aborted')))
    }
    return Promise.resolve(new Response(new ReadableStream({ start })))
  })
  const node = { name: 'one' }
  const tab = async (secret: string) => {
    const api = fakeApi({ node: vi.fn(() => Promise.resolve({ ...nodeState, ...node })) })
    const drawn = await draw(as(secret), { api })
    await waitFor(() => expect(api.node).toHaveBeenCalledTimes(1))
    return drawn
  }
  return { node, streams, tab }
}

it('keeps one stream for all tabs of an officer; each reads what changed, and the next goes on when one is closed', async () => {
  shareLocks()
  const { node, streams, tab } = wire()
  const first = await tab('first')
  await tab('second')
  await tab('third')
  expect(streams.size).toBe(1)
  node.name = 'two'
  for (const stream of streams) stream.enqueue(new TextEncoder().encode('event: change\ndata: {}\n\n'))
  await waitFor(() => expect(screen.getAllByText('two')).toHaveLength(3))
  node.name = 'three'
  first.unmount()
  await waitFor(() => expect(screen.getAllByText('three')).toHaveLength(2))
  expect(streams.size).toBe(1)
})

it('holds no stream out of view, and reads again when it is back', async () => {
  const { node, streams, tab } = wire()
  const turn = (visibilityState: string) => {
    Object.defineProperty(document, 'visibilityState', { value: visibilityState, configurable: true })
    act(() => void document.dispatchEvent(new Event('visibilitychange')))
  }
  await tab('only')
  turn('hidden')
  expect(streams.size).toBe(0)
  node.name = 'two'
  turn('visible')
  await screen.findByText('two')
  expect(streams.size).toBe(1)
})

function ListPage() {
  const [list, pack, session] = [useSearchPage('boats', {}).data, useSchema().data, useSignedIn()]
  return list && pack && session && <Page />
}

const only = (registers: string[], delivered = false) => JSON.stringify({ only: { registers, delivered } })

it.each<[string, Tick, string | null, number[]]>([
  ['a save in another register', 'province', only(['other'], true), [1, 1]],
  ['a save in its register', 'province', only(['boats']), [2, 1]],
  ["a colleague's receipt while the province is away", 'office', only([]), [1, 1]],
  ["the province's receipt", 'office', only([], true), [2, 1]],
  ["the main machine's receipt", 'here', only([]), [2, 1]],
  ['a change of rights, a restriction or any event of an earlier release', 'province', '{"position":7}', [2, 2]],
  ['a missed event', 'province', null, [2, 2]],
])('reads a list and the schema again only as needed after %s', async (_, tick, data, reads) => {
  const { node, streams } = wire()
  const search = vi.fn().mockResolvedValue({ items: [{ ...boat({}), tick }], total: 1, next: null })
  const pack = vi.fn(() => Promise.resolve(schema))
  const api = fakeApi({ search, schema: pack, node: () => Promise.resolve({ ...nodeState, ...node }) })
  await draw(as('only', <ListPage />), { api })
  await screen.findByText('one')
  node.name = 'two'
  for (const stream of streams)
    if (data === null) stream.error(new Error('cut'))
    else stream.enqueue(new TextEncoder().encode(`event: change\ndata: ${data}\n\n`))
  await screen.findByText('two')
  expect([search.mock.calls.length, pack.mock.calls.length]).toEqual(reads)
})
