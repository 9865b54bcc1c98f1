// How each list was left: conditions, page and the row that was opened. In memory, so that coming back from a
// record finds the list as it was and the next officer finds nothing. useListState.ts has what outlasts a reload.
import { createContext, useCallback, useContext, useMemo, useRef, useState, type ReactNode } from 'react'
import type { Whose } from '../../base/api/types'
import type { ListState } from '../../base/schema/search'
import type { BatchResult } from '../../office/registers/batch/useBatch'

export type WhoseWork = Whose | 'all'

type Memory = {
  lists: Record<string, ListState>
  remember: (collection: string, state: ListState) => void
  /** Each list's last batch, which can still be taken back after a look at a record. */
  results: Record<string, BatchResult | null>
  keepResult: (collection: string, result: BatchResult | null) => void
  /** Whose work the first page shows. Null until the officer has chosen. */
  whose: WhoseWork | null
  setWhose: (whose: WhoseWork) => void
  /** The record that was opened last, whose row takes the focus again. */
  markOpened: (id: string) => void
  takeOpened: () => string | null
}

const MemoryContext = createContext<Memory | null>(null)

export function ListMemory({ children }: { children: ReactNode }) {
  const [lists, setLists] = useState<Record<string, ListState>>({})
  const [results, setResults] = useState<Memory['results']>({})
  const [whose, setWhose] = useState<WhoseWork | null>(null)
  const opened = useRef<string | null>(null)
  const remember = useCallback(
    (collection: string, state: ListState) => setLists((last) => ({ ...last, [collection]: state })),
    [],
  )
  const keepResult = useCallback(
    (collection: string, result: BatchResult | null) => setResults((last) => ({ ...last, [collection]: result })),
    [],
  )
  const markOpened = useCallback((id: string) => {
    opened.current = id
  }, [])
  const takeOpened = useCallback(() => {
    const id = opened.current
    opened.current = null
    return id
  }, [])
  const memory = useMemo(
    () => ({ lists, remember, results, keepResult, whose, setWhose, markOpened, takeOpened }),
    [lists, remember, results, keepResult, whose, markOpened, takeOpened],
  )
  return <MemoryContext value={memory}>{children}</MemoryContext>
}

export function useListMemory(): Memory {
  const memory = useContext(MemoryContext)
  if (memory === null) throw new Error('useListMemory outside of ListMemory')
  return memory
}
