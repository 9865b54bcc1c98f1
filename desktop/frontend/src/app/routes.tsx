// Every page and its address. To add a page, add a row to `routes`; the first row that matches is taken.
import { useEffect, useMemo, type ReactNode } from 'react'
import { matchRoute, useRouter, type Parser, type StringRouteParams } from 'wouter'
import { usePathname } from 'wouter/use-browser-location'
import { AccessPage } from '../machine/accesslog/AccessPage'
import { useNode, useRights, useSchema, useSignedIn } from '../base/api/queries'
import type { Heap, Schema } from '../base/api/types'
import { useSeat } from '../base/api/seat'
import { AsksPage } from '../office/asks/AsksPage'
import { useAtCentre } from '../feature/network/level'
import { CopiesPage } from '../office/copies/CopiesPage'
import { RegisterPage } from '../office/definitions/RegisterPage'
import { RegistersPage } from '../office/definitions/RegistersPage'
import { DirectivePage } from '../office/directives/DirectivePage'
import { DirectivesPage } from '../office/directives/DirectivesPage'
import { DuplicatesPage } from '../people/duplicates/DuplicatesPage'
import { EditorPage } from '../office/definitions/editor/EditorPage'
import { HouseholdsPage } from '../people/benefits/HouseholdsPage'
import { ListImportPage } from '../people/households/lists/ListImportPage'
import { useWords } from '../base/i18n'
import { InboxPage } from '../office/inbox/InboxPage'
import { ApprovalsPage } from '../office/overview/Approvals'
import { FigurePage } from '../office/overview/FigurePage'
import { KpiPage } from '../office/overview/KpiPage'
import { MorningPage, ToMorning } from '../office/overview/MorningPage'
import { ListPage } from '../feature/list/ListPage'
import { DemoPage } from '../diagnostics/DemoPage'
import { MachinePage } from '../diagnostics/MachinePage'
import { StickPage } from '../machine/usbdrive/StickPage'
import { HandedBackPage } from '../server/handback/HandedBackPage'
import { OfficePage } from '../server/watch/OfficePage'
import { OfficesPage } from '../server/watch/OfficesPage'
import { PostersPage } from '../citizens/opendata/PostersPage'
import { PapersPage } from '../office/papers/PapersPage'
import { PersonPage } from '../people/households/PersonPage'
import { CopyPage } from '../office/portal/CopyPage'
import { OfficialListPage } from '../office/portal/OfficialListPage'
import { CommunesPage } from '../server/province/CommunesPage'
import { NoticesPage } from '../office/hamlets/NoticesPage'
import { ScoresPage } from '../office/scores/ScoresPage'
import { SetupPage as ScoringPage } from '../office/scores/SetupPage'
import { RedatingPage } from '../office/redating/RedatingPage'
import { BookPage } from '../office/books/BookPage'
import { CashPage } from '../office/cash/CashPage'
import { NewPage, RecordPage } from './record/RecordPage'
import { ReliefPage } from '../office/reports/relief/ReliefPage'
import { ReportsPage } from '../office/reports/ReportsPage'
import { OfficeRoadmap } from '../server/roadmap/OfficeRoadmap'
import { CountryRoadmap } from '../server/roadmap/CountryRoadmap'
import { RoadmapPage } from '../server/roadmap/RoadmapPage'
import { RulesPage } from '../office/rules/RulesPage'
import { TemplatesPage } from '../office/templates/TemplatesPage'
import { partOfRegister } from './settings/parts'
import { SettingsPage } from './settings/SettingsPage'
import { ImportPage } from '../office/imports/ImportPage'
import { RemindersPage } from '../office/today/Reminders'
import { TodayPage } from '../office/today/TodayPage'
import { Loaded, Page } from '../base/ui/Page'
import { Reading } from '../base/ui/Reading'
import { useHasOffices, useHasToday, useMenu, useSeesOnlyFigures, useSupervises } from './menu'
import { OtherPage } from './OtherPage'
import { navigate, paths, type PageName, type Route } from '../base/ui/router'

