// What a file has beside its entries: the sheets and rows that were left out, and how its totals compare.
import type { Label } from '../../base/api/types'
import { capital } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'

export function FileNotes({ notes, tone = 'plain' }: { notes: Label[]; tone?: 'plain' | 'wait' }) {
  const { label } = useWords()
  if (notes.length === 0) return null
  return (
    <Note tone={tone}>
      {notes.map((note) => (
        <p key={note.vi}>{`${capital(label(note))}.`}</p>
      ))}
    </Note>
  )
}
