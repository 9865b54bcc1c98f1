// What the dossier's page reads from a record, by the names of the built-in pack.
import type { CollectionProps, Move, Rec } from '../../../base/api/types'
import { fields as atReception } from '../reception/state'
import { textIn } from '../../../base/schema/fields'

export type DossierProps = CollectionProps & { record: Rec }

export const fields = {
  ...atReception,
  number: 'MaHoSo',
  official: 'MaTrenCong',
  status: 'TrangThaiHoSo',
  reason: 'LyDo',
  holder: 'GiaoCho',
  department: 'BoPhan',
  phone: 'SoDienThoai',
  papersAsked: 'NgayYeuCauBoSung',
  papersComplete: 'NgayDuGiayTo',
  finished: 'NgayKetThucXuLy',
  handedOver: 'NgayTra',
  handedOverBy: 'NguoiTra',
  collector: 'NguoiNhan',
  preparedFor: 'SoanCho',
  feePaid: 'NgayThuPhi',
  told: 'DaBao',
  toldAt: 'DaBaoLuc',
} as const

export const moves = {
  askForPapers: 'papers-missing',
  papersCame: 'papers-came',
  receiveSigned: 'receive-signed',
  sign: 'sign',
  finish: 'finish',
  handOver: 'hand-over',
} as const

/** Codes of the national list of statuses. */
export const statuses = { awaitsPapers: '5', awaitsPayment: '6', finished: '9', handedOver: '10' } as const

export const textOf = ({ values }: Rec, field: string) => textIn(values, field)

function listIn({ values }: Rec, field: string): string[] {
  const value = values[field]
  return Array.isArray(value) ? value : []
}

export function momentOf(record: Rec, field: string): number | null {
  const text = textOf(record, field)
  return text === '' ? null : Date.parse(text)
}

export const movesOf = (record: Rec) => (record.moves ?? []) as Move[]

export const awaitsPapers = (record: Rec) => textOf(record, fields.status) === statuses.awaitsPapers

/** The office has prepared it for a citizen, who hasn't signed it yet. */
export const isUnsigned = (record: Rec) => movesOf(record).some(({ id }) => id === moves.receiveSigned)

/** Refused, withdrawn or stopped. */
export const isDropped = (record: Rec) => ['3', '7', '8'].includes(textOf(record, fields.status))

/** Neither dropped nor handed over. */
export const isInOffice = (record: Rec) => !isDropped(record) && textOf(record, fields.status) !== statuses.handedOver

export const signatureRequest = (record: Rec) => record.requests?.find(({ field }) => field === 'TrinhKyLuc')

/** Earlier releases left the list of missing papers as it was when they came, so a list from before then has come. */
export function papersOf(record: Rec): { missing: string[]; received: string[] } {
  const [listed, received] = [listIn(record, fields.missing), listIn(record, fields.papers)]
  const complete = momentOf(record, fields.papersComplete)
  const writtenAt = (field: string) => record.cells?.[field]?.siblings[0]?.at_ms ?? 0
  const came =
    complete !== null && !awaitsPapers(record) && writtenAt(fields.missing) < writtenAt(fields.papersComplete)
  return came
    ? { missing: [], received: [...new Set([...received, ...listed])] }
    : { missing: listed, received: received.filter((paper) => !listed.includes(paper)) }
}

/** Matches the end of a written deadline that stands for its whole day. */
export const noHour = / (00:00|23:59)$/
