// Addresses of the page. A few lines of history API are all that its pages need;
// what a person searches for never gets into an address.
import {
  useCallback,
  useEffect,
  useMemo,
  useState,
  useSyncExternalStore,
  type AnchorHTMLAttributes,
  type MouseEvent,
} from 'react'
import type { Heap } from '../api/types'

/** The lists behind the figures of the first page. */
const heaps: readonly Heap[] = ['today', 'overdue', 'papers', 'ready', 'official', 'mine']

const singles = [
  'papers',
  'reminders',
  'kpi',
  'morning',
  'approvals',
  'directives',
  'inbox',
  'stick',
  'demo',
  'machine',
  'other',
  'communes',
  'asks',
  'roadmap',
  'rules',
] as const
type Single = (typeof singles)[number]

export type Route =
  | { page: 'list'; collection: string }
  | { page: 'new'; collection: string }
  | { page: 'import'; collection: string }
  | { page: 'record'; collection: string; id: string; editing: boolean }
  | { page: Single }
  | { page: 'figure'; id: string }
  | { page: 'home'; heap?: Heap }
  | { page: 'person'; collection: string; id: string }
  | { page: 'portal'; of?: { collection: string; id: string } }
  | { page: 'portalList' }
  | { page: 'reports'; id: string | undefined }
  | { page: 'settings'; part: string | undefined }
  | { page: 'office'; commune: string }
  | { page: 'unknown' }

export const paths = {
  home: '/',
  today: '/today',
  reminders: '/reminders',
  heap: (heap: Heap) => `/today/${heap}`,
  /** Whom one of their records names. */
  person: (collection: string, id: string) => `/people/${encodeURIComponent(collection)}/${encodeURIComponent(id)}`,
  /** Copying to the official system: the next dossier that waits, or one. */
  portal: '/portal',
  portalOf: (collection: string, id: string) => `/portal/${encodeURIComponent(collection)}/${encodeURIComponent(id)}`,
  portalList: '/portal/list',
  reports: '/reports',
  report: (id: string) => `/reports/${encodeURIComponent(id)}`,
  kpi: '/kpi',
  morning: '/morning',
  approvals: '/approvals',
  directives: '/directives',
  figure: (id: string) => `/figures/${encodeURIComponent(id)}`,
  inbox: '/inbox',
  papers: '/papers',
  stick: '/stick',
  demo: '/demo',
  machine: '/machine',
  asks: '/asks',
  rules: '/rules',
  roadmap: '/roadmap',
  other: '/other',
  communes: '/communes',
  /** One of a province's offices. */
  office: (commune: string) => `/offices/${encodeURIComponent(commune)}`,
  settings: '/settings',
  setting: (part: string) => `/settings/${encodeURIComponent(part)}`,
  list: (collection: string) => `/c/${encodeURIComponent(collection)}`,
  new: (collection: string) => `/c/${encodeURIComponent(collection)}/new`,
  import: (collection: string) => `${paths.list(collection)}/import`,
  /** A new record that asks for a procedure. */
  receive: (collection: string, procedure: string) =>
    `${paths.new(collection)}?procedure=${encodeURIComponent(procedure)}`,
  /** A new record for whom one of their records names. */
  receiveFor: (collection: string, from: string, id: string) =>
    `${paths.new(collection)}?${new URLSearchParams({ of: `${from}/${id}` }).toString()}`,
  record: (collection: string, id: string) => `/c/${encodeURIComponent(collection)}/r/${encodeURIComponent(id)}`,
  edit: (collection: string, id: string) => `${paths.record(collection, id)}/edit`,
}

