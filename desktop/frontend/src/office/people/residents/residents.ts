// How a resident is described, and what reception takes from her.
import { showDate } from '../../../base/format/time'
import { dotted } from '../../../base/format/text'
import type { Translate } from '../../../base/i18n'
import type { ResidentCard } from './calls'
import type { residentsTexts } from './texts'

/** A copy that was made from lists of several dates is never shown with only the newest of them. */
export function showListDates(t: Translate<typeof residentsTexts>, oldest: string, latest = oldest): string {
  return latest === oldest ? showDate(oldest) : t('residents.dates', { from: showDate(oldest), to: showDate(latest) })
}

/** Empty for somebody who lives here. */
export function statusOf({ status, since }: ResidentCard, t: Translate<typeof residentsTexts>): string {
  return status === 'present' ? '' : `${t(`residents.status.${status}`)} ${showDate(since)}`.trim()
}

/** What tells her from her namesakes. */
export function describe(resident: ResidentCard, t: Translate<typeof residentsTexts>): string {
  const { born, hamlet, head, number } = resident
  return dotted(showDate(born), hamlet, head !== '' && t('residents.ofHead', { head }), number, statusOf(resident, t))
}

/** Her address names her hamlet, by which reception chooses that. */
export function asApplicant({ name, number, phone, born, address, hamlet }: ResidentCard, commune = '') {
  const parts = [address, hamlet, commune].flatMap((part) => part.split(',')).map((part) => part.trim())
  return {
    name,
    number,
    phone,
    born,
    address: hamlet === '' ? address : [...new Set(parts)].filter(Boolean).join(', '),
  }
}
