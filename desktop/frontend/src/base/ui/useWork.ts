// Long work at the node: how far it is, and a way to stop it. Leaving the page stops it too.
import { useMutation } from '@tanstack/react-query'
import { useEffect, useRef, useState } from 'react'
import type { Progress, Watch } from '../api/sheets'

const notBegun: Progress = { done: 0, total: 0 }

/** The result is null when a person has stopped the work. */
export function useWork<Order, Result>(work: (order: Order, watch: Watch) => Promise<Result>) {
  const running = useRef<AbortController>(null)
  const [progress, onProgress] = useState(notBegun)
  const mutation = useMutation({
    mutationFn: (order: Order) => {
      running.current = new AbortController()
      const { signal } = running.current
      onProgress(notBegun)
      return work(order, { signal, onProgress }).catch((error: unknown) => {
        if (signal.aborted) return null
        throw error
      })
    },
  })
  useEffect(() => () => running.current?.abort(), [])
  return { ...mutation, progress, stop: () => running.current?.abort() }
}
