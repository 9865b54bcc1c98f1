// The answers that the list of households can offer at reception: the other parent, and an ethnicity.
import { useQuery } from '@tanstack/react-query'
import { useApi, useSchema } from '../../../base/api/queries'
import { useThisYear } from '../../../base/api/settings'
import { dotted } from '../../../base/format/text'
import { showDate } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import type { Offer } from '../../../base/ui/offers'
import type { Said } from './answers'
import type { Role } from './applicant'
import { nobody, type PersonDraft } from './person'
import { spousesOf } from './spouses'
import { isSameName, useListed } from './useListed'
import { type ResidentCard, residentsCalls } from '../../people/residents/calls'
import { receptionTexts } from './texts'

type Props = {
  person: PersonDraft
  /** Who the applicant may be, and who she is. */
  roles: Role[]
  role: Role | undefined
  /** Has a key for each of the procedure's questions, and no other. */
  said: Said
  answer: (answers: Said) => void
}

const child = { name: 'TenTre', ethnicity: 'DanTocTre' }
const partner = { name: 'TenVoChong', number: 'SoDinhDanhVoChong', ethnicity: 'DanTocVoChong' }

/** Returns the offers by field, for the questions that are asked and not answered yet. */
export function useHouseholdOffers({ person, roles, role, said, answer }: Props): Record<string, Offer[]> {
  const { t, label } = useWords(receptionTexts)
  const thisYear = useThisYear()
  const groups = useSchema().data?.code_lists.DanToc?.items
  const isOpen = (field: string) => said[field]?.trim() === ''
  const otherParent = role?.sex ? roles.find(({ sex }) => sex !== '' && sex !== role.sex) : undefined
  const asksForChild = child.ethnicity in said
  const home = useHome(person, otherParent !== undefined || asksForChild, asksForChild)
  const partnersHome = useHome(
    { ...nobody, name: said[partner.name] ?? '', number: said[partner.number] ?? '' },
    isOpen(partner.ethnicity),
    true,
  )
  const ethnicity = (field: string, member: ResidentCard | undefined, isOwn: boolean): Offer[] => {
    const group = groups?.find(({ code }) => code === member?.ethnicity)
    if (group === undefined || !isOpen(field)) return []
    const words = { value: label(group.label), name: member?.name }
    const text = t(isOwn ? 'residents.offer.listed' : 'residents.offer.like', words)
    return [{ label: text, take: () => answer({ [field]: group.code }) }]
  }
  const named = (field = '') => home.members.filter(({ name }) => isSameName(name, said[field] ?? ''))
  // A pupil is in the list herself. A newborn isn't, and takes either parent's.
  const [listedChild] = named(child.name).filter((member) => member.ethnicity !== undefined)
  const parents = role === undefined ? [] : [home.self, ...named(otherParent?.name)]
  const unlike = parents.filter((one, i) => parents.findIndex((other) => other?.ethnicity === one?.ethnicity) === i)
  const offers = {
    [partner.ethnicity]: ethnicity(partner.ethnicity, partnersHome.self, true),
    [child.ethnicity]:
      listedChild === undefined
        ? unlike.flatMap((parent) => ethnicity(child.ethnicity, parent, false))
        : ethnicity(child.ethnicity, listedChild, true),
  }
  if (otherParent === undefined || home.self === undefined || !isOpen(otherParent.name)) return offers
  const typedNumber = said[otherParent.number]?.trim() ?? ''
  offers[otherParent.name] = spousesOf(home.self, home.members, otherParent.sex, thisYear)
    .filter(({ number }) => typedNumber === '' || number === typedNumber)
    .map(({ name, number, relation, born }) => ({
      label: t('residents.offer.member', { name, facts: dotted(relation, showDate(born)) }),
      take: () => answer({ [otherParent.name]: name, [otherParent.number]: number }),
    }))
  return offers
}

/** Returns a person's household, and herself among its members. */
function useHome(person: PersonDraft, wanted: boolean, withEthnicity: boolean) {
  const api = useApi(residentsCalls)
  const id = useListed(person, wanted)?.id ?? ''
  const members =
    useQuery({
      queryKey: ['records', 'residents', 'home', id, withEthnicity],
      queryFn: () => api.household('residents', id, '', withEthnicity),
      enabled: id !== '',
    }).data?.members ?? []
  return { members, self: members.find((member) => member.id === id) }
}
