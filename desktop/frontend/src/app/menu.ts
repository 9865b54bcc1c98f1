// The menu's six entries, chosen by the officer's seat and rights. Everything else is under "other registers".
import { useReadsAccessLog } from '../machine/accesslog/columns'
import { useApart, useAtProvince, useNode, useRights, useSchema, useSearchPage, useSignedIn } from '../base/api/queries'
import type { Collection } from '../base/api/types'
import { useSeat, type Seat } from '../base/api/seat'
import { useOfficeAsks, useWaitingAsks } from '../office/asks/queries'
import { sentRecords, useAtCentre } from '../feature/network/level'
import { usePensionCounts } from '../people/benefits/findings'
import { useKeepsHouseholds, useSeesResidents } from '../people/households/rights'
import { countText, total } from '../office/inbox/counts'
import { useWords } from '../base/i18n'
import { provinceDocuments } from '../office/dispatch/queries'
import { documentRegisters } from '../office/outgoing/proposals'
import { useLeaderRows } from '../office/overview/queries'
import { needsHand } from '../server/watch/search'
import { useOffices } from '../server/watch/useOffices'
import { hasPeriodicReport } from '../office/reports/periodic'
import { useReports } from '../office/reports/queries'
import { useKeepsScores, useWaitingSheets } from '../office/scores/waiting'
import { paths, type Route } from '../base/ui/router'
import { useSticks } from '../machine/usbdrive/queries'
import { useInboxCounts } from '../office/inbox/queries'

export type Entry = {
  id: string
  to: string
  label: string
  current: boolean
  count?: string
  hint?: string
  /** The register that it opens, if it opens one. */
  collection?: string
}

/** A pinned row is in every seat's menu. A later one waits for a later phase of the roadmap, unless it has work. */
type Row = Entry & { shown: boolean; pinned?: boolean; later?: boolean }

const entries = 6

