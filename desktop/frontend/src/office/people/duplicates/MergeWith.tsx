// Merging a person with someone whom the program didn't propose: first find the other, then compare.
import { useState } from 'react'
import { useApi } from '../../../base/api/queries'
import type { Person, Rec } from '../../../base/api/types'
import { showDate } from '../../../base/format/time'
import { dotted } from '../../../base/format/text'
import { useSeesResidents } from '../households/rights'
import { accentsFirst } from '../../../base/format/fold'
import { useWords } from '../../../base/i18n'
import { Dialog } from '../../../base/ui/Dialog'
import { Finder } from '../../../base/ui/Finder'
import { lazyComponent } from '../../../base/loading'
import { receptionCalls } from '../../dossiers/reception/calls'
import { duplicatesTexts } from './texts'

const CompareDialog = lazyComponent(() => import('./CompareDialog'), 'CompareDialog', { quiet: true })

type Found = { ref: string; name: string; facts: string[] }

function ofVisitor({ last, name, born, address, phone, number }: Person): Found {
  return { ref: `${last.collection}/${last.id}`, name, facts: [showDate(born), address, phone, number] }
}

function ofResident({ collection, id, values }: Rec, listed: string): Found {
  const text = (field: string) => {
    const value = values[field]
    return typeof value === 'string' || typeof value === 'number' ? String(value) : ''
  }
  const facts = [showDate(text('NgaySinh')) || text('NamSinh'), text('Thon'), text('SoDinhDanh'), listed]
  return { ref: `${collection}/${id}`, name: text('HoTen'), facts }
}

/** `of` names one of the person's records, as COLLECTION/ID. */
export function MergeWith({ of, onClose }: { of: string; onClose: () => void }) {
  const { t } = useWords(duplicatesTexts)
  const api = useApi(receptionCalls)
  const seesResidents = useSeesResidents()
  const [text, setText] = useState('')
  const [other, setOther] = useState<string | null>(null)
  const find = async (words: string, signal: AbortSignal) => {
    const [visitors, residents] = await Promise.all([
      api.people(words, signal),
      seesResidents ? api.search('residents', { text: words, limit: 30 }, signal) : { items: [] },
    ])
    const all = [...visitors.map(ofVisitor), ...residents.items.map((r) => ofResident(r, t('duplicates.listed')))]
    const others = all.filter(({ ref }, i) => ref !== of && all.findIndex((found) => found.ref === ref) === i)
    return accentsFirst(others, words, ({ name }) => name)
  }
  if (other !== null) return <CompareDialog a={of} b={other} onClose={onClose} />
  return (
    <Dialog title={t('duplicates.mergeWith')} size="lg" onClose={onClose}>
      <Finder<Found>
        data-autofocus
        label={t('duplicates.find')}
        description={t('duplicates.findHint')}
        name="other-person"
        text={text}
        onText={setText}
        scope={`duplicates/${of}`}
        find={find}
        keyOf={({ ref }) => ref}
        show={({ name, facts }) => (
          <>
            {name} <small>{dotted(...facts)}</small>
          </>
        )}
        nothing={t('duplicates.nobody')}
        onPick={({ ref }) => setOther(ref)}
      />
    </Dialog>
  )
}
