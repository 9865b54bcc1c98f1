// Everything that a list can be filtered by. A chip and the picker both read it here.
import { useAtProvince, useWithheld } from '../../base/api/queries'
import type { Collection, CollectionProps, Field, Rec } from '../../base/api/types'
import { useNow } from '../../base/api/useNow'
import { useWords } from '../../base/i18n'
import { listOf } from '../../base/schema/fields'
import { activeFields, filterKind, type Condition, type ListState, type QuickFilter } from '../../base/schema/search'
import { useTicks } from '../../base/ui/Tick'
import { todayTexts } from '../../office/dossiers/reception/today/texts'
import { valueText } from '../fields/FieldValue'
import { fieldsTexts } from '../fields/texts'
import { useAtCentre } from '../network/level'
import { useSuccessors } from '../network/useJoined'
import { povertyField } from './derived'
import { periodText, rangeText, readPeriod, usualPeriods } from './periods'
import { statusesOf } from './statuses'
import { listTexts } from './texts'

export type Change = Partial<ListState>

/** One value of a filter. Its `code` and its `alias` find it too. */
export type Choice = { text: string; code?: string; alias?: string; change: Change }

export type ListFilter = {
  id: string
  name: string
  /** What the filter is set to, or null if it is off. A switch that is on has an empty text. */
  value: string | null
  clear: Change
  /** Only a switch has this. It has no values to choose from. */
  turnOn?: Change
  /** Returns the values on offer. The records add those that no code list has. */
  choices?: (records: Rec[]) => Choice[]
  /** Reads a typed period. */
  read?: (typed: string) => Choice | null
  /** Takes a typed text as it is. */
  verbatim?: (typed: string) => Choice | null
  /** Asks for the records that lack the field. */
  empty?: Choice
  /** For a field of days or amounts, which can be limited at both ends. */
  range?: { field: Field; condition: Condition; to: (condition: Condition) => Change }
}

export function useFilters(pack: CollectionProps, state: ListState): ListFilter[] {
  const { collection } = pack
  const { t } = useWords(listTexts, todayTexts)
  // A province's officers hold none of the communes' work, and all that they see has been delivered.
  const atProvince = useAtProvince()
  const hasCommunes = !useAtCentre() && atProvince && collection.place === undefined
  const seesDeleted = !useWithheld(collection.id, 'deleted')
  const communes = useSuccessors(hasCommunes)
  const ticks = useTicks()
  const ofField = useFieldFilter(pack, state)
  const quick = (id: QuickFilter, name: string): ListFilter => {
    const others = state.quick.filter((other) => other !== id)
    return toggle(id, name, state.quick.includes(id), { quick: [...others, id] }, { quick: others })
  }
  const whose = (id: 'mine' | 'concerning') =>
    toggle(id, t(`whose.${id}`), state.whose === id, { whose: id }, { whose: null })
  const commune: ListFilter = {
    id: '_commune',
    name: t('list.commune'),
    value: communes.find(({ code }) => code === state.commune)?.name ?? state.commune,
    clear: { commune: null },
    choices: () => communes.map(({ code, name }) => ({ text: name, code, change: { commune: code } })),
  }
  const delivery: ListFilter = {
    id: '_tick',
    name: t('tick.title'),
    value: state.tick && t(`tick.${state.tick}`),
    clear: { tick: null },
    choices: () => ticks.map((tick) => ({ text: t(`tick.${tick}`), change: { tick } })),
  }
  // A question on the first page may set filters that aren't on offer here. They need their chips all the same.
  const active = activeFields(state)
  const fields = collection.fields
    .filter(({ name, filter, link }) => (filter && link === undefined) || active.includes(name))
    .toSorted((a, b) => rank(collection, a) - rank(collection, b))
  return [
    hasCommunes && commune,
    state.only !== undefined &&
      toggle('only', t('batch.onlySelected', { n: state.only.length }), true, {}, { only: undefined }),
    state.quick.includes('open') && quick('open', t('list.tab.open')),
    state.whose === 'mine' && whose('mine'),
    collection.due !== undefined && quick('overdue', t('list.overdue')),
    !atProvince && collection.assigned !== undefined && whose('concerning'),
    ...fields.map(ofField),
    quick('conflicted', t('list.conflicted')),
    quick('flagged', t('list.flagged')),
    !atProvince && delivery,
    (seesDeleted || state.deleted) &&
      toggle('deleted', t('deleted.filter'), state.deleted, { deleted: true }, { deleted: false }),
  ].filter((filter) => filter !== false)
}