const routes = [
  route('home', '/', () => <Home />),
  route('home', '/today/:heap?', ({ heap }) => <Home heap={heap} />),
  route('morning', '/morning', () => <MorningPage />),
  route('approvals', '/approvals', () => <ApprovalsPage />),
  route('reminders', '/reminders', () => withSchema((schema) => <RemindersPage schema={schema} />)),
  route('duplicates', '/duplicates', () => <DuplicatesPage />),
  route('inbox', '/inbox', () => withSchema((schema) => <InboxPage schema={schema} />)),
  route('other', '/other', () => <OtherPage route={{ page: 'other' }} />),

  route('list', '/c/:collection', ({ collection }) => <Register name={collection} show="list" />),
  route('new', '/c/:collection/new', ({ collection }) => <Register name={collection} show="new" />),
  route('book', '/c/:collection/book/:year?', ({ collection, year }) => <BookPage register={collection} year={year} />),
  route('import', '/c/:collection/import', ({ collection }) => <Register name={collection} show="import" />),
  route('record', '/c/:collection/r/:id', ({ collection, id }) => <Register name={collection} show="view" id={id} />),
  route('record', '/c/:collection/r/:id/edit', ({ collection, id }) => (
    <Register name={collection} show="edit" id={id} />
  )),
  route('person', '/people/:collection/:id', ({ collection, id }) =>
    withSchema((schema) => <PersonPage key={id} schema={schema} collection={collection} id={id} />),
  ),

  route('households', '/households/import', () => withSchema((schema) => <ListImportPage schema={schema} />)),
  route('households', '/households', () => <HouseholdsPage />),

  route('redating', '/redating', () => withSchema((schema) => <RedatingPage schema={schema} />)),
  route('cash', '/cash', () => withSchema((schema) => <CashPage schema={schema} />)),
  route('hamletNotices', '/hamlet-notices', () => withSchema((schema) => <NoticesPage schema={schema} />)),
  route('portal', '/portal', () => withSchema((schema) => <CopyPage schema={schema} first={undefined} />)),
  route('portalList', '/portal/list', () => withSchema((schema) => <OfficialListPage schema={schema} />)),
  route('portal', '/portal/:register/:id', ({ register, id }) =>
    withSchema((schema) => <CopyPage key={id} schema={schema} first={{ collection: register, id }} />),
  ),

  route('kpi', '/kpi', () => <KpiPage />),
  route('figure', '/figures/:id', ({ id }) => <FigurePage key={id} id={id} />),
  route('scores', '/scores/setup', () => <ScoringPage />),
  route('scores', '/scores/:period?/:officer?/:show?', ({ period, officer, show }) => (
    <ScoresPage period={period} officer={officer} show={show} />
  )),
  route('directives', '/directives', () => <DirectivesPage />),
  route('reports', '/reports/:id/households', ({ id }) =>
    withSchema((schema) => <ReliefPage key={id} schema={schema} id={id} />),
  ),
  route('reports', '/reports/:id?', ({ id }) => <ReportsPage id={id} />),

  route('communes', '/communes', () => <CommunesPage />),
  route('office', '/offices/:commune', ({ commune }) => <OfficePage key={commune} commune={commune} />),
  route('handedBack', '/handed-back', () => <HandedBackPage />),
  route('asks', '/asks', () => <AsksPage />),
  route('rules', '/rules', () => withSchema((schema) => <RulesPage schema={schema} />)),
  route('registers', '/registers', () => <RegistersPage />),
  route('registers', '/registers/new', () => <EditorPage key="" />),
  route('registers', '/registers/:id/edit', ({ id }) => <EditorPage key={id} id={id} />),
  route('registers', '/registers/:id', ({ id }) => <RegisterPage key={id} id={id} />),
  route('roadmap', '/roadmap', () => <Roadmap />),

  route('settings', '/settings/:part?', ({ part }) =>
    withSchema((schema) => <SettingsPage schema={schema} part={part} />),
  ),
  route('templates', '/templates/:register?', ({ register }) =>
    withSchema((schema) => <TemplatesPage schema={schema} register={register} />),
  ),
  route('access', '/access', () => <AccessPage />),
  route('machine', '/machine', () => <Machine />),
  route('stick', '/stick', () => <StickPage />),
  route('posters', '/posters', () => <PostersPage />),
  route('papers', '/papers', () => <PapersPage />),
  route('demo', '/demo', () => <Demo />),
]

