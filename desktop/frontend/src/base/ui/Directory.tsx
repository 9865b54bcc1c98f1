// A page of links in groups, with a search box: the pages and registers that aren't in the menu.
import { useRef, useState, type KeyboardEvent, type ReactNode } from 'react'
import { Link, navigate } from './router'
import { useShortcuts } from './shortcuts'
import { useWords } from '../i18n'
import css from './directory.module.css'
import { Icon } from './icons'
import { Page } from './Page'
import { findByLabel, findPlaces, usePlaces, type Place } from './places'
import { SearchField } from './SearchField'

/** `state` says how the thing stands now, or what it is for. */
export type DirectoryRow = Place & { state?: ReactNode }

type DirectoryGroup = { title: string; rows: DirectoryRow[] }

type Props = { title: string; searchHint: string; groups: DirectoryGroup[] }

/** The groups with the rows that a search finds, or all while nothing is typed. Pages from elsewhere come last. */
export function useFound(groups: DirectoryGroup[], typed: string): DirectoryGroup[] {
  const { t } = useWords()
  const places = usePlaces()
  const all = groups.flatMap(({ rows }) => rows)
  const here = findPlaces(all, typed)
  const others = typed === '' ? [] : places.filter((place) => !all.some(({ to }) => to === place.to))
  return [
    ...groups.map(({ title, rows }) => ({ title, rows: rows.filter((row) => here.includes(row)) })),
    { title: t('other.elsewhere'), rows: (here.length === 0 ? findPlaces : findByLabel)(others, typed) },
  ].filter(({ rows }) => rows.length > 0)
}

type SearchProps = { hint: string; typed: string; onType: (typed: string) => void; found: DirectoryGroup[] }

/** The key "/" leads to it, Enter opens the first page that it has found, and Escape empties it. */
export function PlaceSearch({ hint, typed, onType, found }: SearchProps) {
  const input = useRef<HTMLInputElement>(null)
  useShortcuts({ '/': () => input.current?.focus() })
  const onKey = ({ key, nativeEvent }: KeyboardEvent) => {
    const first = found[0]?.rows[0]
    if (nativeEvent.isComposing || typed === '') return
    if (key === 'Escape' || (key === 'Enter' && first !== undefined)) onType('')
    if (key === 'Enter' && first !== undefined) navigate(first.to)
  }
  return (
    <SearchField>
      <input
        ref={input}
        type="search"
        aria-label={hint}
        aria-keyshortcuts="/"
        placeholder={hint}
        value={typed}
        onChange={(event) => onType(event.currentTarget.value)}
        onKeyDown={onKey}
      />
    </SearchField>
  )
}

export function Directory({ title, searchHint, groups }: Props) {
  const { t } = useWords()
  const [typed, setTyped] = useState('')
  const found = useFound(groups, typed)
  return (
    <Page title={title} search={<PlaceSearch hint={searchHint} typed={typed} onType={setTyped} found={found} />}>
      {found.length === 0 && typed !== '' && <p role="status">{t('other.nothingFound')}</p>}
      <div className={css.groups}>
        {found.map((group) => (
          <section key={group.title} className={css.group} aria-label={group.title}>
            <h2>{group.title}</h2>
            <ul>
              {group.rows.map((row) => (
                <li key={row.to}>
                  <Row {...row} />
                </li>
              ))}
            </ul>
          </section>
        ))}
      </div>
    </Page>
  )
}

function Row({ to, label, state }: DirectoryRow) {
  return (
    <Link to={to}>
      {label} <span>{state}</span>
      <Icon name="right" size={12} />
    </Link>
  )
}
