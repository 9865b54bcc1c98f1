// The frame of every page: the way about, what needs a hand, and the page itself.
import { useEffect, useState } from 'react'
import { AccentKey } from '../ai/AccentKey'
import { useNode, useSchema } from '../api/queries'
import { AsksPage } from '../asks/AsksPage'
import { useAtCentre, useCentreWords } from '../centre/level'
import { CopiesPage } from '../copies/CopiesPage'
import { DirectivePage } from '../directives/DirectivePage'
import { DirectivesPage } from '../directives/DirectivesPage'
import { ApprovalsPage } from '../kpi/Approvals'
import { FigurePage } from '../kpi/FigurePage'
import { KpiPage } from '../kpi/KpiPage'
import { MorningPage, ToMorning } from '../kpi/MorningPage'
import { InboxPage } from '../inbox/InboxPage'
import { ListPage } from '../list/ListPage'
import { useWords } from '../i18n'
import { DemoPage } from '../node/DemoPage'
import { MachinePage } from '../node/MachinePage'
import { StickPage } from '../node/StickPage'
import { PapersPage } from '../papers/PapersPage'
import { PersonPage } from '../people/PersonPage'
import { CopyPage } from '../portal/CopyPage'
import { OfficialListPage } from '../portal/OfficialListPage'
import { NewPage, RecordPage } from '../record/RecordPage'
import { OfficePage } from '../offices/OfficePage'
import { OfficesPage } from '../offices/OfficesPage'
import { CommunesPage } from '../province/CommunesPage'
import { OfficeRoadmap } from '../roadmap/OfficeRoadmap'
import { RoadmapPage } from '../roadmap/RoadmapPage'
import { RulesPage } from '../rules/RulesPage'
import { ReportsPage } from '../reports/ReportsPage'
import { Heading } from '../ui/Heading'
import { ProblemNote } from '../ui/ProblemNote'
import { Reading } from '../ui/Reading'
import { SettingsPage } from '../settings/SettingsPage'
import { RemindersPage } from '../today/Reminders'
import { ImportPage } from '../sheets/ImportPage'
import { TodayPage } from '../today/TodayPage'
import { Alerts } from './Alerts'
import { HelpDialog } from './HelpDialog'
import { useLiveUpdates } from './live'
import { Nav } from './Nav'
import { OtherPage } from './OtherPage'
import { useHasOffices, useHasToday, useSeat } from './menu'
import { navigate, paths, useRoute, type Route } from './router'
import { useShortcuts } from './shortcuts'
import css from './shell.module.css'

export function Shell() {
  const { t } = useWords()
  const [help, setHelp] = useState(false)
  const route = useRoute()
  const bar = useSeat() === 'leader' ? paths.today : paths.home
  const live = useLiveUpdates()
  useCentreWords()
  useShortcuts({
    '?': () => setHelp(true),
    i: () => navigate(paths.inbox),
    ...(searched.includes(route.page) ? {} : { '/': () => navigate(bar) }),
  })
  useEffect(() => {
    // In braces: newer browsers return a promise from scrollTo, which is no clean-up function.
    document.getElementById('main')?.scrollTo(0, 0)
  }, [route])
  return (
    <div className={css.shell} data-page={route.page}>
      <a className="skip" href="#main" onClick={skipToMain}>
        {t('app.skip')}
      </a>
      <Nav route={route} onHelp={() => setHelp(true)} />
      <div className={css.content}>
        <Alerts live={live} />
        <main id="main" tabIndex={-1} className={css.main}>
          <RoutedPage route={route} />
        </main>
      </div>
      <AccentKey />
      <HelpDialog opened={help} close={() => setHelp(false)} />
    </div>
  )
}

/** These have a search of their own, which knows the same key. Elsewhere it leads to the bar of the first page. */
const searched: Route['page'][] = ['home', 'list']

function skipToMain(event: { preventDefault: () => void }) {
  event.preventDefault()
  document.getElementById('main')?.focus()
}

function RoutedPage({ route }: { route: Route }) {
  const schema = useSchema()
  const node = useNode()
  const hasToday = useHasToday()
  const hasOffices = useHasOffices()
  const atCentre = useAtCentre()
  if (useSeat() === 'leader' && location.pathname === paths.home) return <ToMorning />
  if (route.page === 'morning') return <MorningPage />
  if (route.page === 'approvals') return <ApprovalsPage />
  if (route.page === 'directives') return <DirectivesPage />
  if (route.page === 'figure') return <FigurePage key={route.id} id={route.id} />
  if (route.page === 'kpi' || (atCentre && route.page === 'home')) return <KpiPage />
  if (route.page === 'communes') return <CommunesPage />
  if (route.page === 'office') return <OfficePage key={route.commune} commune={route.commune} />
  if (route.page === 'home' && hasOffices) return <OfficesPage />
  if (route.page === 'reports') return <ReportsPage key={route.id} id={route.id} />
  if (route.page === 'papers') return <PapersPage />
  if (route.page === 'stick') return <StickPage />
  if (route.page === 'machine') return <MachinePage />
  if (route.page === 'other') return <OtherPage route={route} />
  if (route.page === 'demo' && node.data?.demo === true) return <DemoPage />
  if (schema.isError) return <ProblemNote error={schema.error} />
  if (schema.data === undefined) return <Reading />
  if (route.page === 'reminders') return <RemindersPage schema={schema.data} />
  if (route.page === 'inbox') return <InboxPage schema={schema.data} />
  if (route.page === 'settings') return <SettingsPage schema={schema.data} part={route.part} />
  if (route.page === 'asks') return <AsksPage />
  if (route.page === 'roadmap') return node.data?.role === 'province' ? <RoadmapPage /> : <OfficeRoadmap />
  if (route.page === 'rules') return <RulesPage schema={schema.data} />
  if (route.page === 'home' && hasToday === null) return <Reading />
  if (route.page === 'home' && hasToday === true)
    return <TodayPage key={route.heap} schema={schema.data} heap={route.heap ?? null} />
  if (route.page === 'person') return <PersonPage key={route.id} schema={schema.data} {...route} />
  if (route.page === 'portalList') return <OfficialListPage schema={schema.data} />
  if (route.page === 'portal') return <CopyPage key={route.of?.id} schema={schema.data} first={route.of} />
  const name =
    'collection' in route ? route.collection : route.page === 'home' ? schema.data.collections[0]?.id : undefined
  const collection = schema.data.collections.find((known) => known.id === name)
  if (collection === undefined) return route.page === 'home' ? <KpiPage /> : <NotFound />
  const common = { schema: schema.data, collection }
  if (collection.kept_by === 'directives')
    return route.page === 'record' ? <DirectivePage key={route.id} {...common} id={route.id} /> : <DirectivesPage />
  if (route.page === 'new' && node.data?.read_only === false) return <NewPage key={collection.id} {...common} />
  if (route.page === 'import' && node.data?.read_only === false) return <ImportPage key={collection.id} {...common} />
  if (route.page === 'record') return <RecordPage key={route.id} {...common} id={route.id} editing={route.editing} />
  if (route.page === 'list' && collection.copies !== null)
    return <CopiesPage key={collection.id} {...common} fields={collection.copies} />
  return <ListPage key={collection.id} {...common} />
}

function NotFound() {
  const { t } = useWords()
  return (
    <div className={css.notFound}>
      <Heading document={t('app.notFound')}>{t('app.notFound')}</Heading>
      <p>{t('app.notFoundHint')}</p>
    </div>
  )
}
