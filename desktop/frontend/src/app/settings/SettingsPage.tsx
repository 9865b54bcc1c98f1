// The settings: an index in groups, where each row says how its setting stands, and the page behind each row.
import { useApart, useNode, useRights, useSearchPage } from '../../base/api/queries'
import type { Collection, Schema } from '../../base/api/types'
import { navigate, paths } from '../../base/ui/router'
import { useShortcuts } from '../../base/ui/shortcuts'
import { useAtCentre } from '../../feature/network/level'
import { useWords } from '../../base/i18n'
import { Checklist } from '../../machine/protection/Checklist'
import { Directory, type DirectoryRow } from '../../base/ui/Directory'
import { Note } from '../../base/ui/Note'
import { Reading } from '../../base/ui/Reading'
import { SourceMark } from '../../base/ui/SourceMark'
import { groups, isPart, partOfRegister, parts, type NodeKind } from './parts'
import css from '../../machine/settings/settings.module.css'
import { RegisterState, RulesState } from './states'

export function SettingsPage({ schema, part }: { schema: Schema; part: string | undefined }) {
  const { t } = useWords()
  const { may, known } = useRights()
  const kind = useNodeKind()
  useShortcuts(part === undefined ? {} : { Escape: () => navigate(paths.settings) })
  if (!known || kind === null) return <Reading />
  if (!may('manage')) return <Note tone="plain">{t('problem.forbidden')}</Note>
  if (!isPart(part)) return <Index schema={schema} kind={kind} />
  const { Page } = parts[part]
  return <Page schema={schema} />
}

function useNodeKind(): NodeKind | null {
  const role = useNode().data?.role
  const atCentre = useAtCentre()
  const apart = useApart()
  if (role === undefined) return null
  if (role === 'province') return atCentre ? 'centre' : 'province'
  return apart ? 'organisation' : 'commune'
}

const named: string[] = Object.values(groups).flat()
const groupIds = Object.keys(groups) as (keyof typeof groups)[]

function Index({ schema, kind }: { schema: Schema; kind: NodeKind }) {
  const { t, label } = useWords()
  // A province can't write the settings' registers. It sends rules instead.
  const atOffice = kind === 'commune' || kind === 'organisation'
  const registers = schema.collections.filter(
    ({ id, place, kept_by }) => atOffice && place === 'settings' && kept_by === undefined && !(id in partOfRegister),
  )
  // Hamlets are an ordinary register, but people look for them here too.
  const mayRead = useRights().may('read')
  const hamlets = schema.collections.filter(({ id }) => atOffice && mayRead && id === 'hamlets')
  const hasOffice = registers.some(({ id }) => id === 'office')
  const office = useSearchPage('office', { limit: 1 }, hasOffice).data
  const addressOf = ({ id }: Collection) => {
    if (id !== 'office' || office === undefined) return paths.list(id)
    return office.items[0] === undefined ? paths.new(id) : paths.record(id, office.items[0].id)
  }
  const registerRow = (collection: Collection): DirectoryRow => ({
    to: addressOf(collection),
    label: collection.id === 'office' ? t('settings.office') : label(collection.label),
    state: <RegisterState collection={collection} />,
    keywords: collection.fields.map((field) => label(field.label)).join(' '),
  })
  const rulesRow: DirectoryRow = {
    to: paths.rules,
    label: t('settings.rules'),
    state: <RulesState />,
    keywords: t('settings.keywords.rules'),
  }
  const rowsOf = (id: string): DirectoryRow[] => {
    if (id === '*') return registers.filter((collection) => !named.includes(collection.id)).map(registerRow)
    if (id === 'hamlets') return hamlets.map(registerRow)
    if (id === 'rules') return kind === 'province' ? [rulesRow] : []
    if (!isPart(id)) return registers.filter((collection) => collection.id === id).map(registerRow)
    const { State, at } = parts[id]
    const keywords = `${t(`settings.${id}Hint`)} ${t(`settings.keywords.${id}`, '')}`
    const row = { to: paths.setting(id), label: t(`settings.${id}`), state: <State schema={schema} />, keywords }
    return at.some((usable) => usable === kind) ? [row] : []
  }
  return (
    <Directory
      title={t('settings.title')}
      above={<Checklist />}
      searchHint={t(atOffice ? 'settings.search' : 'settings.searchProvince')}
      groups={groupIds.map((id) => ({
        title: t(id === 'communes' && kind === 'centre' ? 'centre.provinces' : `settings.group.${id}`),
        rows: groups[id].flatMap(rowsOf),
      }))}
    >
      {kind !== 'centre' && <Unsure schema={schema} />}
    </Directory>
  )
}

/** How sure the pack is of its registers and lists: said here, once, and not beside each field. */
function Unsure({ schema }: { schema: Schema }) {
  const { t, label } = useWords()
  const registers = schema.collections
    .filter(({ confidence }) => confidence !== null && confidence !== 'V')
    .map((c) => ({ ...c, open: false }))
  const lists = Object.entries(schema.code_lists).filter(([, list]) => list.open || list.confidence !== 'V')
  const unsure = [...registers.map((c) => [c.id, c] as const), ...lists]
  if (unsure.length === 0) return null
  return (
    <details className={css.unsure}>
      <summary>{`${t('settings.unsure')} (${unsure.length})`}</summary>
      <p>{t('settings.unsureHint')}</p>
      <ul>
        {unsure.map(([id, list]) => (
          <li key={id}>
            {label(list.label)} <SourceMark source={list.source} confidence={list.confidence} open={list.open} />
          </li>
        ))}
      </ul>
    </details>
  )
}
