// What is reckoned with certified copies: fees, sums, numbers, and which paper is meant.
import { accentsFirst, folded } from '../../../../base/format/fold'
import type { CodeList, Collection, Rec, Value } from '../../../../base/api/types'
import { showCount } from '../../../../base/format/number'
import { pick, type Language } from '../../../../base/i18n'
import type { NextCopy } from './calls'

export type CopiesFields = NonNullable<Collection['copies']>

/** False for the books of signatures and transactions, which count neither pages nor copies. */
export const holdsCopies = (fields: CopiesFields) => fields.copies !== ''

/** What copies cost by the pages of the original, in đồng. */
export function feeOf(rule: NextCopy['fee'], pages: number, copies: number): number {
  const one = rule.first * Math.min(pages, 2) + rule.more * Math.max(pages - 2, 0)
  return copies * (rule.most > 0 ? Math.min(one, rule.most) : one)
}

/** "117-1/2026" is number 117 of book 1/2026; null of a temporary code, or what a person typed otherwise. */
export function readNumber(number: Value | undefined): { count: number; book: string } | null {
  const m = typeof number === 'string' ? /^(\d+)-(\d\/\d{4})$/.exec(number) : null
  return m === null ? null : { count: Number(m[1]), book: m[2] ?? '' }
}

/** The number as an officer says it, without its book. */
export function shortNumber(number: Value | undefined, language: Language): string {
  const read = readNumber(number)
  return read === null ? String(number ?? '') : showCount(read.count, language)
}

const amount = (value: Value | undefined) => (typeof value === 'number' ? value : 0)

export type Sum = { papers: number; copies: number; fee: number }

export function sum(fields: CopiesFields, records: Rec[]): Sum {
  return records.reduce(
    (all, { values, paid }) => ({
      papers: all.papers + 1,
      copies: all.copies + amount(values[fields.copies]),
      fee: all.fee + amount(paid),
    }),
    { papers: 0, copies: 0, fee: 0 },
  )
}

const shown = 4

/** Papers of which every typed word begins a word; those that begin with what is typed stand first. */
export function findPapers(
  list: CodeList | null,
  used: string[],
  typed: string,
  language: Language,
): { code: string; name: string }[] {
  const words = folded(typed)
    .split(/\s+/)
    .filter((word) => word !== '')
  if (words.length === 0) return []
  const known = (list?.items ?? []).map((item) => ({ code: item.code, name: pick(item.label, language) }))
  const own = [...new Set(used)]
    .filter((name) => !known.some(({ code }) => code === name))
    .map((name) => ({ code: name, name }))
  const fits = [...known, ...own].filter(({ name }) =>
    words.every((word) =>
      folded(name)
        .split(/[^\p{L}\p{N}]+/u)
        .some((other) => other.startsWith(word)),
    ),
  )
  const first = ({ name }: { name: string }) => (folded(name).startsWith(words.join(' ')) ? 0 : 1)
  fits.sort((a, b) => first(a) - first(b))
  return (typed.toLowerCase() === folded(typed) ? fits : accentsFirst(fits, typed, ({ name }) => name)).slice(0, shown)
}

export const onlyDigits = (typed: string, most: number) => typed.replace(/\D/g, '').slice(0, most)
