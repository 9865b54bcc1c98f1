import { act, screen, waitFor } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { useNode } from '../base/api/queries'
import { writeSession, type StoredSession } from '../base/api/session'
import { nodeState } from '../testkit/pack'
import { draw, fakeApi } from '../testkit/render'
import { useLiveUpdates } from './live'
import { SessionProvider } from '../base/ui/session'

function Page() {
  const live = useLiveUpdates()
  return (
    <>
      <p>{live ? 'live' : 'lost'}</p>
      <h1>{useNode().data?.name}</h1>
    </>
  )
}

function as(secret: string) {
  const session: StoredSession = { secret, officer: { id: 'o1', name: 'Lò Thị Hòa' }, passwordSet: true, byCode: false }
  writeSession(session)
  return (
    <SessionProvider value={{ session, signOut: () => undefined, lock: () => undefined, askPassword: () => undefined }}>
      <Page />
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
  const request = (name: string, { signal }: { signal: AbortSignal }, run: () => Promise<void>) => {
    const turn = (last.get(name) ?? Promise.resolve()).then(() => (signal.aborted ? undefined : run()))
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
    await waitFor(() => expect(api.node).toHaveBeenCalledTimes(2)) // as it is drawn, and as it begins to listen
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
