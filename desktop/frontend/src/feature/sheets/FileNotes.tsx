// What a file has beside its entries: the sheets and rows that were left out, and the totals that agree.
import type { Label } from '../../base/api/types'
import { capital } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'

export function FileNotes({ notes }: { notes: Label[] }) {
  const { label } = useWords()
  if (notes.length === 0) return null
  return (
    <Note tone="plain">
      {notes.map((note) => (
        <p key={note.vi}>{`${capital(label(note))}.`}</p>
      ))}
    </Note>
  )
}
