// Links and navigation, by wouter, and the question before unsaved typing is left. The pages are in routes.tsx.
// What a person searches for never gets into an address.
import { createContext, useCallback, useContext, useEffect, useState, type AnchorHTMLAttributes } from 'react'
import { Link as RouterLink } from 'wouter'
import { navigate as go } from 'wouter/use-browser-location'
import type { Heap } from '../api/types'

/** The names by which the menu and the frame know which page is open. */
export type PageName = keyof typeof paths | 'unknown'

/** The open page, with the parameters of its address. */
export type Route = { page: PageName; collection?: string; id?: string; part?: string }

export const RouteContext = createContext<Route>({ page: 'home' })

export const useRoute = () => useContext(RouteContext)

/** The addresses that links lead to. */
export const paths = {
  home: '/',
  today: '/today',
  reminders: '/reminders',
  heap: (heap: Heap) => `/today/${heap}`,
  /** Whom one of their records names. */
  person: (collection: string, id: string) => `/people/${encodeURIComponent(collection)}/${encodeURIComponent(id)}`,
  redating: '/redating',
  cash: '/cash',
  scores: (...parts: string[]) => ['/scores', ...parts.map(encodeURIComponent)].join('/'),
  hamletNotices: '/hamlet-notices',
  duplicates: '/duplicates',
  /** Copying to the official system: the next dossier that waits, or one. */
  portal: '/portal',
  portalOf: (collection: string, id: string) => `/portal/${encodeURIComponent(collection)}/${encodeURIComponent(id)}`,
  portalList: '/portal/list',
  reports: '/reports',
  relief: (id: string) => `/reports/${encodeURIComponent(id)}/households`,
  report: (id: string) => `/reports/${encodeURIComponent(id)}`,
  kpi: '/kpi',
  morning: '/morning',
  approvals: '/approvals',
  directives: '/directives',
  figure: (id: string) => `/figures/${encodeURIComponent(id)}`,
  households: '/households',
  householdsImport: '/households/import',
  access: '/access',
  inbox: '/inbox',
  papers: '/papers',
  handedBack: '/handed-back',
  posters: '/posters',
  stick: '/stick',
  demo: '/demo',
  machine: '/machine',
  asks: '/asks',
  rules: '/rules',
  /** The registers that a province has defined: their list, who has one, and its editor. */
  registers: '/registers',
  register: (id: string) => `/registers/${encodeURIComponent(id)}`,
  newRegister: '/registers/new',
  editRegister: (id: string) => `/registers/${encodeURIComponent(id)}/edit`,
  roadmap: '/roadmap',
  /** The page of Word templates, which officers who don't manage the office can read too. */
  templates: (register: string) => `/templates/${encodeURIComponent(register)}`,
  other: '/other',
  communes: '/communes',
  /** One of a province's offices. */
  office: (commune: string) => `/offices/${encodeURIComponent(commune)}`,
  settings: '/settings',
  setting: (part: string) => `/settings/${encodeURIComponent(part)}`,
  list: (collection: string) => `/c/${encodeURIComponent(collection)}`,
  new: (collection: string) => `/c/${encodeURIComponent(collection)}/new`,
  book: (collection: string, year?: number | string) =>
    `${paths.list(collection)}/book${year === undefined ? '' : `/${year}`}`,
  import: (collection: string) => `${paths.list(collection)}/import`,
  /** A new record that asks for a procedure. */
  receive: (collection: string, procedure: string) =>
    `${paths.new(collection)}?procedure=${encodeURIComponent(procedure)}`,
  /** A new record for whom one of their records names. */
  receiveFor: (collection: string, from: string, id: string) =>
    `${paths.new(collection)}?${new URLSearchParams({ of: `${from}/${id}` }).toString()}`,
  record: (collection: string, id: string) => `/c/${encodeURIComponent(collection)}/r/${encodeURIComponent(id)}`,
  /** With a field, the form opens at that field. */
  edit: (collection: string, id: string, field?: string) =>
    `${paths.record(collection, id)}/edit${field === undefined ? '' : `?field=${encodeURIComponent(field)}`}`,
}

/** A form with unsaved typing: where it is, and how it asks. `ask` calls `leave` if the person agrees. */
type Guard = { address: string; ask: (leave: () => void) => void }

const guards = new Set<Guard>()

/** The guard that has to be asked before going to an address. */
const guardBefore = (to: string) => (to === location.pathname ? undefined : [...guards].at(-1))

export function navigate(to: string, { replace = false, unguarded = false } = {}): void {
  const guard = unguarded ? undefined : guardBefore(to)
  if (guard === undefined) go(to, { replace })
  else guard.ask(() => go(to, { replace }))
}

/** Calls `leave` at once, or after asking if a form would lose its typing. */
export function askBeforeLeaving(leave: () => void): void {
  const guard = [...guards].at(-1)
  if (guard === undefined) leave()
  else guard.ask(leave)
}

// The browser has already gone back when it tells us. This listener is older than the router's, so it can restore the
// address before any page has changed.
window.addEventListener('popstate', () => {
  const guard = [...guards].at(-1)
  const wanted = location.pathname + location.search
  if (guard === undefined || guard.address === wanted) return
  go(guard.address)
  guard.ask(() => go(wanted, { replace: true }))
})

/** While `dirty`, leaving by link, back button or closing asks first. */
export function useLeaveGuard(dirty: boolean) {
  const [pending, setPending] = useState<(() => void) | null>(null)
  const ask = useCallback((leave: () => void) => setPending(() => leave), [])
  useEffect(() => {
    if (!dirty) return
    const guard: Guard = { address: location.pathname + location.search, ask }
    const warn = (event: BeforeUnloadEvent) => event.preventDefault()
    guards.add(guard)
    window.addEventListener('beforeunload', warn)
    return () => {
      guards.delete(guard)
      window.removeEventListener('beforeunload', warn)
    }
  }, [dirty, ask])
  const stay = useCallback(() => setPending(null), [])
  const leave = useCallback(() => {
    setPending(null)
    pending?.()
  }, [pending])
  return { asking: pending !== null, ask, stay, leave }
}

type LinkProps = Omit<AnchorHTMLAttributes<HTMLAnchorElement>, 'href'> & { to: string }

export function Link({ to, onClick, className = '', ...props }: LinkProps) {
  const follow: LinkProps['onClick'] = (event) => {
    onClick?.(event)
    if (event.defaultPrevented || guardBefore(to) === undefined) return
    event.preventDefault()
    navigate(to)
  }
  return <RouterLink {...props} to={to} className={className} onClick={follow} />
}
