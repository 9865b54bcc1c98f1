// Asking before a save, as reception does: the first try points out what looks wrong, and the second goes ahead.
import { useRef, useState, type ReactNode } from 'react'
import { useWords } from '../../base/i18n'
import { bringIntoView, Note } from '../../base/ui/Note'
import { receptionTexts } from '../../office/reception/texts'

/** `key` changes with what the doubt is about, so that a corrected value that is still doubtful asks again. */
export type Doubt = { key: string; says: ReactNode }

const keysOf = (doubts: Doubt[]) => doubts.map(({ key }) => key)

export function useSecondLook() {
  const [doubts, setDoubts] = useState<Doubt[]>([])
  const looking = useRef(false)
  /** Resolves to true if the officer has been shown all that `find` finds. */
  const passes = async (find: () => Doubt[] | Promise<Doubt[]>) => {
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
  return { doubts, passes }
}

/** `again` says how to go ahead all the same. */
export function SecondLook({ doubts, again }: { doubts: Doubt[]; again: string }) {
  const { t } = useWords(receptionTexts)
  if (doubts.length === 0) return null
  return (
    <div ref={bringIntoView} key={keysOf(doubts).join()} data-doubts={doubts.length}>
      <Note tone="wait" title={t('reception.look')} alert>
        {doubts.map(({ key, says }) => (
          <p key={key}>{says}</p>
        ))}
        <p>{again}</p>
      </Note>
    </div>
  )
}