type Params = Record<string, string | undefined>

function route<Path extends string>(
  page: PageName,
  path: Path,
  draw: (params: StringRouteParams<Path>) => ReactNode,
): { page: PageName; path: string; draw: (params: Params) => ReactNode } {
  return { page, path, draw: (params) => draw(params as StringRouteParams<Path>) }
}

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

function withSchema(draw: (schema: Schema) => ReactNode): ReactNode {
  return <WithSchema draw={draw} />
}

function WithSchema({ draw }: { draw: (schema: Schema) => ReactNode }) {
  return <Loaded query={useSchema()}>{draw}</Loaded>
}

/** The lists behind the figures of an officer's first page. */
const heaps: readonly Heap[] = ['today', 'overdue', 'papers', 'ready', 'official', 'mine']

/** The first page depends on the kind of node and on who has signed in. */
function Home({ heap }: { heap?: string | undefined }) {
  const atRoot = usePathname() === paths.home
  const seat = useSeat()
  const atCentre = useAtCentre()
  const hasOffices = useHasOffices()
  const hasToday = useHasToday()
  const supervises = useSupervises()
  const { may } = useRights()
  const { t } = useWords()
  const hasNoRights = useSignedIn()?.rights.length === 0
  const known = heaps.find((name) => name === heap) ?? null
  if (heap !== undefined && known === null) return <NotFound />
  if (hasNoRights) return <Page title={t('officerReview.noRights')} lead={t('officerReview.noRightsHint')} />
  if (seat === 'leader' && atRoot) return <ToMorning />
  if (supervises && atRoot) return <ToFirstEntry />
  if (hasOffices) return <OfficesPage />
  if (atCentre) return <KpiPage />
  if (hasToday === null) return <Reading />
  return withSchema((schema) => {
    if (hasToday) return <TodayPage key={known} schema={schema} heap={known} />
    if (may('manage') && !may('read')) return <SettingsPage schema={schema} part={undefined} />
    const [first] = schema.collections
    return first === undefined ? <KpiPage /> : <Register name={first.id} show="list" />
  })
}

function ToFirstEntry() {
  const to = useMenu({ page: 'home' }).menu[0]?.to ?? paths.other
  useEffect(() => navigate(to, { replace: true }), [to])
  return null
}

type RegisterProps = { name: string; show: 'list' | 'new' | 'import' | 'view' | 'edit'; id?: string }

/** The pages of any register. A node that only reads shows the list instead of a form. */
function Register({ name, show, id }: RegisterProps) {
  const writes = useNode().data?.read_only === false
  const manages = useRights().may('manage')
  return withSchema((schema) => {
    const collection = schema.collections.find((known) => known.id === name)
    if (name === 'directives' || name === 'province_directives')
      return id === undefined ? <DirectivesPage /> : <DirectivePage key={id} {...{ schema, collection, id }} />
    if (collection === undefined) return <NotFound />
    const pack = { schema, collection }
    if (id !== undefined) return <RecordPage key={id} {...pack} id={id} editing={show === 'edit'} />
    if (show === 'new' && writes) return <NewPage key={name} {...pack} />
    if (show === 'import' && writes) return <ImportPage key={name} {...pack} />
    if (writes && manages && name in partOfRegister) return <SettingsPage schema={schema} part={partOfRegister[name]} />
    if (show === 'list' && collection.copies !== null)
      return <CopiesPage key={name} {...pack} fields={collection.copies} />
    return <ListPage key={name} {...pack} />
  })
}

function Machine() {
  return useSeesOnlyFigures() ? <NotFound /> : <MachinePage />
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

function Demo() {
  return <Loaded query={useNode()}>{({ demo }) => (demo ? <DemoPage /> : <NotFound />)}</Loaded>
}

function NotFound() {
  const { t } = useWords()
  return <Page title={t('app.notFound')} lead={t('app.notFoundHint')} />
}
