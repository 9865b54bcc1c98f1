// Live updates: what the node says has changed is read again, at most a few times a second.
import { useDocumentVisibility } from '@mantine/hooks'
import { useQueryClient, type Query, type QueryClient } from '@tanstack/react-query'
import { useCallback, useEffect, useRef, useState, type ReactNode } from 'react'
import { isConcerned, type Change } from '../base/api/changes'
import { follow } from '../base/api/events'
import { sendInSession, sessionHeader } from '../base/api/inSession'
import { LiveContext } from '../base/api/isLive'
import { inOneTab } from '../base/api/tabs'
import { useApi } from '../base/api/queries'
import type { Schema } from '../base/api/types'
import { currentLanguage } from '../base/i18n'
import { Reading } from '../base/ui/Reading'
import { useSession } from '../base/ui/session'
import { readFirst } from './firstReads'

const gatherMs = 200
const longestMs = 1600
/** A proxy may hold the stream back, or an answer may be slow, and the page must open all the same. */
const patienceMs = 3_000
// The schema and procedures too: what the office or its province adds to them are records.
const followed: unknown[] = ['session', 'office', 'node', 'records', 'inbox', 'kpis', 'schema', 'procedure']
// Figures say which machines are out of touch, unless they declare what they read.
const ofLines: unknown[] = ['node', 'kpis']

/**
 * Keeps the pages inside up to date. Nothing is read before the tab hears the node's events, since it would have to be
 * read again then. And the pages are first drawn when the answers that all of them need are there.
 */
export function LiveUpdates({ children }: { children: ReactNode }) {
  const api = useApi()
  const client = useQueryClient()
  const [ready, setReady] = useState(false)
  const begun = useRef(false)
  const begin = useCallback(() => {
    if (begun.current) return false
    begun.current = true
    void readFirst(client, api).then(() => setReady(true))
    return true
  }, [api, client])
  useEffect(() => {
    const timer = setTimeout(() => begin() || setReady(true), patienceMs)
    return () => clearTimeout(timer)
  }, [begin])
  return <LiveContext value={useEvents(begin)}>{ready ? children : <Reading />}</LiveContext>
}

/** Reads again what some messages concern. A message is "node", the data of a change, or else concerns everything. */
function refresh(client: QueryClient, messages: string[]) {
  const schema = client.getQueryData<Schema>(['schema'])
  const tests = messages.map((message) => {
    if (message === 'node') return (query: Query) => ofLines.includes(query.queryKey[0]) && query.meta === undefined
    const { only } = (message.startsWith('{') ? JSON.parse(message) : {}) as { only?: Change }
    return (query: Query) => only === undefined || schema === undefined || isConcerned(query, only, schema)
  })
  const concerned = client
    .getQueryCache()
    .findAll({ predicate: (query) => followed.includes(query.queryKey[0]) && tests.some((test) => test(query)) })
  const invalidate = (queries: Query[]) => client.invalidateQueries({ predicate: (query) => queries.includes(query) })
  // A first read that is under way isn't started again, although it may have passed the change.
  const loading = concerned.filter(({ state }) => state.data === undefined && state.fetchStatus === 'fetching')
  return invalidate(concerned).then(() => invalidate(loading))
}

/**
 * Follows the node's events while the page is in view, together with the officer's other tabs, and returns whether the
 * node answers. `begin` starts the first reads, and returns false if they have already begun.
 */
function useEvents(begin: () => boolean): boolean {
  const client = useQueryClient()
  const { secret, officer } = useSession().session
  const inView = useDocumentVisibility() === 'visible'
  const [live, setLive] = useState(true)
  useEffect(() => {
    // Browsers slow down what is out of view: it would hold the stream badly, and reads nothing in vain.
    if (!inView) return
    const stop = new AbortController()
    const { ask, cancel } = gather((messages) => refresh(client, messages))
    const hear = (message: string) => {
      if (stop.signal.aborted) return
      setLive(message !== 'lost')
      if (!begin() && message !== 'lost') ask([message])
    }
    const hold = (tell: (word: string) => void) =>
      follow(
        {
          fetch: (url, init) =>
            sendInSession((current) =>
              fetch(url, { ...init, headers: { 'Accept-Language': currentLanguage(), [sessionHeader]: current } }),
            ),
          onEvent: ({ name, data }) => tell(name === 'change' ? data : name),
          onOpen: () => tell('open'),
          onLost: () => tell('lost'),
          // Any other call meets the same answer and shows the sign-in page.
          onUnauthenticated: () => begin() || ask(['node']),
        },
        stop.signal,
      )
    void inOneTab(`vungxa.events.${officer.id}`, hear, hold, stop.signal)
    return () => {
      stop.abort()
      cancel()
      setLive(true) // who hears nothing claims nothing
    }
    // The stream ends with its session; the pages stay, and the next session needs its own.
  }, [client, secret, officer.id, inView, begin])
  return live
}

/**
 * Collects keys for a moment, so that a burst of events costs one reading. While that is under way more are
 * collected, and the moment grows: a slow machine that takes in a thousand records still has time for its officer.
 */
export function gather(run: (keys: string[]) => unknown) {
  const keys = new Set<string>()
  let timer: ReturnType<typeof setTimeout> | undefined
  let reading = false
  let waitMs = gatherMs
  const flush = async () => {
    timer = undefined
    const gathered = [...keys]
    keys.clear()
    reading = true
    await run(gathered)
    reading = false
    waitMs = keys.size > 0 ? Math.min(2 * waitMs, longestMs) : gatherMs
    if (keys.size > 0) wait()
  }
  const wait = () => {
    timer ??= setTimeout(() => void flush(), waitMs)
  }
  return {
    ask: (more: string[]) => {
      more.forEach((key) => keys.add(key))
      if (!reading) wait()
    },
    cancel: () => {
      clearTimeout(timer)
      keys.clear()
    },
  }
}
