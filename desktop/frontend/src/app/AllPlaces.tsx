// Gathers every page that this officer can open, once for the menu and the search boxes.
import { createContext, type ReactNode } from 'react'
import { useNode, useRights, useSchema } from '../base/api/queries'
import { showDate } from '../base/format/time'
import { useWords } from '../base/i18n'
import type { Entry } from '../base/ui/menu'
import { Places, type Place } from '../base/ui/places'
import { paths, type Route } from '../base/ui/router'
import { receives } from '../office/dossiers/reception/state'
import { useOwnDisasters } from '../office/reports/queries'
import { useHasOffices, useHasToday, useMenu } from './menu'
import { useSettings } from './settings/useSettings'
import { cashPaths } from '../office/dossiers/cash/paths'
import { hamletsPaths } from '../office/people/hamlets/paths'
import { portalPaths } from '../office/dossiers/portal/paths'
import { reportsPaths } from '../office/reports/paths'
import { provincePaths } from '../server/province/paths'
import { cashFirstTexts } from '../office/dossiers/cash/texts.first'
import { hamletsFirstTexts } from '../office/people/hamlets/texts.first'
import { portalFirstTexts } from '../office/dossiers/portal/texts.first'
import { reportsFirstTexts } from '../office/reports/texts.first'
import { provinceFirstTexts } from '../server/province/texts.first'
import { appTexts } from './texts'

export const MenuEntries = createContext<Entry[]>([])

export function AllPlaces({ route, children }: { route: Route; children: ReactNode }) {
  const { menu, others } = useMenu(route)
  const all: Place[] = [
    ...[...menu, ...others].map(({ to, label, hint }) => ({ to, label, keywords: hint })),
    ...useSubpages(),
    ...useDisasterPages(),
    ...useSettings(useSchema().data).flatMap(({ topics }) => topics.flatMap(({ pages }) => pages)),
  ]
  const distinct = all.filter(
    (place) => all.find(({ to, label }) => to === place.to && label === place.label) === place,
  )
  return (
    <MenuEntries value={menu}>
      <Places value={distinct}>{children}</Places>
    </MenuEntries>
  )
}

function useDisasterPages(): Place[] {
  const { t } = useWords(appTexts, reportsFirstTexts)
  const disasters = useOwnDisasters()
  if (disasters === null) return []
  return [
    { to: reportsPaths.reports, label: t('reports.disaster') },
    ...disasters.flatMap(({ id, title, from, households }) => [
      { to: reportsPaths.report(id), label: title },
      ...(households ? [{ to: reportsPaths.relief(id), label: t('relief.place', { day: showDate(from) }) }] : []),
    ]),
  ]
}

/** The pages that are in no menu, because a button on another page leads to them. */
function useSubpages(): Place[] {
  const { t, label } = useWords(cashFirstTexts, hamletsFirstTexts, portalFirstTexts, provinceFirstTexts)
  const collections = useSchema().data?.collections ?? []
  const hasOffices = useHasOffices()
  const writes = useNode().data?.read_only === false
  const atCounter = useHasToday() === true && writes
  const receiving = useRights().may('write') && atCounter ? collections.find(receives) : undefined
  // The books of certification have one entry in the menu, under the name of the first.
  const otherBooks = atCounter ? collections.filter(({ copies }) => copies !== null).slice(1) : []
  return [
    receiving !== undefined && { to: paths.new(receiving.id), label: t('reception.title') },
    receiving?.hamlet !== undefined && { to: hamletsPaths.hamletNotices, label: t('hamlets.notices.title') },
    receiving !== undefined && { to: portalPaths.portal, label: t('portal.title') },
    receiving !== undefined && { to: portalPaths.portalList, label: t('portal.list') },
    atCounter && collections.some(({ fee }) => fee !== undefined) && { to: cashPaths.cash, label: t('cash.title') },
    hasOffices && { to: provincePaths.communes, label: t('invite.title') },
    ...otherBooks.map((book) => ({ to: paths.list(book.id), label: label(book.label) })),
  ].filter((place) => place !== false)
}
