// Tells when the page has read what it was reading, so that rows needn't be drawn and then moved.
import { notifyManager, useQueryClient, type Query, type QueryClient } from '@tanstack/react-query'
import { useCallback, useEffect, useState, useSyncExternalStore } from 'react'

/** Draws the component again only when the answer of `test` changes. */
function useClientTest<Answer>(test: (client: QueryClient) => Answer): Answer {
  const client = useQueryClient()
  const subscribe = useCallback(
    (changed: () => void) => {
      const tell = notifyManager.batchCalls(changed)
      const stops = [client.getQueryCache().subscribe(tell), client.getMutationCache().subscribe(tell)]
      return () => stops.forEach((stop) => stop())
    },
    [client],
  )
  return useSyncExternalStore(subscribe, () => test(client))
}

/** Sets a flag to false once `busy` is. It waits a moment, because one answer often starts the next read. */
function useEndWhenIdle(flag: boolean, busy: boolean, setFlag: (flag: boolean) => void) {
  useEffect(() => {
    if (!flag || busy) return
    const timer = setTimeout(() => setFlag(false))
    return () => clearTimeout(timer)
  }, [flag, busy, setFlag])
}

/** One slow answer must not keep her from her work for longer than this. */
const patienceMs = 3_000

const isFirstRead = ({ state }: Query) => state.data === undefined && state.errorUpdateCount === 0

/**
 * Returns false until the page has the first answer to everything that it asks, since any of those may add a row or a
 * note above the rows. Then it stays true.
 */
export function useFirstAnswers(): boolean {
  const [waits, setWaits] = useState(true)
  const client = useQueryClient()
  const isReading = useCallback(() => client.isFetching({ predicate: isFirstRead }) > 0, [client])
  const busy = useClientTest(() => waits && isReading())
  // A parent starts its reads after this component's effects, and their news comes after the moment has ended.
  const end = useCallback(() => isReading() || setWaits(false), [isReading])
  useEndWhenIdle(waits, busy, end)
  useEffect(() => {
    const timer = setTimeout(() => setWaits(false), patienceMs)
    return () => clearTimeout(timer)
  }, [])
  return !waits
}

/**
 * Reports whether what arrives now is the officer's own doing: she has opened a list, asked for another one, which
 * changes `listed`, or saved something. That holds until the records have been read again.
 */
export function useOwnDoing(listed: string | undefined): boolean {
  const applies = listed !== undefined
  const lastSave = useClientTest((client) => applies && client.getMutationCache().getAll().at(-1)?.mutationId)
  const doing = `${lastSave} ${listed}`
  const [last, setLast] = useState(doing)
  const [own, setOwn] = useState(applies)
  const busy = useClientTest((client) => own && client.isMutating() + client.isFetching({ queryKey: ['records'] }) > 0)
  if (last !== doing) {
    setLast(doing)
    setOwn(true)
  }
  useEndWhenIdle(own, busy, setOwn)
  return own || last !== doing
}
