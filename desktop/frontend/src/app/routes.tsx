// Finds the page of an address. The routes here choose between the pages of several folders, and all others are in
// their folders. The counter's pages are imported directly, so that no key is lost while one loads.
import { useEffect, useMemo, type ReactNode } from 'react'
import { matchRoute, useRouter, type Parser } from 'wouter'
import { usePathname } from 'wouter/use-browser-location'
import { useNode, useRights, useSignedIn } from '../base/api/queries'
import type { Heap } from '../base/api/types'
import { useAtCentre } from '../feature/network/level'
import { CopiesPage } from '../office/dossiers/reception/copies/CopiesPage'
import { useWords } from '../base/i18n'
import { ListPage } from '../feature/list/ListPage'
import { NewPage, RecordPage } from './record/RecordPage'
import { isOfSettings, partOfRegister } from './settings/parts'
import { SettingsPage } from './settings/SettingsPage'
import { PersonPage } from '../office/people/households/PersonPage'
import { MessagesPage } from '../office/dossiers/reception/today/QueueRows'
import { TodayPage } from '../office/dossiers/reception/today/TodayPage'
import { Loaded, Page } from '../base/ui/Page'
import { Reading } from '../base/ui/Reading'
import { useHasMorning, useHasOffices, useHasToday, useMenu, useSupervises } from './menu'
import { OtherPage } from './OtherPage'
import { navigate, paths, type Route } from '../base/ui/router'
import { type Params, route, withSchema, NotFound } from '../base/ui/routes'
import { lazyComponent } from '../base/loading'
import { DirectivePage, DirectivesPage } from '../office/directives/routes'
import { overviewPaths } from '../office/overview/paths'
import { KpiPage, MorningPage } from '../office/overview/routes'
import { SettingPage } from '../office/rules/routes'
import { OfficeRoadmap, CountryRoadmap, RoadmapPage } from '../server/roadmap/routes'
import { OfficesPage } from '../server/monitor/routes'
import { routeFiles } from './folders'
import { appTexts } from './texts'

const ImportPage = lazyComponent(() => import('../office/imports/ImportPage'), 'ImportPage')

/** The first that matches is taken. No address matches the routes of two folders, so their order is free. */
export const routes = [
  route('home', '/', () => <Home />),
  route('home', '/today/:heap?', ({ heap }) => <Home heap={heap} />),
  route('home', '/morning', () => <Morning />),
  route('home', '/approvals', () => <Queue unfolded={false} />),
  route('inbox', '/inbox', () => <Queue unfolded />),
  route('other', '/other', () => <OtherPage route={{ page: 'other' }} />),

  route('list', '/c/:collection', ({ collection }) => <Register name={collection} show="list" />),
  route('list', '/c/:collection/all', ({ collection }) => <Register name={collection} show="all" />),
  route('new', '/c/:collection/new', ({ collection }) => <Register name={collection} show="new" />),
  route('import', '/c/:collection/import', ({ collection }) => <Register name={collection} show="import" />),
  route('record', '/c/:collection/r/:id', ({ collection, id }) => <Register name={collection} show="view" id={id} />),
  route('record', '/c/:collection/r/:id/edit', ({ collection, id }) => (
    <Register name={collection} show="view" id={id} />
  )),
  route('person', '/people/:collection/:id', ({ collection, id }) =>
    withSchema((schema) => <PersonPage key={id} schema={schema} collection={collection} id={id} />),
  ),
  route('roadmap', '/roadmap', () => <Roadmap />),

  route('settings', '/settings/:part?', ({ part }) =>
    withSchema((schema) => <SettingsPage schema={schema} part={part} />),
  ),
  ...routeFiles.flatMap((file) => file.routes ?? []),
]

/** The route of the current address, and its page. They stay the same while only the frame around them changes. */
export function useMatchedRoute(): { route: Route; page: ReactNode } {
  const { parser } = useRouter()
  const pathname = usePathname()
  return useMemo(() => matched(parser, pathname), [parser, pathname])
}

function matched(parser: Parser, pathname: string): { route: Route; page: ReactNode } {
  for (const { page, path, draw } of routes) {
    const [matches, escaped] = matchRoute<Params>(parser, path, pathname)
    if (!matches) continue
    const params = decodeParams(escaped)
    return { route: { ...params, page }, page: draw(params) }
  }
  return { route: { page: 'unknown' }, page: <NotFound /> }
}

/** The named parameters that are given. One with a broken escape stays as it is. */
function decodeParams(escaped: Params): Params {
  const params: Params = {}
  for (const [name, text] of Object.entries(escaped)) {
    if (text === undefined || /^\d/.test(name)) continue
    try {
      params[name] = decodeURIComponent(text)
    } catch {
      params[name] = text
    }
  }
  return params
}

