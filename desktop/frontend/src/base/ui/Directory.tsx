// A page of links in groups, with a search box: the settings, and the registers that aren't in the menu.
import { TextInput } from '@mantine/core'
import { useRef, useState, type KeyboardEvent, type ReactNode } from 'react'
import { Link, navigate } from './router'
import { useShortcuts } from './shortcuts'
import { folded } from '../format/fold'
import { useWords } from '../i18n'
import css from './directory.module.css'
import { Icon } from './icons'
import { Page } from './Page'

export type DirectoryRow = {
  to: string
  label: string
  /** How the thing stands now, or what it is for. */
  state: ReactNode
  /** Further text by which the search finds the row. It isn't shown. */
  keywords?: string | undefined
}

type DirectoryGroup = { title: string; rows: DirectoryRow[] }

type Props = { title: string; searchHint: string; groups: DirectoryGroup[]; above?: ReactNode; children?: ReactNode }

const wordsOf = (text: string) => folded(text).match(/[\p{L}\p{N}]+/gu) ?? []

/** Whether each typed word begins a word of the text, ignoring accents and case. */
function matches(text: string, typed: string): boolean {
  const words = wordsOf(text)
  return wordsOf(typed).every((start) => words.some((word) => word.startsWith(start)))
}

/** Rows that match by their own label hide those that match only by keywords. Empty groups are left out. */
function search(groups: DirectoryGroup[], typed: string): DirectoryGroup[] {
  const by = (textOf: (row: DirectoryRow) => string) =>
    groups
      .map((group) => ({ ...group, rows: group.rows.filter((row) => matches(textOf(row), typed)) }))
      .filter(({ rows }) => rows.length > 0)
  const byLabel = by(({ label }) => label)
  return byLabel.length > 0 ? byLabel : by(({ label, keywords = '' }) => `${label} ${keywords}`)
}

export function Directory({ title, searchHint, groups, above, children }: Props) {
  const { t } = useWords()
  const [typed, setTyped] = useState('')
  const input = useRef<HTMLInputElement>(null)
  useShortcuts({ '/': () => input.current?.focus() })
  const found = search(groups, typed)
  const onKey = ({ key, nativeEvent }: KeyboardEvent) => {
    const first = found[0]?.rows[0]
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
          <Group key={group.title} {...group} />
        ))}
      </div>
      {typed === '' && children}
    </Page>
  )
}

function Group({ title, rows }: DirectoryGroup) {
  return (
    <section className={css.group} aria-label={title}>
      <h2>{title}</h2>
      <ul>
        {rows.map(({ to, label, state }) => (
          <li key={to}>
            <Link to={to}>
              {label} <span>{state}</span>
              <Icon name="right" size={12} />
            </Link>
          </li>
        ))}
      </ul>
    </section>
  )
}
