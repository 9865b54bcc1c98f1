// The menu follows the officer's role and the office's phase, never data. The rest is under "other registers".
import { useApart, useNode, useRights, useSchema } from '../base/api/queries'
import type { Collection } from '../base/api/types'
import { useSeat } from '../base/api/seat'
import { useOfficeAsks } from '../server/requests/queries'
import { useAtCentre } from '../feature/network/level'
import { countText } from '../office/registers/inbox/counts'
import { useWords } from '../base/i18n'
import { documentRegisters } from '../office/documents/outgoing/proposals'
import { paths, type Route } from '../base/ui/router'
import type { Entry, MenuRow } from '../base/ui/menu'
import { menuFiles } from './folders'
import { listTexts } from '../feature/list/texts'
import { outgoingTexts } from '../office/documents/outgoing/texts'
import { appTexts } from './texts'
import { readVisit } from './tour/visit'

/** The menus, of which an officer gets the rows that her rights show. `apart` is the Party's and the Front's. */
const menus = {
  officer: ['today', 'c/dossiers', 'c/copies', 'c/petitions', 'documents', 'households', 'reports'],
  specialist: ['today', 'c/dossiers', 'c/petitions', 'documents', 'households', 'reports'],
  leader: ['today', 'c/tasks', 'overview', 'reports'],
  apart: ['today', 'c/opinions', 'c/tasks', 'documents', 'c/meetings', 'reports'],
  apartLeader: ['today', 'c/opinions', 'c/tasks', 'documents', 'directives', 'overview', 'reports'],
  province: ['offices', 'reports', 'directives', 'rules', 'overview', 'roadmap', 'sent'],
  withoutRecords: ['offices', 'overview', 'directives', 'rules', 'roadmap', 'settings'],
}

function useMenuName(): keyof typeof menus {
  const seat = useSeat()
  const apart = useApart()
  const { desk, may } = useRights()
  if (!may('read')) return 'withoutRecords'
  if (apart && seat !== 'province') return seat === 'leader' ? 'apartLeader' : 'apart'
  return seat === 'officer' && desk === 'specialist' ? 'specialist' : seat
}

/** The order of the rows. "*" stands for the registers, and a row that isn't named comes last. */
const order = [
  'today',
  'offices',
  'reminders',
  'households',
  '*',
  'overview',
  'sent',
  'directives',
  'reports',
  'scores',
  'duplicates',
  'posters',
  'stick',
  'rules',
  'provinceDocuments',
  'registers',
  'roadmap',
  'asks',
  'access',
  'machine',
  'papers',
  'settings',
  'demo',
  'yearEnd',
  'hamletForms',
  'law',
  'release',
]

function rank({ id, collection }: MenuRow): number {
  const index = order.indexOf(collection === undefined ? id : '*')
  return index < 0 ? order.length : index
}

/** The centre has these rows and no others. */
const ofCentre = [...menus.province, 'machine', 'settings']

/** Whether the first page is the officer's work: not at a province, nor without the right to read. Null if unknown. */
export function useHasToday(): boolean | null {
  const { may, known } = useRights()
  const role = useNode().data?.role
  return known && role !== undefined ? may('read') && role !== 'province' : null
}

/** Whether the first page joins a leader's queue with the office's figures. */
export function useHasMorning(): boolean {
  const { may } = useRights()
  return useSeat() === 'leader' && may('read') && may('figures')
}

/** Whether the first page shows a province's offices, or the centre's provinces. */
export function useHasOffices(): boolean {
  const { may } = useRights()
  const node = useNode().data
  return node?.role === 'province' && node.province !== '' && may('manage')
}

/** A province's supervisor reads the communes' records, and has neither the offices' page nor work of her own. */
export function useSupervises(): boolean {
  const { may } = useRights()
  const node = useNode().data
  return !useAtCentre() && node?.role === 'province' && node.province !== '' && may('read') && !may('manage')
}