/** The lists behind the figures of an officer's first page. */
const heaps: readonly Heap[] = ['today', 'overdue', 'papers', 'ready', 'official', 'mine']

/** The first page depends on the kind of node and on who has signed in. */
function Home({ heap }: { heap?: string | undefined }) {
  const atRoot = usePathname() === paths.home
  const atCentre = useAtCentre()
  const hasOffices = useHasOffices()
  const hasToday = useHasToday()
  const hasMorning = useHasMorning()
  const supervises = useSupervises()
  const { may } = useRights()
  const { t } = useWords(appTexts)
  const hasNoRights = useSignedIn()?.rights.length === 0
  const known = heaps.find((name) => name === heap) ?? null
  if (heap !== undefined && known === null) return <NotFound />
  if (hasNoRights) return <Page title={t('officerReview.noRights')} lead={t('officerReview.noRightsHint')} />
  if (supervises && atRoot) return <ToFirstEntry />
  if (hasOffices) return <OfficesPage />
  if (atCentre) return <KpiPage />
  if (hasToday === null) return <Reading />
  return withSchema((schema) => {
    if (hasMorning && known === null) return <MorningPage schema={schema} />
    if (hasToday) return <TodayPage key={known} schema={schema} heap={known} />
    if (may('manage') && !may('read')) return <SettingsPage schema={schema} part={undefined} />
    const [first] = schema.collections
    return first === undefined ? <KpiPage /> : <Register name={first.id} show="list" />
  })
}

/** The queue, whatever the officer's first page is. */
function Queue({ unfolded }: { unfolded: boolean }) {
  const hasToday = useHasToday()
  const hasMorning = useHasMorning()
  if (hasToday === null) return <Reading />
  return withSchema((schema) => {
    const queue = { schema, unfolded, approvalsFirst: !unfolded }
    if (hasMorning) return <MorningPage key={String(unfolded)} {...queue} />
    if (hasToday) return <TodayPage key={String(unfolded)} {...queue} heap={null} />
    return unfolded ? <MessagesPage schema={schema} /> : <Redirect to="/inbox" />
  })
}

/** Another address of a leader's first page. Everybody else finds its figures in the overview. */
function Morning() {
  const known = useHasToday() !== null
  if (useHasMorning()) return <Home />
  return known ? <Redirect to={overviewPaths.kpi} /> : <Reading />
}

function ToFirstEntry() {
  return <Redirect to={useMenu({ page: 'home' }).menu[0]?.to ?? paths.other} />
}

function Redirect({ to }: { to: string }) {
  useEffect(() => navigate(to, { replace: true }), [to])
  return null
}

type RegisterProps = { name: string; show: 'list' | 'all' | 'new' | 'import' | 'view'; id?: string }

/**
 * The pages of any register. A node that only reads, and a register that the program keeps, show the list instead of a
 * form. A register of the settings shows what is in force, and has its list under "all".
 */
function Register({ name, show, id }: RegisterProps) {
  const writes = useNode().data?.read_only === false
  const manages = useRights().may('manage')
  return withSchema((schema) => {
    const collection = schema.collections.find((known) => known.id === name)
    if (name === 'directives' || name === 'province_directives')
      return id === undefined ? <DirectivesPage /> : <DirectivePage key={id} {...{ schema, collection, id }} />
    if (collection === undefined) return <NotFound />
    const pack = { schema, collection }
    if (id !== undefined) return <RecordPage key={id} {...pack} id={id} />
    const takesEntries = writes && collection.kept_by === undefined
    if (show === 'new' && takesEntries) return <NewPage key={name} {...pack} />
    if (show === 'import' && takesEntries) return <ImportPage key={name} {...pack} />
    const isSetting = show === 'list' && writes && isOfSettings(collection)
    if (isSetting && manages) return <SettingsPage schema={schema} part={partOfRegister[name] ?? name} />
    if (isSetting) return <SettingPage key={name} {...pack} />
    if (show === 'list' && collection.copies !== null)
      return <CopiesPage key={name} {...pack} fields={collection.copies} />
    return <ListPage key={name} {...pack} />
  })
}

function Roadmap() {
  const { later } = useMenu({ page: 'roadmap' })
  const node = useNode()
  if (useAtCentre()) return <CountryRoadmap />
  return (
    <Loaded query={node}>
      {({ role }) => (role === 'province' ? <RoadmapPage /> : <OfficeRoadmap later={later} />)}
    </Loaded>
  )
}