export function parsePath(address: string): Route {
  const pathname = address.replace(/\?.*/, '')
  const [first, collection, action, id, mode, ...rest] = pathname.split('/').filter(Boolean).map(decode)
  if (first === undefined) return { page: 'home' }
  if (first === 'today' && action === undefined) {
    const heap = heaps.find((known) => known === collection)
    return heap === undefined ? { page: collection === undefined ? 'home' : 'unknown' } : { page: 'home', heap }
  }
  if (first === 'figures' && collection !== undefined && action === undefined) return { page: 'figure', id: collection }
  if (first === 'people' && collection !== undefined && action !== undefined && id === undefined)
    return { page: 'person', collection, id: action }
  if (first === 'portal' && id === undefined) {
    if (collection === undefined) return { page: 'portal' }
    if (action !== undefined) return { page: 'portal', of: { collection, id: action } }
    return { page: collection === 'list' ? 'portalList' : 'unknown' }
  }
  if (first === 'offices' && collection !== undefined && action === undefined)
    return { page: 'office', commune: collection }
  const single = collection === undefined ? singles.find((page) => page === first) : undefined
  if (single !== undefined) return { page: single }
  if (first === 'reports' && action === undefined) return { page: 'reports', id: collection }
  if (first === 'settings' && action === undefined) return { page: 'settings', part: collection }
  if (first !== 'c' || collection === undefined || rest.length > 0) return { page: 'unknown' }
  if (action === undefined) return { page: 'list', collection }
  if (action === 'new' && id === undefined) return { page: 'new', collection }
  if (action === 'import' && id === undefined) return { page: 'import', collection }
  if (action !== 'r' || id === undefined || (mode !== undefined && mode !== 'edit')) return { page: 'unknown' }
  return { page: 'record', collection, id, editing: mode === 'edit' }
}

function decode(part: string): string {
  try {
    return decodeURIComponent(part)
  } catch {
    return part
  }
}

/** Asked before the page is left; calls `leave` if and when the person agrees. */
type Guard = (leave: () => void) => void

let guard: Guard | null = null
let shownPath = location.pathname
const listeners = new Set<() => void>()

function show(path: string) {
  shownPath = path.replace(/\?.*$/, '')
  listeners.forEach((listener) => listener())
}

export function navigate(path: string, { replace = false, unguarded = false } = {}): void {
  const leave = () => {
    if (replace) history.replaceState(null, '', path)
    else history.pushState(null, '', path)
    show(path)
  }
  if (guard === null || unguarded || path === shownPath) leave()
  else guard(leave)
}

window.addEventListener('popstate', () => {
  const wanted = location.pathname
  if (guard === null || wanted === shownPath) return show(wanted)
  // The browser has already gone back: stand where we were until the person agrees.
  history.pushState(null, '', shownPath)
  guard(() => {
    history.replaceState(null, '', wanted)
    show(wanted)
  })
})

function subscribe(listener: () => void) {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

export function useRoute(): Route {
  const path = useSyncExternalStore(subscribe, () => shownPath)
  return useMemo(() => parsePath(path), [path])
}

/** While `dirty`, leaving by link, back button or closing asks first. */
export function useLeaveGuard(dirty: boolean) {
  const [pending, setPending] = useState<(() => void) | null>(null)
  useEffect(() => {
    if (!dirty) return
    const ask: Guard = (leave) => setPending(() => leave)
    const warn = (event: BeforeUnloadEvent) => event.preventDefault()
    guard = ask
    window.addEventListener('beforeunload', warn)
    return () => {
      if (guard === ask) guard = null
      window.removeEventListener('beforeunload', warn)
    }
  }, [dirty])
  const stay = useCallback(() => setPending(null), [])
  const leave = useCallback(() => {
    setPending(null)
    pending?.()
  }, [pending])
  return { asking: pending !== null, stay, leave }
}

type LinkProps = AnchorHTMLAttributes<HTMLAnchorElement> & { to: string }

export function Link({ to, onClick, ...props }: LinkProps) {
  const follow = (event: MouseEvent<HTMLAnchorElement>) => {
    onClick?.(event)
    if (event.defaultPrevented || event.button !== 0 || event.metaKey || event.ctrlKey || event.shiftKey) return
    event.preventDefault()
    navigate(to)
  }
  return <a href={to} onClick={follow} {...props} />
}
