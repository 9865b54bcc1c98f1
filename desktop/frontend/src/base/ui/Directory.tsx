// A page of links in groups, with a search box: the settings, and the registers that aren't in the menu.
import { TextInput } from '@mantine/core'
import { useRef, useState, type KeyboardEvent, type ReactNode } from 'react'
import { Link, navigate } from './router'
import { useShortcuts } from './shortcuts'
import { useWords } from '../i18n'
import css from './directory.module.css'
import { Icon } from './icons'
import { Page } from './Page'
import { findByLabel, findPlaces, usePlaces, type Place } from './places'

/** `state` says how the thing stands now, or what it is for. */
export type DirectoryRow = Place & { state?: ReactNode }

/** A topic is the rows about one job. Only its first is shown at once, and the rarer ones are folded under it. */
type DirectoryGroup = { title: string; topics: DirectoryRow[][] }

type Props = { title: string; searchHint: string; groups: DirectoryGroup[]; above?: ReactNode; children?: ReactNode }

/** What a search finds, each row as a topic of its own. Pages that aren't in this directory come last. */
function search(groups: DirectoryGroup[], typed: string, elsewhere: string, places: Place[]): DirectoryGroup[] {
  const rows = groups.flatMap(({ topics }) => topics.flat())
  const here = findPlaces(rows, typed)
  const others = places.filter((place) => !rows.some(({ to }) => to === place.to))
  return [
    ...groups.map(({ title, topics }) => ({ title, rows: topics.flat().filter((row) => here.includes(row)) })),
    { title: elsewhere, rows: (here.length === 0 ? findPlaces : findByLabel)(others, typed) },
  ].map((group) => ({ title: group.title, topics: group.rows.map((row) => [row]) }))
}

export function Directory({ title, searchHint, groups, above, children }: Props) {
  const { t } = useWords()
  const [typed, setTyped] = useState('')
  const input = useRef<HTMLInputElement>(null)
  const places = usePlaces()
  useShortcuts({ '/': () => input.current?.focus() })
  const found = (typed === '' ? groups : search(groups, typed, t('other.elsewhere'), places))
    .map((group) => ({ ...group, topics: group.topics.filter((rows) => rows.length > 0) }))
    .filter(({ topics }) => topics.length > 0)
  const onKey = ({ key, nativeEvent }: KeyboardEvent) => {
    const first = found[0]?.topics[0]?.[0]
    if (nativeEvent.isComposing || typed === '') return
    if (key === 'Escape') setTyped('')
    if (key === 'Enter' && first !== undefined) navigate(first.to)
  }
  const searchBox = (
    <TextInput
      ref={input}
      type="search"
      className={css.search}
      aria-label={searchHint}
      aria-keyshortcuts="/"
      placeholder={searchHint}
      leftSection={<Icon name="search" />}
      value={typed}
      onChange={(event) => setTyped(event.currentTarget.value)}
      onKeyDown={onKey}
    />
  )
  return (
    <Page title={title} actions={searchBox}>
      {typed === '' && above}
      {found.length === 0 && typed !== '' && <p role="status">{t('other.nothingFound')}</p>}
      <div className={css.groups}>
        {found.map((group) => (
          <section key={group.title} className={css.group} aria-label={group.title}>
            <h2>{group.title}</h2>
            <ul>
              {group.topics.map((rows) => (
                <Topic key={rows[0]?.to} rows={rows} />
              ))}
            </ul>
          </section>
        ))}
      </div>
      {typed === '' && children}
    </Page>
  )
}

function Topic({ rows: [first, ...rare] }: { rows: DirectoryRow[] }) {
  const { t } = useWords()
  const [unfolded, setUnfolded] = useState(false)
  return (
    <li>
      {first !== undefined && <Row {...first} />}
      {rare.length > 0 && (
        <button type="button" className={css.rare} aria-expanded={unfolded} onClick={() => setUnfolded(!unfolded)}>
          <Icon name={unfolded ? 'up' : 'down'} size={12} />
          <span>{t('other.more', { names: rare.map(({ label }) => label).join(' · ') })}</span>
        </button>
      )}
      {unfolded && (
        <div className={css.under}>
          {rare.map((row) => (
            <Row key={row.to} {...row} />
          ))}
        </div>
      )}
    </li>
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
