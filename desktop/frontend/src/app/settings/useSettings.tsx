// The rows of the settings that this kind of node has, each with how its setting stands.
import { useApart, useNode, useRights, useSearchPage } from '../../base/api/queries'
import type { Collection, Schema } from '../../base/api/types'
import { paths } from '../../base/ui/router'
import { useAtCentre } from '../../feature/network/level'
import { useWords, type Texts, type Translate } from '../../base/i18n'
import type { DirectoryRow } from '../../base/ui/Directory'
import { groups, partOfRegister, parts } from './parts'
import { RegisterState, RulesState } from './states'
import type { NodeKind } from '../../base/ui/settings'
import { rulesPaths } from '../../office/rules/paths'
import { settingsTexts } from './texts'

export function useNodeKind(): NodeKind | null {
  const role = useNode().data?.role
  const atCentre = useAtCentre()
  const apart = useApart()
  if (role === undefined) return null
  if (role === 'province') return atCentre ? 'centre' : 'province'
  return apart ? 'organisation' : 'commune'
}

/** Every pack has these registers, but only dossiers use them. */
const ofDossiers = ['own_procedures', 'slip_forms']

const named: string[] = Object.values(groups).flat(2)
const groupIds = Object.keys(groups) as (keyof typeof groups)[]

/** The groups of the settings. Whoever may not manage has none. */
export function useSettings(schema: Schema | undefined): { title: string; topics: DirectoryRow[][] }[] {
  const { t, label } = useWords(settingsTexts)
  const { may } = useRights()
  const kind = useNodeKind()
  const apart = useApart()
  const collections = (schema?.collections ?? []).filter(({ id }) => !apart || !ofDossiers.includes(id))
  // A province can't write the settings' registers. It sends rules instead.
  const atOffice = kind === 'commune' || kind === 'organisation'
  const registers = collections.filter(
    ({ id, place, kept_by }) => atOffice && place === 'settings' && kept_by === undefined && !(id in partOfRegister),
  )
  // Hamlets are an ordinary register, but people look for them here too.
  const hamlets = collections.filter(({ id }) => atOffice && may('read') && id === 'hamlets')
  const hasOffice = may('manage') && registers.some(({ id }) => id === 'office')
  const office = useSearchPage('office', { limit: 1 }, hasOffice).data
  if (schema === undefined || !may('manage')) return []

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
    to: rulesPaths.rules,
    label: t('settings.rules'),
    state: <RulesState />,
    keywords: t('settings.keywords.rules'),
  }
  const rowsOf = (id: string): DirectoryRow[] => {
    if (id === '*') return registers.filter((collection) => !named.includes(collection.id)).map(registerRow)
    if (id === 'hamlets') return hamlets.map(registerRow)
    if (id === 'rules') return kind === 'province' ? [rulesRow] : []
    const part = parts.get(id)
    if (part === undefined) return registers.filter((collection) => collection.id === id).map(registerRow)
    const { State, at, onlyState } = part
    const say = t as Translate<Texts> // Each part has loaded its own texts.
    const keywords = part.keywords.map((key) => say(key)).join(' ')
    const row = { to: paths.setting(id), label: say(part.label), state: <State schema={schema} />, keywords }
    return at.some((usable) => usable === kind) && !(onlyState && apart) ? [row] : []
  }
  return groupIds.map((id) => ({
    title: t(id === 'communes' && kind === 'centre' ? 'centre.provinces' : `settings.group.${id}`),
    topics: groups[id].map((topic: readonly string[]) => topic.flatMap(rowsOf)),
  }))
}
