// Merging a person with someone whom the program didn't propose: first find the other, then compare.
import { useState } from 'react'
import { useApi } from '../api/queries'
import type { Person } from '../api/types'
import { showDate } from '../format/time'
import { useWords } from '../i18n'
import { Dialog } from '../ui/Dialog'
import { Finder } from '../ui/Finder'
import { CompareDialog } from './CompareDialog'

const refOf = ({ last }: Person) => `${last.collection}/${last.id}`

/** `of` names one of the person's records, as COLLECTION/ID. */
export function MergeWith({ of, onClose }: { of: string; onClose: () => void }) {
  const { t } = useWords()
  const api = useApi()
  const [text, setText] = useState('')
  const [other, setOther] = useState<string | null>(null)
  if (other !== null) return <CompareDialog a={of} b={other} onClose={onClose} />
  return (
    <Dialog title={t('duplicates.mergeWith')} size="lg" onClose={onClose}>
      <Finder<Person>
        data-autofocus
        label={t('duplicates.find')}
        description={t('duplicates.findHint')}
        name="other-person"
        text={text}
        onText={setText}
        scope={`duplicates/${of}`}
        find={async (words, signal) => (await api.people(words, signal)).filter((found) => refOf(found) !== of)}
        keyOf={refOf}
        show={({ name, born, address, phone, number }) => (
          <>
            {name} <small>{[born && showDate(born), address, phone, number].filter(Boolean).join(' · ')}</small>
          </>
        )}
        nothing={t('duplicates.nobody')}
        onPick={(found) => setOther(refOf(found))}
      />
    </Dialog>
  )
}