/** The rows that each seat wants in its menu, as far as there is room. Further registers fill what is left. */
const menus: Record<Seat, string[]> = {
  officer: ['today', 'c/dossiers', 'c/copies', 'c/petitions', 'documents', 'households', 'reports', 'overview'],
  leader: ['morning', 'approvals', 'c/tasks', 'overview', 'today', 'households'],
  province: ['offices', 'reports', 'directives', 'rules', 'overview', 'roadmap', 'sent'],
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

/** A province's viewer of figures is told nothing about machines. */
export function useSeesOnlyFigures(): boolean {
  const { may, known } = useRights()
  return useAtProvince() && known && !may('read') && !may('manage')
}

/** Every place that this officer can go to, in the order of "other registers". */
function useRows(route: Route): Row[] {
  const { t, label, language } = useWords()
  const { may } = useRights()
  const seat = useSeat()
  const registers = (useSchema().data?.collections ?? []).filter(
    // Poverty reviews name nobody, and are shown on their households' pages.
    (c) => c.place === undefined && c.kept_by === undefined && c.id !== 'poverty_reviews',
  )
  const keepsScores = useKeepsScores()
  const node = useNode().data
  const hasToday = useHasToday() === true
  const hasOffices = useHasOffices()
  const needy =
    (useOffices(hasOffices).data?.offices ?? []).filter(needsHand).length + useWaitingAsks(hasOffices).helps.length
  const inProvince = node !== undefined && node.province !== ''
  const plugged = (useSticks(may('write')).data?.sticks ?? []).length > 0
  const hasReports = may('read') && (inProvince || (seat !== 'province' && registers.some(hasPeriodicReport)))
  const owed = (useReports(hasReports && inProvince && seat !== 'province').data ?? []).filter(
    ({ missing }) => missing > 0,
  ).length
  const atCentre = useAtCentre()
  const apart = useApart()
  const inbox = useInboxCounts(may('write')).data
  const road = useOfficeAsks().data?.roadmap
  const leads = useRights().roles.includes('lanh-dao')
  const seesOnlyFigures = useSeesOnlyFigures()
  const readsAccessLog = useReadsAccessLog()
  const seesResidents = useSeesResidents()
  const keepsHouseholds = useKeepsHouseholds()
  const findings = usePensionCounts(useSeesResidents() && may('figures')).data?.waiting ?? 0
  const approvals = (useLeaderRows('approvals', 1, hasToday).data?.total ?? 0) + useWaitingSheets().length
  const at = (...pages: Route['page'][]) => pages.includes(route.page)
  const counted = (count: number, more = false) => (count === 0 ? {} : { count: countText({ count, more }, language) })
  const tool = (id: 'inbox' | 'stick' | 'machine' | 'settings' | 'demo') => ({
    id,
    to: paths[id],
    label: t(`other.${id}`),
    hint: t(`other.${id}Hint`),
    current: at(id),
  })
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
  const rows: Row[] = [
    {
      id: 'today',
      shown: hasToday,
      to: seat === 'leader' ? paths.today : paths.home,
      label: t('today.title'),
      hint: t('other.todayHint'),
      current: at('home', 'person', 'cash', 'hamletNotices', 'portal', 'portalList'),
    },
    {
      id: 'offices',
      shown: hasOffices,
      to: paths.home,
      label: t('offices.title'),
      current: at('home', 'office', 'communes'),
      ...counted(needy),
    },
    {
      ...tool('inbox'),
      // A province settles nothing here, so it sees the inbox only when something is in it.
      shown: may('write') && (seat !== 'province' || (inbox !== undefined && total(inbox).count > 0)),
      ...(inbox === undefined ? {} : counted(total(inbox).count, total(inbox).more)),
    },
    {
      id: 'reminders',
      shown: hasToday && registers.some((c) => c.due !== undefined),
      to: paths.reminders,
      label: t('remind.title'),
      hint: t('remind.hint'),
      current: at('reminders'),
    },
    {
      id: 'households',
      // Without the right, it is among the other registers, where its page says how to get that.
      shown: seesResidents || (keepsHouseholds && may('read')),
      to: paths.households,
      label: t('benefits.menu'),
      hint: t('benefits.menuHint'),
      current: at('households'),
      ...counted(findings),
    },
    ...registers.map((c) => ({ ...register(c), shown: !otherBooks.includes(c.id) })),
    {
      id: 'overview',
      shown: may('figures'),
      to: paths.kpi,
      label: t('app.kpi'),
      hint: t('other.overviewHint'),
      current: at('kpi', 'figure') || (atCentre && !hasOffices && at('home')),
    },
    {
      id: 'sent',
      shown: atCentre && may('read'),
      to: paths.list(sentRecords),
      label: t('centre.records'),
      current: open === sentRecords,
    },
    {
      id: 'morning',
      shown: leads || (seat === 'province' && may('read')),
      to: paths.morning,
      label: t('figures.morning'),
      hint: t('other.morningHint'),
      current: at('morning'),
    },
    {
      id: 'approvals',
      shown: leads || approvals > 0,
      to: paths.approvals,
      label: t('figures.approvals'),
      current: at('approvals'),
      ...counted(approvals + owed), // its page also lists the reports that are owed
    },
    {
      id: 'directives',
      shown: may('figures') && (may('read') || seat !== 'province'),
      pinned: !may('read'),
      to: paths.directives,
      label: t('directives.title'),
      hint: t('other.directivesHint'),
      current: at('directives') || open?.endsWith('directives') === true,
    },
    {
      id: 'reports',
      shown: hasReports,
      to: paths.reports,
      label: t('reports.title'),
      hint: t('other.reportsHint'),
      current: at('reports'),
      ...counted(seat === 'province' ? 0 : owed),
    },
    {
      id: 'scores',
      shown: keepsScores && (seat === 'province' ? inProvince && may('figures') : may('read') || may('manage')),
      to: paths.scores(),
      label: t('scores.title'),
      hint: t('scores.menuHint'),
      current: at('scores'),
    },
    {
      id: 'duplicates',
      shown: hasToday && registers.some((c) => Boolean(c.person)),
      to: paths.duplicates,
      label: t('duplicates.title'),
      hint: t('duplicates.hint'),
      current: at('duplicates'),
    },
    {
      id: 'posters',
      shown: hasToday && may('figures') && !apart,
      to: paths.posters,
      label: t('posters.title'),
      hint: t('posters.menuHint'),
      current: at('posters'),
    },
    { ...tool('stick'), shown: may('write'), pinned: plugged },
    {
      id: 'rules',
      shown: inProvince && (may('read') || may('manage')),
      to: paths.rules,
      label: t(seat === 'province' ? 'rules.title' : 'rules.titleOffice'),
      hint: t('rules.menuHint'),
      current: at('rules'),
    },
    {
      id: 'provinceDocuments',
      shown: seat === 'province' && inProvince && may('read'),
      to: paths.list(provinceDocuments),
      label: t('dispatch.menu'),
      hint: t('dispatch.menuHint'),
      current: open === provinceDocuments,
    },
    {
      id: 'registers',
      shown: hasOffices,
      to: paths.registers,
      label: t('definitions.title'),
      hint: t('definitions.menuHint'),
      current: at('registers'),
    },
    {
      id: 'roadmap',
      shown: atCentre ? may('figures') : hasOffices || road !== undefined,
      to: paths.roadmap,
      label: t('roadmap.title'),
      hint: t('roadmap.menuHint'),
      current: at('roadmap'),
    },
    {
      id: 'asks',
      shown: seat === 'province' ? hasOffices : inProvince,
      to: paths.asks,
      label: t(seat === 'province' ? 'asks.title' : 'asks.titleOffice'),
      hint: t('asks.menuHint'),
      current: at('asks'),
    },
    {
      id: 'access',
      shown: readsAccessLog && (leads || !may('manage')), // Administrators find it in the settings.
      to: paths.access,
      label: t('settings.access'),
      hint: t('access.menuHint'),
      current: at('access'),
    },
    { ...tool('machine'), shown: !seesOnlyFigures },
    {
      id: 'papers',
      shown: true,
      to: paths.papers,
      label: t('papers.title'),
      hint: t('papers.hint'),
      current: at('papers'),
    },
    {
      ...tool('settings'),
      shown: may('manage'),
      pinned: !may('read'),
      current: at('settings') || (at('home') && seat !== 'province' && !may('read')),
    },
    { ...tool('demo'), shown: node?.demo === true && may('write') },
  ]
  return rows
    .filter(({ id, shown }) => shown && (!atCentre || ofCentre.includes(id)))
    .map((row) => ({ ...row, later: road?.later.includes(row.id) === true && row.count === undefined }))
}

/** What leaves an officer's menu while there is no room, first to last. Petitions also reach her in today's work. */
const givingWay = ['overview', 'reports', 'c/petitions', 'c/copies']

function fitted(wanted: Row[], room: number): Row[] {
  const leaving = givingWay.filter((id) => wanted.some((row) => row.id === id))
  const left = leaving.slice(0, Math.max(0, wanted.length - room))
  return wanted.filter(({ id }) => !left.includes(id))
}

/** One entry for both registers of documents, if there are any. */
function documentsRow(rows: Row[], label: string): Row[] {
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
  const { t } = useWords()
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
  const countOf = (id: string) => others.find((row) => row.id === id)?.count
  // The reports may have left an officer's menu. A leader finds them among her approvals.
  const count = countOf('inbox') ?? (seat === 'officer' ? countOf('reports') : undefined)
  const current =
    !menu.some((row) => row.id === 'documents' && row.current) &&
    (route.page === 'other' || others.some((row) => row.current && row.id !== 'settings'))
  const inSettings =
    route.page === 'settings' ||
    ('collection' in route && collections.some((c) => c.id === route.collection && c.place === 'settings'))
  return {
    menu: [
      ...menu,
      { id: 'other', to: paths.other, label: t('app.other'), current, ...(count === undefined ? {} : { count }) },
    ],
    others,
    later: all.filter((row) => row.later === true),
    inSettings,
  }
}
