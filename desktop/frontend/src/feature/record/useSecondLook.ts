// Asking before a save: the first try points out what looks wrong, and the second goes ahead.
import { useRef, useState } from 'react'
import type { Warning as Doubt } from '../../base/ui/useWarnings'

export type { Doubt }

const keysOf = (doubts: Doubt[]) => doubts.map(({ key }) => key)

export function useSecondLook<Found extends Doubt = Doubt>() {
  const [doubts, setDoubts] = useState<Found[]>([])
  const looking = useRef(false)
  /** Resolves to true if the officer has been shown all that `find` finds. */
  const passes = async (find: () => Found[] | Promise<Found[]>) => {
    if (looking.current) return false
    looking.current = true
    try {
      const found = await find()
      setDoubts(found)
      return found.every(({ key }) => keysOf(doubts).includes(key))
    } finally {
      looking.current = false
    }
  }
  return { doubts, passes, forget: () => setDoubts([]) }
}