/** Every place that this officer can go to, in the order of "other registers". */
function useRows(route: Route): MenuRow[] {
  const { t, label, language } = useWords(appTexts, listTexts)
  const { may, leads } = useRights()
  const seat = useSeat()
  const registers = (useSchema().data?.collections ?? []).filter(
    // Poverty reviews name nobody, and are shown on their households' pages.
    (c) => c.place === undefined && c.kept_by === undefined && c.id !== 'poverty_reviews',
  )
  const node = useNode().data
  const hasToday = useHasToday() === true
  const hasOffices = useHasOffices()
  const inProvince = node !== undefined && node.province !== ''
  const atCentre = useAtCentre()
  const road = useOfficeAsks().data?.roadmap
  const at = (...pages: Route['page'][]) => pages.includes(route.page)
  const counted = (count: number, more = false) => (count === 0 ? {} : { count: countText({ count, more }, language) })
  const open =
    'collection' in route ? route.collection : at('home') && !hasToday && !hasOffices ? registers[0]?.id : undefined
  // The books of certification share the entry of the first, and their page switches between them.
  const [firstBook, ...otherBooks] = registers.filter((c) => c.copies !== null).map(({ id }) => id)
  const entryOfOpen = otherBooks.includes(open ?? '') ? firstBook : open
  const register = ({ id, label: name }: Collection) => ({
    id: `c/${id}`,
    collection: id,
    to: paths.list(id),
    label: seat === 'leader' && id === 'tasks' ? t('other.given') : label(name),
    current: !at('person') && id === entryOfOpen,
  })
  const context = { at, open, registers, may, seat, leads, hasToday, hasOffices, inProvince, atCentre, counted }
  const rows: MenuRow[] = [
    // oxlint-disable-next-line react/rules-of-hooks -- The files are fixed at the build, so the hooks keep their order.
    ...menuFiles.flatMap(({ useMenuRows }) => useMenuRows(context)),
    ...registers.map((c) => ({ ...register(c), shown: !otherBooks.includes(c.id) })),
    {
      id: 'settings',
      to: paths.settings,
      label: t('other.settings'),
      hint: t('other.settingsHint'),
      shown: may('manage'),
      current: at('settings') || (at('home') && seat !== 'province' && !may('read')),
    },
  ]
  return rows
    .filter(({ id, shown }) => shown && (!atCentre || ofCentre.includes(id)))
    .filter(({ id }) => id !== 'demo' || readVisit() === null) // The tour's first page has the links.
    .sort((a, b) => rank(a) - rank(b))
    .map((row) => ({ later: road?.later.includes(row.id) === true, ...row }))
}

/** One entry for both registers of documents. It comes with that of the incoming ones. */
function documentsRow(rows: MenuRow[], label: string): MenuRow[] {
  const current = rows.some((row) => row.current && documentRegisters.includes(row.collection ?? ''))
  const incoming = rows.filter(({ id }) => id === 'c/documents')
  return incoming.map(({ to }) => ({ id: 'documents', to, label, shown: true, current }))
}

export function useMenu(route: Route): { menu: Entry[]; others: Entry[]; later: Entry[] } {
  const { t } = useWords(appTexts, outgoingTexts)
  const all = useRows(route)
  const rows = all.filter((row) => row.later !== true)
  const choice = [...rows, ...documentsRow(rows, t('outgoing.documents'))]
  const menu = menus[useMenuName()].flatMap((id) => choice.filter((row) => row.id === id))
  // The outgoing documents have a tab for the incoming ones, so those are listed with them in any phase.
  const early = rows.some(({ id }) => id === 'c/outgoing') && 'c/documents'
  const others = all.filter((row) => (row.later !== true || row.id === early) && !menu.includes(row))
  // The entries for documents and for households each stand for several of the other registers.
  const current =
    !menu.some((row) => ['documents', 'households'].includes(row.id) && row.current) &&
    (route.page === 'other' || others.some((row) => row.current))
  return {
    menu: [...menu, { id: 'other', to: paths.other, label: t('app.other'), current }],
    others,
    later: all.filter((row) => row.later === true),
  }
}
