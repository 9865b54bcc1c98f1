// Links and navigation, by wouter, and the question before unsaved typing is left.
// What a person searches for never gets into an address.
import { createContext, useCallback, useContext, useEffect, useState, type AnchorHTMLAttributes } from 'react'
import { Link as RouterLink } from 'wouter'
import { navigate as go } from 'wouter/use-browser-location'

/** The open page, with the parameters of its address. */
export type Route = { page: string; collection?: string; id?: string; part?: string }

export const RouteContext = createContext<Route>({ page: 'home' })

export const useRoute = () => useContext(RouteContext)

/** The addresses of the frame and of any register. A feature's are in its folder's paths.ts. */
export const paths = {
  home: '/',
  other: '/other',
  settings: '/settings',
  setting: (part: string) => `/settings/${encodeURIComponent(part)}`,
  list: (collection: string) => `/c/${encodeURIComponent(collection)}`,
  new: (collection: string) => `/c/${encodeURIComponent(collection)}/new`,
  import: (collection: string) => `${paths.list(collection)}/import`,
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
    if (event.defaultPrevented) return
    event.preventDefault()
    // The second half of a double click must add no step to the history.
    navigate(to, { replace: to === location.pathname + location.search })
  }
  return <RouterLink {...props} to={to} className={className} onClick={follow} />
}
