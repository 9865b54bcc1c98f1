// Changes to a definition. They return a new one, and leave judging it to the node.
import type { Choice, Count, DefinedField, Definition, FieldType, ProposalSource } from './calls'

type Numbered = { id: number }

export const hasChoices = (type: FieldType) => ['choice', 'choices', 'status'].includes(type)
export const describesPerson = (type: FieldType) => ['name', 'phone', 'identity', 'address'].includes(type)
/** A register has at most one field of such a type, and it stays after an erasure. */
export const hasRole = (type: FieldType) => ['hamlet', 'officer', 'status', 'deadline'].includes(type)
export const hasUnit = (type: FieldType) => type === 'integer' || type === 'decimal'
const isText = (type: FieldType) => type === 'text' || type === 'multiline'
export const isNumber = (type: FieldType) => hasUnit(type) || type === 'money'

const maxCounts = 12

export const nextId = (items: readonly Numbered[]) => Math.max(0, ...items.map(({ id }) => id)) + 1

export const byId = <T extends Numbered>(items: readonly T[] | undefined, id: number | undefined) =>
  items?.find((item) => item.id === id)

/** Replaces the item with the same id, or adds it at the end. */
export function put<T extends Numbered>(items: readonly T[], item: T): T[] {
  return byId(items, item.id) ? items.map((old) => (old.id === item.id ? item : old)) : [...items, item]
}

export const without = <T extends Numbered>(items: readonly T[], id: number) => items.filter((item) => item.id !== id)

export function moveTo<T extends Numbered>(items: readonly T[], item: T, place: number): T[] {
  const others = without(items, item.id)
  return [...others.slice(0, place), item, ...others.slice(place)]
}

/** Adds a choice for each line. Its id is above those of `used` too. */
export function addChoices(choices: readonly Choice[], lines: string[], used: readonly Choice[] = []): Choice[] {
  const first = nextId([...choices, ...used])
  return [...choices, ...lines.map((label, i) => ({ id: first + i, label }))]
}

/** Makes one choice a spelling of another. */
export function mergeChoice(choices: readonly Choice[], merged: Choice, into: number): Choice[] {
  return without(choices, merged.id).map((choice) =>
    choice.id === into ? { ...choice, also: [...(choice.also ?? []), ...(merged.also ?? [merged.label])] } : choice,
  )
}

/** Makes a spelling a choice of its own. */
export function splitChoice(choices: readonly Choice[], from: Choice, spelling: string): Choice[] {
  const rest = { ...from, also: (from.also ?? []).filter((other) => other !== spelling) }
  return [...put(choices, rest), { id: nextId(choices), label: spelling, also: [spelling] }]
}

// Registers are in Vietnamese, whatever language the page is in.
const usualStatuses: Choice[] = [
  { id: 1, label: 'Mới' },
  { id: 2, label: 'Đang làm' },
  { id: 3, label: 'Đã xong', closes: true },
]

/** Gives a field another type. `found` are the values of its column. A deadline brings the status that it needs. */
export function retype(definition: Definition, field: DefinedField, type: FieldType, found: Choice[] = []): Definition {
  const known = [field.choices ?? [], found, type === 'status' ? usualStatuses : []].find((some) => some.length > 0)
  const personal = describesPerson(type) || (field.personal === true && !hasRole(type) && !describesPerson(field.type))
  const fields = put(definition.fields, { ...field, type, personal, choices: hasChoices(type) ? (known ?? []) : [] })
  if (type === 'deadline' && !fields.some((other) => other.type === 'status' && other.retired !== true))
    fields.push({ id: nextId(fields), label: 'Trạng thái', type: 'status', choices: usualStatuses })
  return { ...definition, fields }
}

/** A countable column is personal only while it may hold words or codes. What was counted of it goes with its type. */
export function retypeColumn(definition: Definition, field: DefinedField, type: FieldType, source?: ProposalSource) {
  // The cells that were no numbers or days may name somebody.
  const mayName = source !== undefined && (isNumber(field.type) || field.type === 'date') && isText(type)
  if (mayName) return retype(keepAsText(definition, field), { ...field, personal: true }, type)
  if (source?.countable !== true || isNumber(type) === isNumber(field.type))
    return retype(definition, field, type, source?.choices)
  const counts = definition.counts.filter((count) => count.field !== field.id)
  return retype({ ...definition, counts }, { ...field, personal: !isNumber(type) }, type)
}

/** The sums that the dropped list's numbers could have, and that `counts` lacks. None counts until she ticks it. */
export function offeredSums(
  { fields }: Definition,
  counts: Count[],
  sources: ProposalSource[],
  firstId: number,
): Count[] {
  const lacking = sources.filter(({ field: id }) => {
    const field = byId(fields, id)
    return field && isNumber(field.type) && field.personal !== true && !counts.some((count) => count.field === id)
  })
  return lacking
    .flatMap(({ field, sum }) => (sum === undefined ? [] : [{ label: sum, kind: 'sum' as const, field }]))
    .slice(0, Math.min(mostOffered, Math.max(maxCounts - counts.length, 0)))
    .map((count, i) => ({ ...count, id: firstId + i }))
}

const mostOffered = 5

/**
 * Makes a text of a field, so that it takes every cell of its column. Nothing can be counted of it then. Its words may
 * name somebody, so it is personal until she says otherwise.
 */
export function keepAsText(definition: Definition, field: DefinedField): Definition {
  const counts = definition.counts.filter((count) => !countsField(count, field.id))
  const label = field.unit ? `${field.label} (${field.unit})` : field.label
  return retype({ ...definition, counts }, { ...field, label, unit: '', personal: true }, 'text')
}

const countsField = (count: Count, id: number) =>
  count.field === id || count.by === id || (count.where ?? []).some(({ field }) => field === id)

/** Removes a field, with the counts that can't do without it. */
export function removeField(definition: Definition, id: number): Definition {
  const unsplit = definition.counts.map((count) => (count.by === id ? { ...count, by: 0 } : count))
  return {
    ...definition,
    fields: without(definition.fields, id),
    counts: unsplit.filter((count) => !countsField(count, id)),
  }
}