function toggle(id: string, name: string, on: boolean, turnOn: Change, clear: Change): ListFilter {
  return { id: `_${id}`, name, value: on ? '' : null, turnOn, clear }
}

/** The status, the holder and the hamlet are asked for most, and then what the list shows. */
function rank({ status, assigned, hamlet, columns, fields }: Collection, { name }: Field): number {
  if ([status, assigned, hamlet].includes(name)) return 0
  return columns.includes(name) || fields.some(({ label_of }) => label_of === name) ? 1 : 2
}

function useFieldFilter({ schema, collection }: CollectionProps, state: ListState) {
  const { t, label, language } = useWords(fieldsTexts, listTexts)
  const now = useNow()
  const active = activeFields(state)
  return (field: Field): ListFilter => {
    const isDerived = collection.derived_fields?.some(({ name }) => name === field.name) === true
    const kind = isDerived && field.type === 'integer' ? 'amount' : filterKind(schema, field)
    const lacking = t(isDerived ? 'list.unknown' : 'list.empty')
    const condition = state.conditions[field.name] ?? {}
    const to = (wanted: Condition): Change => ({ conditions: { ...state.conditions, [field.name]: wanted } })
    // A procedure is filtered by its code, and known by the name that another field holds.
    const naming = collection.fields.find(({ label_of }) => label_of === field.name) ?? field
    const filter = (value: string, more: Partial<ListFilter>): ListFilter => ({
      id: field.name,
      name: label(naming.label),
      value: active.includes(field.name) ? (condition.empty === true ? lacking : value) : null,
      clear: to({}),
      empty: { text: lacking, change: to({ empty: true }) },
      ...more,
    })
    const range = { field, condition, to }
    if (kind === 'amount') return filter(rangeText(condition.least ?? '', condition.most ?? '', t), { range })
    if (kind === 'range') {
      const usual = now === null ? [] : usualPeriods(now)
      return filter(periodText(condition, t), {
        range,
        choices: () => usual.map((period) => ({ text: t(`filter.${period.name}`), change: to(period.condition) })),
        read: (typed) => {
          const period = now === null ? null : readPeriod(typed, now)
          return period && { text: periodText(period, t), change: to(period) }
        },
      })
    }
    const statuses = field.name === collection.status ? statusesOf(schema, collection) : []
    const storedText = (code: string) => valueText(schema, field, kind === 'bool' ? code === 'true' : code, language, t)
    // Two choices of derived fields aren't in their code lists.
    const further: Record<string, string> = !isDerived
      ? {}
      : field.name === povertyField
        ? { 'poor,near_poor': t('filter.needy') }
        : field.type === 'list'
          ? { none: t('filter.unpaid') }
          : {}
    const textOf = (code: string) => {
      const status = statuses.find((known) => known.code === code)
      return status === undefined ? (isDerived && further[code]) || storedText(code) : label(status.label)
    }
    const choice = (code: string, text = textOf(code) ?? code): Choice => ({
      text,
      ...(kind !== 'bool' && { code }),
      ...(statuses.length > 0 && !code.startsWith('_') && { alias: storedText(code) ?? '' }),
      change: to({ eq: code, name: text === textOf(code) ? undefined : text }),
    })
    // Items that have ended are offered too, since old records still have them.
    const items = statuses.length > 0 ? statuses : (listOf(schema, field)?.items ?? [])
    const codes = kind === 'bool' ? ['true', 'false'] : items.map(({ code }) => code).concat(Object.keys(further))
    const unlisted = (records: Rec[]) => {
      const found = new Map<string, Choice>()
      // Any value of a restricted record may name somebody.
      for (const { values } of records.filter(({ secret }) => secret !== true))
        for (const value of [values[field.name] ?? []].flat().map(String)) {
          const name = naming === field ? null : valueText(schema, naming, values[naming.name], language, t)
          if (!codes.includes(value) && !found.has(value)) found.set(value, choice(value, name ?? value))
        }
      return [...found.values()]
    }
    const verbatim = (typed: string) =>
      field.type === 'integer' && !/^-?\d+$/.test(typed) ? null : { ...choice(typed), text: `“${typed}”` }
    return filter(condition.name ?? textOf(condition.eq ?? '') ?? '', {
      choices: (records) => [...codes.map((code) => choice(code)), ...(kind === 'text' ? unlisted(records) : [])],
      ...(kind === 'text' && { verbatim }),
    })
  }
}
