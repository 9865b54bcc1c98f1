// Tells when the page has read what it was reading, so that rows needn't be drawn and then moved.
import { notifyManager, useQueryClient, type Query, type QueryClient } from '@tanstack/react-query'
import { useCallback, useEffect, useState, useSyncExternalStore } from 'react'

/** Calls `changed` when the components hear that a read or a write has begun or ended. Returns how to stop that. */
function watch(client: QueryClient, changed: () => void) {
  const tell = notifyManager.batchCalls(changed)
  // Each drawing of each reader is an event too.
  const hear = ({ type }: { type: string }) => type.startsWith('observer') || tell()
  const stops = [client.getQueryCache().subscribe(hear), client.getMutationCache().subscribe(hear)]
  return () => stops.forEach((stop) => stop())
}

/** Sets a flag to false once the client is idle. It waits a moment, because one answer often starts the next read. */
function useEndWhenIdle(flag: boolean, isBusy: (client: QueryClient) => boolean, setFlag: (flag: boolean) => void) {
  const client = useQueryClient()
  useEffect(() => {
    if (!flag) return
    let timer: ReturnType<typeof setTimeout> | undefined
    let over = false
    const lookSoon = () => {
      clearTimeout(timer)
      if (!over) timer = setTimeout(() => isBusy(client) || setFlag(false))
    }
    const stop = watch(client, lookSoon)
    lookSoon()
    return () => {
      over = true
      stop()
      clearTimeout(timer)
    }
  }, [client, flag, isBusy, setFlag])
}

/** One slow answer must not keep her from her work for longer than this. */
const patienceMs = 3_000

const isFirstRead = ({ state }: Query) => state.data === undefined && state.errorUpdateCount === 0
const isReading = (client: QueryClient) => client.isFetching({ predicate: isFirstRead }) > 0

/**
 * Returns false until the page has the first answer to everything that it asks, since any of those may add a row or a
 * note above the rows. Then it stays true.
 */
export function useFirstAnswers(): boolean {
  const [waits, setWaits] = useState(true)
  useEndWhenIdle(waits, isReading, setWaits)
  useEffect(() => {
    const timer = setTimeout(() => setWaits(false), patienceMs)
    return () => clearTimeout(timer)
  }, [])
  return !waits
}

const isWorking = (client: QueryClient) => client.isMutating() + client.isFetching({ queryKey: ['records'] }) > 0

/**
 * Reports whether what arrives now is the officer's own doing: she has opened a list, asked for another one, which
 * changes `listed`, or saved something. That holds until the records have been read again.
 */
export function useOwnDoing(listed: string | undefined): boolean {
  const applies = listed !== undefined
  const client = useQueryClient()
  const subscribe = useCallback((changed: () => void) => watch(client, changed), [client])
  const lastSave = useSyncExternalStore(
    subscribe,
    () => applies && client.getMutationCache().getAll().at(-1)?.mutationId,
  )
  const doing = `${lastSave} ${listed}`
  const [last, setLast] = useState(doing)
  const [own, setOwn] = useState(applies)
  if (last !== doing) {
    setLast(doing)
    setOwn(true)
  }
  useEndWhenIdle(own, isWorking, setOwn)
  return own || last !== doing
}
