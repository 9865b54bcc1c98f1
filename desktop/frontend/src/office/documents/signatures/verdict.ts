// What a file's signatures come to, in a few words.
import type { SignatureCheck } from './calls'

export const tones = {
  unread: 'wait',
  unsigned: 'plain',
  changed: 'bad',
  added: 'wait',
  edited: 'wait',
  unchecked: 'wait',
  unconfirmed: 'wait',
  weak: 'wait',
  confirmed: 'ok',
} as const

/**
 * The gravest finding counts. So every signer must be confirmed: anybody can change a signed file, and then cover the
 * change with a signature of her own.
 */
export function verdictOf({ unread, signatures, added_bytes, added_unseen }: SignatureCheck): keyof typeof tones {
  if (unread !== undefined) return 'unread'
  if (signatures.length === 0) return 'unsigned'
  if (signatures.some(({ state }) => state === 'changed')) return 'changed'
  if (signatures.some(({ state }) => state !== 'valid')) return 'unchecked'
  if (added_bytes > 0 && added_unseen !== true) return 'added'
  if (signatures.some(({ pages_differ }) => pages_differ)) return 'edited'
  if (signatures.some(({ trust }) => trust !== 'confirmed')) return 'unconfirmed'
  return signatures.some(({ weak }) => weak) ? 'weak' : 'confirmed'
}
