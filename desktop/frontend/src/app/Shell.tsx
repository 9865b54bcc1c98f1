// The frame of every page: the way about, what needs a hand, and the page itself.
import { createContext, useContext, useEffect, useState, type ReactNode } from 'react'
import { usePathname } from 'wouter/use-browser-location'
import { AccentKey } from '../office/dossiers/suggest/AccentKey'
import { BackgroundReader } from '../office/documents/pdftext/SearchableText'
import { useNodeWords } from '../feature/network/level'
import { useWords } from '../base/i18n'
import { lazyComponent } from '../base/loading'
import { NoticeBoard } from '../base/ui/alerts'
import { useAlerts } from './Alerts'
import { AllPlaces } from './AllPlaces'
import { useIsLive } from '../base/api/isLive'
import { useSupervises } from './menu'
import { Nav } from './Nav'
import { navigate, paths, RouteContext } from '../base/ui/router'
import { useMatchedRoute } from './routes'
import css from './shell.module.css'
import { useShortcuts } from '../base/ui/shortcuts'
import { TourBar } from './tour/TourBar'
import { inboxPaths } from '../office/registers/inbox/paths'
import { todayPaths } from '../office/dossiers/reception/today/paths'
import { appTexts } from './texts'

const HelpDialog = lazyComponent(() => import('./HelpDialog'), 'HelpDialog', { quiet: true })

export function Shell() {
  const { t } = useWords(appTexts)
  const [help, setHelp] = useState(false)
  const { route, page } = useMatchedRoute()
  const pathname = usePathname()
  const supervises = useSupervises()
  const bar = supervises ? todayPaths.today : paths.home
  useNodeWords()
  useShortcuts({
    '?': () => setHelp(true),
    i: () => navigate(inboxPaths.inbox),
    '/': () => (ownSearch() === null ? navigate(bar) : ownSearch()?.focus()),
  })
  useEffect(() => {
    // In braces: newer browsers return a promise from scrollTo, which is no clean-up function.
    document.getElementById('main')?.scrollTo(0, 0)
  }, [pathname])
  return (
    <RouteContext value={route}>
      <div className={css.shell} data-page={route.page}>
        <a className="skip" href="#main" onClick={skipToMain}>
          {t('app.skip')}
        </a>
        <WithAlerts>
          <AllPlaces route={route}>
            <Nav route={route} onHelp={() => setHelp(true)} />
            <div className={css.content}>
              <TourBar />
              <AlertsAbove />
              <main id="main" tabIndex={-1} className={css.main}>
                {page}
              </main>
            </div>
          </AllPlaces>
        </WithAlerts>
        <AccentKey />
        <BackgroundReader paused={route.page === 'new'} />
        {help && <HelpDialog close={() => setHelp(false)} />}
      </div>
    </RouteContext>
  )
}

const Above = createContext<ReactNode>(null)

const AlertsAbove = () => useContext(Above)

/** It is apart from `Shell`, so that an alert that comes or goes draws neither the menu nor the page again. */
function WithAlerts({ children }: { children: ReactNode }) {
  const alerts = useAlerts(useIsLive())
  return (
    <NoticeBoard value={alerts.notices}>
      <Above value={alerts.above}>{children}</Above>
    </NoticeBoard>
  )
}

/** On a page without a search of its own, the key leads to the bar of the first page. */
const ownSearch = () => document.querySelector<HTMLElement>('main [aria-keyshortcuts="/"]')

function skipToMain(event: { preventDefault: () => void }) {
  event.preventDefault()
  document.getElementById('main')?.focus()
}
