// A query that a hundred parts of a page read. With `useQuery`, each would have an observer with timers of its own.
import {
  hashKey,
  notifyManager,
  QueryObserver,
  useQueryClient,
  type QueryClient,
  type QueryObserverOptions,
  type QueryObserverResult,
} from '@tanstack/react-query'
import { useCallback, useSyncExternalStore } from 'react'

const notifyOnChangeProps = ['data', 'dataUpdatedAt', 'error'] as const

type Shared<Data> = Pick<QueryObserverResult<Data>, (typeof notifyOnChangeProps)[number] | 'refetch'>

/** The observers by their queries, so that they go when the cache is cleared. */
const observers = new WeakMap<object, unknown>()

function observerOf<Data>(client: QueryClient, options: QueryObserverOptions<Data>): QueryObserver<Data> {
  const query = client.getQueryCache().get(hashKey(options.queryKey))
  const known = query && (observers.get(query) as QueryObserver<Data> | undefined)
  const observer = known ?? new QueryObserver(client, { ...options, notifyOnChangeProps: [...notifyOnChangeProps] })
  if (known === undefined) observers.set(observer.getCurrentQuery(), observer)
  else if (!known.hasListeners()) known.updateResult() // It follows its query only while somebody listens.
  return observer
}

/** Like `useQuery`, for a query whose options are always the same. */
export function useSharedQuery<Data>(options: QueryObserverOptions<Data>): Shared<Data> {
  const observer = observerOf(useQueryClient(), options)
  const subscribe = useCallback((tell: () => void) => observer.subscribe(notifyManager.batchCalls(tell)), [observer])
  return useSyncExternalStore(subscribe, () => observer.getCurrentResult())
}
