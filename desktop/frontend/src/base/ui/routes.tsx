// What a folder's routes.tsx declares its pages with. app/routes.tsx finds those files by their name.
import type { ReactNode } from 'react'
import type { StringRouteParams } from 'wouter'
import { useNode, useSchema } from '../api/queries'
import type { Schema } from '../api/types'
import { useWords } from '../i18n'
import { Loaded, Page } from './Page'
import { Reading } from './Reading'

export type Params = Record<string, string | undefined>

export type PageRoute = { page: string; path: string; draw: (params: Params) => ReactNode }

/** The menu and the help know the page by the name `page`, which several addresses can share. */
export function route<Path extends string>(
  page: string,
  path: Path,
  draw: (params: StringRouteParams<Path>) => ReactNode,
): PageRoute {
  return { page, path, draw: (params) => draw(params as StringRouteParams<Path>) }
}

type Place = 'office' | 'server'

/** Keeps routes to an office's machines, or to the servers of a province and the centre. Elsewhere they aren't found. */
export function onlyAt(place: Place, ...routes: PageRoute[]): PageRoute[] {
  return routes.map((one) => ({ ...one, draw: (params) => <OnlyAt place={place}>{one.draw(params)}</OnlyAt> }))
}

function OnlyAt({ place, children }: { place: Place; children: ReactNode }) {
  const role = useNode().data?.role
  if (role === undefined) return <Reading />
  return (role === 'province') === (place === 'server') ? children : <NotFound />
}

export function withSchema(draw: (schema: Schema) => ReactNode): ReactNode {
  return <WithSchema draw={draw} />
}

function WithSchema({ draw }: { draw: (schema: Schema) => ReactNode }) {
  return <Loaded query={useSchema()}>{draw}</Loaded>
}

export function NotFound() {
  const { t } = useWords()
  return <Page title={t('app.notFound')} lead={t('app.notFoundHint')} />
}
