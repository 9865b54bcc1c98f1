// Which of a book's columns the screen shows. Paper and the exported folder have them all.
import type { Collection, Field } from '../../../base/api/types'
import { findField } from '../../../base/schema/fields'
import { isNumber } from '../../../base/schema/numbers'
import type { YearBook } from './calls'

/** The one column without `px` takes the room that the others leave. */
export type BookColumn = { index: number; px?: number; field?: Field; isAmount: boolean; wraps?: boolean }

const serialPx = 52
const letterPx = 10
const textPx = 156
const leastSubjectPx = 230

const isDate = ({ type }: Field) => type === 'date' || type === 'datetime'
const isSubject = ({ type, max }: Field) => type === 'multiline' || max > 200

/** Returns the names of a book's fields, with those first that tell an entry best. */
function byUse(collection: Collection, fields: Field[]) {
  const listed = [collection.title, ...collection.columns].flatMap((name) => fields.filter((one) => one.name === name))
  const subject = (listed.find(isSubject) ?? listed[0])?.name
  const { consecutive, code, title, person, status } = collection
  const first = [consecutive, code, subject, fields.find(isDate)?.name, title, person?.name, status]
  const ranked = [...first.flatMap((name) => fields.filter((one) => one.name === name)), ...listed, ...fields]
  return { subject, ranked: [...new Set(ranked)] }
}

/** Returns the columns that fit into a width, in the book's order. A number gets the room that it needs. */
export function fittingColumns(collection: Collection, book: YearBook, widthPx: number): BookColumn[] {
  const fields = book.fields.flatMap((name) => findField(collection, name) ?? [])
  const { subject, ranked } = byUse(collection, fields)
  const isCode = ({ name }: Field) => name === collection.code || name === collection.consecutive
  const pixelsOf = (field: Field, index: number) => {
    const lengths = (book.rows ?? []).map(({ cells }) => cells[index]?.length ?? 0)
    if (isCode(field)) return Math.min(Math.max(...lengths, 6) * letterPx + 14, 260)
    if (isDate(field) || isNumber(field)) return 104
    return field.name === subject ? leastSubjectPx : textPx
  }
  // A first column without a field is the serial. Any other one says the same in every row.
  const chosen: BookColumn[] = book.fields[0] === '' ? [{ index: 0, px: serialPx, isAmount: false }] : []
  let left = widthPx - chosen.length * serialPx
  for (const field of ranked) {
    const index = book.fields.indexOf(field.name)
    const px = pixelsOf(field, index)
    if (px > left) continue
    left -= px
    const isAmount = isNumber(field) && !isCode(field)
    const wraps = field.name === subject || (px === textPx && !isCode(field))
    chosen.push({ index, field, ...(field.name !== subject && { px }), isAmount, wraps })
  }
  return chosen.sort((a, b) => a.index - b.index)
}
