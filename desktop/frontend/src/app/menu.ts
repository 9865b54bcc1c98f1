// The menu's six entries, chosen by the officer's seat and rights. Everything else is under "other registers".
import { useNode, useRights, useSchema, useSearchPage, useSignedIn } from '../base/api/queries'
import type { Collection } from '../base/api/types'
import { useSeat, type Seat } from '../base/api/seat'
import { useOfficeAsks } from '../office/asks/queries'
import { useAtCentre } from '../feature/network/level'
import { useSeesResidents } from '../people/households/rights'
import { countText } from '../office/inbox/counts'
import { useWords } from '../base/i18n'
import { documentRegisters } from '../office/outgoing/proposals'
import { paths, type Route } from '../base/ui/router'
import type { Entry, MenuRow } from '../base/ui/menu'
import { menuFiles } from './folders'
import { listTexts } from '../feature/list/texts'
import { outgoingTexts } from '../office/outgoing/texts'
import { appTexts } from './texts'

const entries = 6

/** The rows that each seat wants in its menu, as far as there is room. Further registers fill what is left. */
const menus: Record<Seat, string[]> = {
  officer: ['today', 'c/dossiers', 'c/copies', 'c/petitions', 'documents', 'households', 'reports', 'overview'],
  leader: ['morning', 'today', 'c/tasks', 'overview', 'reports', 'households'],
  province: ['offices', 'reports', 'directives', 'rules', 'overview', 'roadmap', 'sent'],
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
  'morning',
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
  const { may } = useRights()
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
  const leads = useRights().roles.includes('lanh-dao')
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
      pinned: !may('read'),
      current: at('settings') || (at('home') && seat !== 'province' && !may('read')),
    },
  ]
  return rows
    .filter(({ id, shown }) => shown && (!atCentre || ofCentre.includes(id)))
    .sort((a, b) => rank(a) - rank(b))
    .map((row) => ({ ...row, later: road?.later.includes(row.id) === true && row.count === undefined }))
}

/** What leaves an officer's menu while there is no room, first to last. Petitions also reach her in today's work. */
const givingWay = ['overview', 'c/petitions', 'households', 'c/copies']

function fitted(wanted: MenuRow[], room: number): MenuRow[] {
  const leaving = givingWay.filter((id) => wanted.some((row) => row.id === id))
  const left = leaving.slice(0, Math.max(0, wanted.length - room))
  return wanted.filter(({ id }) => !left.includes(id))
}

/** One entry for both registers of documents, if there are any. */
function documentsRow(rows: MenuRow[], label: string): MenuRow[] {
  const registers = rows.filter(({ collection }) => documentRegisters.includes(collection ?? ''))
  const current = registers.some((row) => row.current)
  return registers.slice(0, 1).map(({ to }) => ({ id: 'documents', to, label, shown: true, current }))
}

/** No role says who keeps the documents. It is whoever has entered one. */
function useKeepsDocuments(enabled: boolean): boolean {
  const officer = useSignedIn()?.officer.id
  const filters = [{ field: 'NguoiVaoSo', op: 'eq' as const, value: officer ?? '' }]
  return (useSearchPage('documents', { filters, limit: 1 }, enabled).data?.total ?? 0) > 0
}

export function useMenu(route: Route): { menu: Entry[]; others: Entry[]; later: Entry[]; inSettings: boolean } {
  const { t } = useWords(appTexts, outgoingTexts)
  const all = useRows(route)
  const rows = all.filter((row) => row.later !== true)
  const collections = useSchema().data?.collections ?? []
  const pinned = rows.filter((row) => row.pinned === true)
  const seat = useSeat()
  const { roles, may } = useRights()
  const isOfficer = seat === 'officer'
  const isSpecialist = isOfficer && roles.includes('chuyen-mon') && !roles.includes('mot-cua')
  const keepsDocuments = useKeepsDocuments(isOfficer && may('write') && rows.some(({ id }) => id === 'c/documents'))
  const unwanted: Record<string, boolean> = {
    households: !useSeesResidents(),
    documents: !isSpecialist && !keepsDocuments,
    'c/copies': isSpecialist,
  }
  const choice = [...rows, ...documentsRow(rows, t('outgoing.documents'))]
  const wanted = menus[seat].flatMap((id) => choice.filter((row) => row.id === id && unwanted[id] !== true))
  const covered = wanted.some(({ id }) => id === 'documents') ? documentRegisters : []
  const spare = rows.filter(
    (row) => row.id.startsWith('c/') && !wanted.includes(row) && !covered.includes(row.collection ?? ''),
  )
  // The last entry is "other registers". At the centre it comes on top, since guiding the roadmap is daily work there.
  const room = entries - (useAtCentre() ? 0 : 1) - pinned.length
  const menu = [...[...(isOfficer ? fitted(wanted, room) : wanted), ...spare].slice(0, room), ...pinned]
  const others = rows.filter((row) => !menu.includes(row))
  const current =
    !menu.some((row) => row.id === 'documents' && row.current) &&
    (route.page === 'other' || others.some((row) => row.current && row.id !== 'settings'))
  const inSettings =
    route.page === 'settings' ||
    ('collection' in route && collections.some((c) => c.id === route.collection && c.place === 'settings'))
  return {
    menu: [...menu, { id: 'other', to: paths.other, label: t('app.other'), current }],
    others,
    later: all.filter((row) => row.later === true),
    inSettings,
  }
}
