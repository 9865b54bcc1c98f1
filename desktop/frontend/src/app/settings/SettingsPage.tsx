// The settings: one menu with a search, and beside it the open page.
import { useState } from 'react'
import { useRights } from '../../base/api/queries'
import type { Schema } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { lazyComponent } from '../../base/loading'
import { PlaceSearch, useFound } from '../../base/ui/Directory'
import { Icon } from '../../base/ui/icons'
import { Note } from '../../base/ui/Note'
import { Reading } from '../../base/ui/Reading'
import { Link, paths } from '../../base/ui/router'
import { Checklist } from '../../machine/keys/protection/Checklist'
import { useIsSetUp } from '../../machine/keys/protection/useChecklist'
import { SettingPage } from '../../office/rules/routes'
import css from './frame.module.css'
import { parts } from './parts'
import { settingsTexts } from './texts'
import { useNodeKind, useSettings, type SettingsPlace } from './useSettings'

const UnsurePage = lazyComponent(() => import('./UnsurePage'), 'UnsurePage')

type Props = { schema: Schema; part: string | undefined }

export function SettingsPage(props: Props) {
  const { t } = useWords()
  const { may, known } = useRights()
  const kind = useNodeKind()
  if (!known || kind === null) return <Reading />
  if (!may('manage')) return <Note tone="plain">{t('problem.forbidden')}</Note>
  return <Frame {...props} atOffice={kind === 'commune' || kind === 'organisation'} />
}

/** The settings begin with the set-up while some of it is open, and otherwise with their first page. */
function Frame({ schema, part, atOffice }: Props & { atOffice: boolean }) {
  const { t } = useWords(settingsTexts)
  const [typed, setTyped] = useState('')
  const groups = useSettings(schema)
  const topics = groups.flatMap((group) => group.topics)
  const isSetUp = useIsSetUp(schema)
  const isKnown = parts.has(part ?? '') || topics.some(({ pages }) => pages.some(({ id }) => id === part))
  const first = isSetUp === null ? undefined : isSetUp ? topics[0]?.pages[0]?.id : 'checklist'
  const open = isKnown ? part : first
  // The set-up stands alone while the settings begin with it.
  const topic = topics.find(({ pages }) => pages.some(({ id }) => id === open && (isKnown || isSetUp)))
  const searched = groups.map(({ title, topics: own }) => ({
    title,
    rows: own.flatMap((one) => one.pages.map((page) => ({ ...page, keywords: `${one.title} ${page.keywords}` }))),
  }))
  const found = useFound(searched, typed)
  const entries = groups.map(({ title, topics: own }) => ({
    title,
    rows: own.map((one) => ({ to: one.pages[0]?.to ?? '', label: one.title, topic: one })),
  }))
  const listed: { title: string; rows: { to: string; label: string; topic?: typeof topic }[] }[] =
    typed === '' ? entries : found
  const tabs = topic !== undefined && topic.pages.length > 1 ? topic.pages : undefined
  return (
    <div className={css.frame} data-menu={!isKnown || undefined} data-searching={typed !== '' || undefined}>
      <div className={css.head}>
        <Link to={paths.settings} className={css.title}>
          <Icon name="left" /> {t('settings.title')}
        </Link>
        <PlaceSearch
          hint={t(atOffice ? 'settings.search' : 'settings.searchProvince')}
          typed={typed}
          onType={setTyped}
          found={found}
        />
      </div>
      <nav className={css.menu} aria-label={t('settings.menu')}>
        {listed.length === 0 && <p role="status">{t('other.nothingFound')}</p>}
        {listed.map(({ title, rows }) => (
          <div key={title} role="group" aria-label={title}>
            <small aria-hidden>{title}</small>
            {rows.map((row) => (
              <Link
                key={row.to + row.label}
                to={row.to}
                aria-current={topic !== undefined && row.topic === topic ? 'true' : undefined}
                onClick={() => setTyped('')}
              >
                {row.label}
                <Warnings pages={row.topic?.pages ?? []} />
              </Link>
            ))}
          </div>
        ))}
      </nav>
      <div className={css.pane} data-has-tabs={tabs !== undefined || undefined}>
        {tabs !== undefined && (
          <nav className={css.tabs} aria-label={topic?.title}>
            {tabs.map((page) => (
              <Link key={page.id} to={page.to} aria-current={page.id === open ? 'page' : undefined}>
                {page.label}
                <Warnings pages={[page]} />
              </Link>
            ))}
          </nav>
        )}
        {open === undefined ? (
          <Reading />
        ) : (
          <Opened key={open} schema={schema} id={open} title={topic?.pages.find(({ id }) => id === open)?.label} />
        )}
      </div>
    </div>
  )
}

function Opened({ schema, id, title }: { schema: Schema; id: string; title: string | undefined }) {
  const part = parts.get(id)
  const collection = schema.collections.find((known) => known.id === id)
  if (part !== undefined) return <part.Page schema={schema} />
  if (collection !== undefined) return <SettingPage schema={schema} collection={collection} title={title} />
  return id === 'unsure' ? <UnsurePage schema={schema} /> : <Checklist schema={schema} />
}

function Warnings({ pages }: { pages: SettingsPlace[] }) {
  return pages.map(({ id, useWarning }) => useWarning !== undefined && <Warning key={id} useWarning={useWarning} />)
}

function Warning({ useWarning }: { useWarning: () => string | false }) {
  const warning = useWarning()
  return (
    warning !== false && (
      <span className={css.warning} role="img" aria-label={warning} title={warning}>
        <Icon name="warning" />
      </span>
    )
  )
}
