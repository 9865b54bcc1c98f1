// The pages of the settings that this kind of node has, by group and topic.
import { useApart, useNode, useRights } from '../../base/api/queries'
import type { Collection, Schema } from '../../base/api/types'
import { useWords, type Texts, type Translate } from '../../base/i18n'
import type { Place } from '../../base/ui/places'
import { paths } from '../../base/ui/router'
import type { NodeKind, SettingsPart } from '../../base/ui/settings'
import { useAtCentre } from '../../feature/network/level'
import { isRuleKind, kindName } from '../../office/rules/kinds'
import { rulesFirstTexts } from '../../office/rules/texts.first'
import { groups, isOfSettings, partOfRegister, parts } from './parts'
import { settingsTexts } from './texts'

export function useNodeKind(): NodeKind | null {
  const role = useNode().data?.role
  const atCentre = useAtCentre()
  const apart = useApart()
  if (role === undefined) return null
  if (role === 'province') return atCentre ? 'centre' : 'province'
  return apart ? 'organisation' : 'commune'
}

export type SettingsPlace = Place & { id: string; useWarning?: SettingsPart['useWarning'] | undefined }

export type Topic = { title: string; pages: SettingsPlace[] }

/** Every pack has these registers, but only dossiers use them. */
const ofDossiers = ['own_procedures', 'slip_forms']

const named: string[] = Object.values(groups).flatMap((topics) => Object.values(topics).flat())

/** Whoever may not manage has no settings. */
export function useSettings(schema: Schema | undefined): { title: string; topics: Topic[] }[] {
  const { t, label } = useWords(settingsTexts, rulesFirstTexts)
  const { may } = useRights()
  const kind = useNodeKind()
  const apart = useApart()
  if (schema === undefined || kind === null || !may('manage')) return []
  const say = t as Translate<Texts> // Each part has loaded its own texts.
  const atOffice = kind === 'commune' || kind === 'organisation'

  const registers = schema.collections.filter((collection) => {
    const { id } = collection
    if (apart && ofDossiers.includes(id)) return false
    // A server can't write the settings' registers. It sends rules instead.
    if (!atOffice) return isRuleKind(id)
    // Hamlets are an ordinary register, but people look for them here too.
    return id === 'hamlets' ? may('read') : isOfSettings(collection) && !(id in partOfRegister)
  })
  const place = (id: string, name: string, keywords = ''): SettingsPlace => ({
    id,
    to: paths.setting(id),
    label: name,
    keywords,
  })
  const nameOf = ({ id, label: name }: Collection) => {
    if (id === 'office') return t('settings.office')
    return atOffice ? label(name) : kindName(id, t)
  }
  // People look for a term by the name of its register.
  const timed = schema.collections.filter(({ due }) => due !== undefined).map((collection) => label(collection.label))
  const ofRegister = (collection: Collection) => {
    const rows = collection.id === 'terms' ? [t('settings.termWords'), ...timed] : []
    return place(
      collection.id,
      nameOf(collection),
      [...collection.fields.map((field) => label(field.label)), ...rows].join(' '),
    )
  }
  const pagesOf = (id: string): SettingsPlace[] => {
    if (id === '*') return registers.filter((collection) => !named.includes(collection.id)).map(ofRegister)
    if (id === 'checklist' || id === 'unsure') return [place(id, t(`settings.${id}`))]
    const part = parts.get(id)
    if (part === undefined) return registers.filter((collection) => collection.id === id).map(ofRegister)
    if (!part.at.includes(kind) || (part.onlyState && apart)) return []
    const name = id === 'restricted' && !atOffice ? t('settings.regrant') : say(part.label)
    return [{ ...place(id, name, part.keywords.map((key) => say(key)).join(' ')), useWarning: part.useWarning }]
  }
  // A topic with one page goes by that page's name.
  const topicOf = ([id, names]: [string, readonly string[]]): Topic[] => {
    const pages = names.flatMap(pagesOf)
    const title = pages.length > 1 ? say(`settings.topic.${id}`) : pages[0]?.label
    return title === undefined ? [] : [{ title, pages }]
  }
  return Object.entries(groups).map(([id, topics]) => ({
    title: say(`settings.group.${id}`),
    topics: Object.entries(topics).flatMap(topicOf),
  }))
}
