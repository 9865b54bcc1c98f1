// Keeps a form's draft on this machine, so that it is there again after a crash or the end of a session.
import { useCallback, useEffect, useRef, useState } from 'react'
import { useApi } from '../../base/api/queries'

const pauseMs = 1_500

type Kept<D> = { draft: D | null; set: (change: Partial<D>) => void; kept: boolean; drop: () => void }

export function useKeptDraft<D extends object>(key: string, empty: D, worthKeeping: (draft: D) => boolean): Kept<D> {
  const api = useApi()
  const [draft, setDraft] = useState<D | null>(null)
  const [kept, setKept] = useState(false)
  const [failures, setFailures] = useState(0) // since the node last took the draft
  const latest = useRef<D | null>(null)
  const over = useRef(false)
  useEffect(() => {
    let gone = false
    const open = (found: D) => {
      if (!gone) setDraft(found)
    }
    api.draft(key).then(
      (found) => open(found === null ? empty : { ...empty, ...(found as D) }),
      () => open(empty), // without a kept draft one can type all the same
    )
    return () => {
      gone = true
    }
  }, [api, key, empty])
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined)
  const keep = useCallback(() => {
    clearTimeout(timer.current)
    timer.current = undefined
    const now = latest.current
    latest.current = null
    if (now === null || over.current) return
    const done = worthKeeping(now) ? api.keepDraft(key, now) : api.dropDraft(key)
    done.then(
      () => {
        setKept(worthKeeping(now) && latest.current === null)
        setFailures(0)
      },
      () => {
        latest.current ??= now // the node is away for a moment
        setKept(false)
        setFailures((n) => n + 1)
      },
    )
  }, [api, key, worthKeeping])
  useEffect(() => {
    // Not put off by each key: who types on and on has it kept too.
    if (latest.current !== null) timer.current ??= setTimeout(keep, pauseMs)
  }, [draft, failures, keep])
  useEffect(() => keep, [keep]) // leaving the page keeps the rest
  useEffect(() => {
    // Closing or reloading the window unmounts nothing.
    window.addEventListener('pagehide', keep)
    return () => window.removeEventListener('pagehide', keep)
  }, [keep])
  useEffect(() => {
    if (failures === 0) return
    // The node is away or locked, so closing the window would lose the last of what was typed.
    const warn = (event: BeforeUnloadEvent) => event.preventDefault()
    window.addEventListener('beforeunload', warn)
    return () => window.removeEventListener('beforeunload', warn)
  }, [failures])
  const set = useCallback((change: Partial<D>) => {
    setKept(false)
    setDraft((last) => {
      latest.current = last === null ? null : { ...last, ...change }
      return latest.current
    })
  }, [])
  const drop = useCallback(() => {
    over.current = true
    void api.dropDraft(key).catch(() => undefined)
  }, [api, key])
  return { draft, set, kept, drop }
}
