// A dossier's fee and its payment, as they are typed and as they are saved.
import type { Collection, Rec, Values } from '../../../base/api/types'
import { readQuantity } from '../../../base/schema/numbers'

export type FeeFields = NonNullable<Collection['fee']>

/** An empty `amount` stands for the one that the node works out. */
export type FeeDraft = { amount: string; exemption: string; paid: boolean; receipt: string }

export const noFee: FeeDraft = { amount: '', exemption: '', paid: false, receipt: '' }

/** What is to be paid, given what the node has worked out. Null if that isn't known. */
export function amountOf(draft: FeeDraft, quoted: number | null): number | null {
  if (draft.exemption.trim() !== '') return 0
  return draft.amount.trim() === '' ? quoted : readQuantity(draft.amount, 0)
}

/** Whether the draft can't be saved as it stands: its amount is no number, or is paid without being known. */
export function lacksAmount(draft: FeeDraft, quoted: number | null): boolean {
  return amountOf(draft, quoted) === null && (draft.paid || draft.amount.trim() !== '')
}

/** An amount that is likely a slip: tenfold the usual one, large where that is free, or huge where it is unknown. */
export function oddAmount(draft: FeeDraft, quoted: number | null): number | null {
  const amount = amountOf(draft, quoted)
  const least = quoted === null ? 5_000_000 : quoted === 0 ? 100_000 : 10 * quoted
  return amount !== null && amount >= least ? amount : null
}

/** `taken` says when and by whom it was paid, if it was. Nothing is paid where nothing is charged. */
export function feeValues(
  fields: FeeFields,
  draft: FeeDraft,
  quoted: number | null,
  taken: { at: string; officer: string },
): Values {
  const amount = amountOf(draft, quoted)
  const paid = draft.paid && amount !== 0
  const values: Values = {
    [fields.amount]: amount,
    [fields.exemption]: draft.exemption.trim() || null,
    [fields.paid]: paid ? taken.at : null,
    [fields.officer]: paid ? taken.officer : null,
    [fields.receipt]: (paid && draft.receipt.trim()) || null,
  }
  return Object.fromEntries(Object.entries(values).filter(([name]) => name !== ''))
}

/** What a dossier's citizen still has to pay, in đồng. */
export function unpaidFee({ fee }: Collection, { values }: Pick<Rec, 'values'>): number {
  return fee === undefined || values[fee.paid] ? 0 : Number(values[fee.amount] ?? 0)
}
