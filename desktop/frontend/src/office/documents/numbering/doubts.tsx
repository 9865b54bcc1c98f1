// What the clerk should look at before an incoming document takes a number, which is never given again.
import type { Api } from '../../../base/api/client'
import type { Rec, Search, Values } from '../../../base/api/types'
import { Link, paths } from '../../../base/ui/router'
import { folded } from '../../../base/format/fold'
import { officeDay, showDate } from '../../../base/format/time'
import type { Translate } from '../../../base/i18n'
import type { Doubt } from '../../../feature/record/useSecondLook'
import { textIn } from '../../../base/schema/fields'
import type { numberingTexts } from './texts'

export const incoming = 'documents'

/** The day on which a document arrived, as "2026-12-27", or '' if it has none. */
export function arrivalOf(values: Values): string {
  const at = textIn(values, 'NgayDen')
  return at === '' ? '' : officeDay(Date.parse(at))
}

export const arrivalNumber = (values: Values) => textIn(values, 'SoDen') || textIn(values, 'So')

export const yearOf = (day: string) => day.slice(0, 4)

const wordsOf = (text: string) => folded(text).match(/[a-z]+|\d+/g) ?? []

/** It is the same for "Số 05/QĐ-UBND" and "5/qd – ubnd". */
const numberKey = (values: Values) =>
  wordsOf(textIn(values, 'SoVanBan'))
    .join(' ')
    .replace(/^(so )?0*/, '')

const issuerKey = (values: Values) =>
  wordsOf(textIn(values, 'CoQuan')).join(' ').replace('uy ban nhan dan', 'ubnd').replace('hoi dong nhan dan', 'hdnd')

/** A date or an issuer that one of them lacks doesn't set two documents apart, nor does an issuer's longer name. */
export function isSameDocument(a: Values, b: Values): boolean {
  const agree = (x: string, y: string) => x === '' || y === '' || `${x} `.startsWith(`${y} `) || y.startsWith(`${x} `)
  return (
    numberKey(a) !== '' &&
    numberKey(a) === numberKey(b) &&
    agree(textIn(a, 'NgayVanBan'), textIn(b, 'NgayVanBan')) &&
    agree(issuerKey(a), issuerKey(b))
  )
}

/** Its date finds an earlier entry however the number was typed, and its number finds one without a date. */
export async function earlierEntry(api: Api, values: Values, except: Rec | null): Promise<Rec | undefined> {
  if (numberKey(values) === '') return undefined
  const dated = textIn(values, 'NgayVanBan')
  const searches: Search[] = [{ text: textIn(values, 'SoVanBan') }]
  if (dated !== '') searches.push({ filters: [{ field: 'NgayVanBan', op: 'eq', value: dated }] })
  const pages = await Promise.all(searches.map((search) => api.search(incoming, { ...search, limit: 200 })))
  return pages
    .flatMap(({ items }) => items)
    .find(({ id, values: its }) => id !== except?.id && isSameDocument(values, its))
}

type Saving = { record: Rec | null; changes: Values; nowMs: number | null }

export async function doubtsAboutDocument(
  api: Api,
  t: Translate<typeof numberingTexts>,
  saving: Saving,
): Promise<Doubt[]> {
  const { record, changes } = saving
  const doubts = dateDoubts(saving, t).map((says): Doubt => ({ key: says, says }))
  if (!['SoVanBan', 'NgayVanBan', 'CoQuan'].some((name) => name in changes)) return doubts
  try {
    const earlier = await earlierEntry(api, { ...record?.values, ...changes }, record)
    return earlier === undefined ? doubts : [repeatDoubt(earlier, t), ...doubts]
  } catch {
    return [{ key: 'unchecked', says: t('numbering.doubt.unchecked') }, ...doubts]
  }
}

function repeatDoubt({ id, title, values }: Rec, t: Translate<typeof numberingTexts>): Doubt {
  const number = arrivalNumber(values)
  const says = (
    <>
      {t('numbering.doubt.repeated', { number })} <Link to={paths.record(incoming, id)}>{title.slice(0, 160)}</Link>
    </>
  )
  return { key: id, says }
}

function dateDoubts({ record, changes, nowMs }: Saving, t: Translate<typeof numberingTexts>): string[] {
  const [arrived, dated] = [arrivalOf(changes), textIn(changes, 'NgayVanBan')]
  if (nowMs === null) return []
  const today = officeDay(nowMs)
  const inEarlierYear = record === null && arrived !== '' && yearOf(arrived) < yearOf(today)
  return [
    arrived > today && t('numbering.doubt.arrivesLater', { day: showDate(arrived) }),
    dated > today && t('numbering.doubt.datedLater', { day: showDate(dated) }),
    inEarlierYear && t('numbering.doubt.earlierYear', { year: yearOf(arrived) }),
  ].filter((says) => says !== false)
}
