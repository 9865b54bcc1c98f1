// The wording of an attestation: a dated text of the settings, with an entry's values in its places.
import type { Collection, Rec } from '../../../../base/api/types'
import { inWords } from '../../../../base/format/inWords'
import { officeDay } from '../../../../base/format/time'
import { readNumber } from './count'

/** For each book, its field in the settings' wordings and fees, and the symbol that its numbers carry. */
export const books: Record<string, { setting: string; symbol: string } | undefined> = {
  copies: { setting: 'BanSao', symbol: 'SCT/BS' },
  signatures: { setting: 'ChuKy', symbol: 'SCT/CK, ĐC' },
  transactions: { setting: 'GiaoDich', symbol: 'SCT/GD' },
}

type Entry = Pick<Rec, 'values' | 'created_ms'>

/** The day on which an entry was attested, such as "2026-12-23". */
export function dayOf(collection: Collection, record: Entry): string {
  const at = record.values[collection.copies?.at ?? '']
  return officeDay(typeof at === 'string' ? Date.parse(at) : record.created_ms)
}

const blank = '……………'

/**
 * Fills in a wording's places, which are the entry's fields and the names below. An empty value leaves dots to be
 * filled in by hand, and so does a temporary number. An unknown place stays as it is, so that the mistake is seen.
 */
export function fillWording(
  wording: string,
  collection: Collection,
  record: Entry,
  office: { office: string; signer: string },
): string {
  const [year = '', month = '', day = ''] = dayOf(collection, record).split('-')
  const number = readNumber(record.values[collection.code ?? ''])
  const [signer, ...position] = String(record.values[collection.copies?.signer ?? ''] ?? office.signer).split(',')
  const monthInWords = month === '04' ? 'tư' : inWords(Number(month))
  const places = new Map(
    Object.entries({
      ...Object.fromEntries(collection.fields.map(({ name }) => [name, record.values[name]])),
      So: number?.count,
      Quyen: number?.book,
      Ngay: day,
      Thang: month,
      Nam: year,
      BangChu: `ngày ${inWords(Number(day))}, tháng ${monthInWords}, năm ${inWords(Number(year))}`,
      CoQuan: office.office,
      TenNguoiKy: signer,
      ChucDanh: position.join(','),
    }),
  )
  return wording.replace(/\{(\w+)\}/g, (place, name: string) =>
    places.has(name) ? String(places.get(name) ?? '').trim() || blank : place,
  )
}
