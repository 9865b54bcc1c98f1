// What still holds of a person's choices when a file was corrected and is chosen again.
import type { SheetChoice } from './calls'

/** Forgets which rows she took and left, since their numbers may now be those of other rows. */
export function withoutRows<Choices extends { sheets?: SheetChoice[] }>(choices: Choices): Choices {
  if (choices.sheets === undefined) return choices
  return { ...choices, sheets: choices.sheets.map((sheet) => ({ ...sheet, take_rows: [], leave_rows: [] })) }
}
