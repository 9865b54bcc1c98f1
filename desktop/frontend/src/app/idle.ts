// A screen that nobody touches locks itself: citizens stand at the counter. Who has no password yet isn't locked out.
// A protected node ends the session by its own clock, and counts only the actions that are reported from here.
import { useQuery } from '@tanstack/react-query'
import { useEffect } from 'react'
import { sessionQuery } from '../base/api/queries'
import type { Api } from '../base/api/client'
import { signInCalls } from '../machine/accounts/signin/calls'

/** For a node that sets no time of its own. */
const defaultIdleMs = 10 * 60_000
const reportEveryMs = 15_000
const signs = ['pointerdown', 'keydown', 'input', 'wheel', 'touchstart'] as const

export function useIdle(api: Api, watch: boolean, onIdle: () => void): void {
  const seconds = useQuery({ ...sessionQuery(api), enabled: watch }).data?.idle_seconds
  useEffect(() => {
    if (!watch) return
    const idleMs = seconds === undefined ? defaultIdleMs : seconds * 1000
    let timer = setTimeout(onIdle, idleMs)
    let reportedAt = -Infinity
    const again = () => {
      clearTimeout(timer)
      timer = setTimeout(onIdle, idleMs)
      if (seconds === undefined || performance.now() - reportedAt < reportEveryMs) return
      reportedAt = performance.now()
      api
        .with(signInCalls)
        .reportActivity()
        .catch(() => undefined) // The next action reports again.
    }
    signs.forEach((sign) => window.addEventListener(sign, again, { capture: true, passive: true }))
    return () => {
      clearTimeout(timer)
      signs.forEach((sign) => window.removeEventListener(sign, again, { capture: true }))
    }
  }, [api, watch, seconds, onIdle])
}
