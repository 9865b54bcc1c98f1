// What the page shows is kept in its address, so that it can be linked to and sent to somebody.
import { useSearch } from 'wouter/use-browser-location'
import { navigate, paths } from '../../base/ui/router'

/** `view` is "table" for all columns without the map, `by` is what colours the map, and `desc` is "1" or empty. */
const defaults = { q: '', tab: 'all', view: '', by: 'state', sort: 'state', desc: '' }

export type Shown = typeof defaults

export function listAddress(shown: Partial<Shown>): string {
  const query = new URLSearchParams(Object.entries(shown).filter(([key, value]) => value !== defaults[key as 'q']))
  return paths.home + (query.toString() === '' ? '' : `?${query.toString()}`)
}

const read = (search: string): Shown => ({ ...defaults, ...Object.fromEntries(new URLSearchParams(search)) })

export const useShown = () => read(useSearch())

export const show = (part: Partial<Shown>) =>
  navigate(listAddress({ ...read(location.search), ...part }), { replace: true, unguarded: true })
