// Live updates: what the node says has changed is read again, at most a few times a second.
import { useDocumentVisibility } from '@mantine/hooks'
import { useQueryClient } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { follow } from '../base/api/events'
import { sendInSession, sessionHeader } from '../base/api/inSession'
import { inOneTab } from '../base/api/tabs'
import { currentLanguage } from '../base/i18n'
import { useSession } from '../base/ui/session'

const gatherMs = 200
const longestMs = 1600
// The schema and procedures too: what the office or its province adds to them are records.
const everything = ['session', 'office', 'node', 'records', 'inbox', 'kpis', 'schema', 'procedure']
// Figures say which machines are out of touch.
const ofLines = ['node', 'kpis']

/**
 * Follows the node's events while the page is in view, together with the officer's other tabs. False
 * while the node doesn't answer.
 */
export function useLiveUpdates(): boolean {
  const client = useQueryClient()
  const { secret, officer } = useSession().session
  const inView = useDocumentVisibility() === 'visible'
  const [live, setLive] = useState(true)
  useEffect(() => {
    // Browsers slow down what is out of view: it would hold the stream badly, and reads nothing in vain.
    if (!inView) return
    const stop = new AbortController()
    const { ask, cancel } = gather((keys) =>
      Promise.allSettled(keys.map((key) => client.invalidateQueries({ queryKey: [key] }))),
    )
    const hear = (word: string) => {
      setLive(word !== 'lost')
      if (word !== 'lost') ask(word === 'node' ? ofLines : everything)
    }
    const hold = (tell: (word: string) => void) =>
      follow(
        {
          fetch: (url, init) =>
            sendInSession((current) =>
              fetch(url, { ...init, headers: { 'Accept-Language': currentLanguage(), [sessionHeader]: current } }),
            ),
          onEvent: ({ name }) => tell(name),
          onOpen: () => tell('open'),
          onLost: () => tell('lost'),
          // Any other call meets the same answer and shows the sign-in page.
          onUnauthenticated: () => ask(['node']),
        },
        stop.signal,
      )
    ask(everything) // another tab may hold the stream, and what it told before wasn't heard
    void inOneTab(`vungxa.events.${officer.id}`, hear, hold, stop.signal)
    return () => {
      stop.abort()
      cancel()
      setLive(true) // who hears nothing claims nothing
    }
    // The stream ends with its session; the pages stay, and the next session needs its own.
  }, [client, secret, officer.id, inView])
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
