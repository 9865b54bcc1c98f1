// What the page shows is kept in its address, so that it can be sent to somebody.
import { useCallback, useState } from 'react'

export type Shown = { q: string; view: 'tiles' | 'table'; by: string; sort: string; desc: boolean }

function read(): Shown {
  const query = new URLSearchParams(location.search)
  return {
    q: query.get('q') ?? '',
    view: query.get('view') === 'table' ? 'table' : 'tiles',
    by: query.get('by') ?? 'state',
    sort: query.get('sort') ?? 'state',
    desc: query.get('desc') === '1',
  }
}

function write({ q, view, by, sort, desc }: Shown) {
  const query = new URLSearchParams()
  if (q !== '') query.set('q', q)
  if (view !== 'tiles') query.set('view', view)
  if (by !== 'state') query.set('by', by)
  if (sort !== 'state') query.set('sort', sort)
  if (desc) query.set('desc', '1')
  const text = query.toString()
  history.replaceState(null, '', location.pathname + (text === '' ? '' : `?${text}`))
}

/** The third value reads the address again, after something else has changed it. */
export function useShown(): [Shown, (change: Partial<Shown>) => void, () => void] {
  const [shown, setShown] = useState(read)
  const change = useCallback((part: Partial<Shown>) => {
    const after = { ...read(), ...part }
    write(after)
    setShown(after)
  }, [])
  return [shown, change, () => setShown(read())]
}
