// A list's conditions as a person sets them, and as the node is asked.
import type { Collection, Field, Filter, Label, Schema, Search, SearchedTick, Whose } from '../api/types'
import { dayMs, parseDate } from '../format/time'
import { findField, isClosed, listOf } from './fields'
import { readNumber } from './numbers'

export const pageSize = 50

/** The typed conditions on one field. `empty` asks for records where it is missing. */
export type Condition = {
  eq?: string
  from?: string
  to?: string
  least?: string
  most?: string
  empty?: boolean
  /** What a record calls the code in `eq`, if no code list has it. */
  name?: string | undefined
}

export type QuickFilter = 'open' | 'overdue' | 'conflicted' | 'flagged'

/** Unfinished work, the officer's own unfinished work, or everything. */
export type Tab = 'open' | 'mine' | 'all'

export type FieldSort = { field: string; desc: boolean }

export type ListState = {
  /** Null until the officer chooses one; `tabOf` then decides. */
  tab: Tab | null
  /** At a province, the code of the one commune whose records are shown. */
  commune: string | null
  view: 'list' | 'board' | 'register'
  whose: Whose | null
  text: string
  conditions: Record<string, Condition>
  quick: QuickFilter[]
  tick: SearchedTick | null
  /** The deleted records instead of those that are shown; nothing else narrows them. */
  deleted: boolean
  /** Null until the officer chooses one: unfinished work by its deadline, and the rest as the pack says. */
  sort: FieldSort | null
  /** Cursors of the pages after the first that were opened; the last is the one shown. */
  cursors: string[]
  /** The rows that are ticked, on any page. */
  selected: string[]
  /** Narrows the list to these rows, to print or export a selection, or to show what was counted. */
  only?: string[] | undefined
  /** How the question was understood that set these conditions, until one is changed. */
  understood?: Label | undefined
}

export function firstState(): ListState {
  return {
    tab: null,
    commune: null,
    view: 'list',
    whose: null,
    text: '',
    conditions: {},
    quick: [],
    tick: null,
    deleted: false,
    sort: null,
    cursors: [],
    selected: [],
  }
}

type FilterKind = 'choice' | 'range' | 'amount' | 'bool' | 'text'

export function filterKind(schema: Schema, field: Field): FilterKind {
  if (field.type === 'date' || field.type === 'datetime') return 'range'
  if (field.type === 'bool') return 'bool'
  if (field.type === 'decimal' || field.type === 'money') return 'amount'
  return isClosed(listOf(schema, field)) ? 'choice' : 'text'
}

/** A list opens on its unfinished work. A search or a filter looks through everything, unless a tab was chosen. */
export function tabOf(collection: Collection, state: ListState): Tab {
  const untouched = state.view === 'list' && state.text === '' && countFilters(state) === 0
  return state.tab ?? (collection.due !== undefined && untouched ? 'open' : 'all')
}

/** How many filters are set, apart from the commune. */
function countFilters(state: ListState): number {
  const single = [state.deleted, state.whose !== null, state.tick !== null]
  return single.filter(Boolean).length + state.quick.length + activeFields(state).length
}

export function isNarrowed(state: ListState): boolean {
  return state.only !== undefined || state.text !== '' || state.commune !== null || countFilters(state) > 0
}

/** The fields whose conditions narrow the list: not those where what is typed is no day. */
export function activeFields(state: ListState): string[] {
  return Object.entries(state.conditions)
    .filter(
      ([, c]) =>
        c.empty === true ||
        [c.eq, c.least, c.most].some((typed) => (typed ?? '').trim() !== '') ||
        [c.from, c.to].some((day) => parseDate(day ?? '') !== null),
    )
    .map(([name]) => name)
}

export function toSearch(collection: Collection, state: ListState): Search {
  // The status is asked for as rows show it, which isn't always as it is stored.
  const { [collection.status ?? '']: ofStatus, ...conditions } = state.conditions
  const status = ofStatus?.empty === true ? '_none' : ofStatus?.eq
  const fields = collection.fields.concat(collection.derived_fields ?? [])
  const filters = fields.flatMap((field) => toFilters(field, conditions[field.name]))
  const cursor = state.cursors.at(-1)
  const tab = tabOf(collection, state)
  const due = tab === 'all' ? undefined : findField(collection, collection.due ?? '')
  const whose = tab === 'mine' ? 'mine' : state.whose
  const sort = state.sort ?? (due?.sortable === true ? { field: due.name, desc: false } : collection.sort)
  return {
    sort: state.view === 'register' ? { field: (state.sort ?? collection.sort).field, desc: false } : sort,
    limit: pageSize,
    ...(state.text.trim() === '' ? {} : { text: state.text.trim() }),
    ...(filters.length === 0 ? {} : { filters }),
    ...(status ? { status } : {}),
    ...(state.only === undefined ? {} : { ids: state.only }),
    ...(due === undefined ? {} : { open: true }),
    ...(whose === null ? {} : { whose }),
    ...(state.commune === null ? {} : { commune: state.commune }),
    ...(state.tick === null ? {} : { tick: state.tick }),
    ...Object.fromEntries(state.quick.map((quick) => [quick, true])),
    ...(cursor === undefined ? {} : { cursor }),
  }
}

function toFilters(field: Field, condition: Condition | undefined): Filter[] {
  if (condition === undefined) return []
  if (condition.empty === true) return [{ field: field.name, op: 'empty' }]
  const filters: Filter[] = []
  const eq = condition.eq?.trim() ?? ''
  if (eq !== '') filters.push({ field: field.name, op: 'eq', value: eqValue(field, eq) })
  for (const op of ['from', 'to'] as const) {
    const day = parseDate(condition[op] ?? '')
    if (day !== null)
      filters.push({ field: field.name, op, value: field.type === 'datetime' ? edgeOfDay(day, op) : day })
  }
  for (const [op, typed] of [
    ['from', condition.least],
    ['to', condition.most],
  ] as const) {
    const value = readNumber(field, typed ?? '')
    if (typeof value === 'number') filters.push({ field: field.name, op, value })
  }
  return filters
}

function eqValue(field: Field, typed: string): string | number | boolean {
  if (field.type === 'bool') return typed === 'true'
  return field.type === 'integer' && /^-?\d+$/.test(typed) ? Number(typed) : typed
}

/** First or last millisecond of an office day as UTC text, for fields that hold moments. */
function edgeOfDay(day: string, edge: 'from' | 'to'): string {
  const startMs = Date.parse(`${day}T00:00:00+07:00`)
  const ms = edge === 'from' ? startMs : startMs + dayMs - 1
  return new Date(ms).toISOString().replace('.000Z', 'Z')
}
