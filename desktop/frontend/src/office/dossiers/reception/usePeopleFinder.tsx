// What reception's fields for the name and the telephone find: earlier visitors first, and then residents.
import { useApi, useNode } from '../../../base/api/queries'
import { accentsFirst } from '../../../base/format/fold'
import { showDate } from '../../../base/format/time'
import { dotted } from '../../../base/format/text'
import { asApplicant, describe } from '../../people/residents/residents'
import { useSeesResidents } from '../../people/households/rights'
import { useSource } from '../../people/residents/SourceLine'
import { useWords } from '../../../base/i18n'
import { identifies, type PersonDraft } from './person'
import { residentsCalls } from '../../people/residents/calls'
import { receptionCalls } from './calls'
import { residentsTexts } from '../../people/residents/texts'
import { receptionTexts } from './texts'

/** `resident` is her id in the list of households. `sure` marks the only visitor whom the typed text identifies. */
export type Found = PersonDraft & { about: string; resident?: string; sure?: boolean }

export function usePeopleFinder() {
  const { t } = useWords(receptionTexts, residentsTexts)
  const api = useApi(receptionCalls, residentsCalls)
  const commune = useNode().data?.commune?.name
  const seesResidents = useSeesResidents()
  const source = useSource('residents')
  const find = async (text: string, signal: AbortSignal): Promise<Found[]> => {
    if (text.length < 2 || text.includes('|')) return []
    const [visitors, listed] = await Promise.all([
      api.people(text, signal),
      seesResidents ? api.findResidents(text, signal) : { residents: [] },
    ])
    const newcomers = listed.residents.filter(
      ({ name, number }) => !visitors.some((known) => number !== '' && known.number === number && known.name === name),
    )
    const named = visitors.filter((known) => identifies(text, known))
    const all: Found[] = [
      ...[...new Set([...named, ...visitors])].map((known) => ({
        ...known,
        sure: named.length === 1 && named[0] === known,
        about: dotted(showDate(known.born), known.address, known.phone, known.number),
      })),
      ...newcomers.map((resident) => ({
        ...asApplicant(resident, commune),
        about: dotted(describe(resident, t), t('residents.listed')),
        resident: resident.id,
      })),
    ]
    return named.length > 0 ? all : accentsFirst(all, text, ({ name }) => name)
  }
  return {
    find,
    scope: seesResidents ? 'people and residents' : 'people',
    keyOf: (found: Found) => found.resident ?? `${found.name}|${found.number}|${found.phone}|${found.address}`,
    show: (found: Found) => (
      <>
        {found.name} <small>{found.about}</small>
      </>
    ),
    // Many people share a name, so Enter takes no other unless the officer has marked her.
    unsure: { is: (found: Found) => found.sure !== true, hint: `${source} ${t('residents.askFirst')}` },
  }
}
