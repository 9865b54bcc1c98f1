// What a new outgoing document is given without asking, learned from the office's settings and its recent documents.
import type { CodeList, Collection, Rec, Schema, Values } from '../../../base/api/types'
import { folded } from '../../../base/format/fold'
import { lowerFirst } from '../../../base/format/text'
import { splitLines, textIn } from '../../../base/schema/fields'

export const outgoing = 'outgoing'

/** The incoming and the outgoing register, which share an entry of the menu. */
export const documentRegisters = ['documents', outgoing]

/** The kind of an official letter, whose symbol names the drafting unit instead of the kind. */
export const letter = 'CV'

/** "Phòng Văn hóa - Xã hội" gives VHXH, and "Văn phòng" VP. */
function initials(unit: string): string {
  const words = unit.replace(/^(phòng|bộ phận)\s+/i, '').match(/\p{L}+/gu) ?? []
  return words.map((word) => word.charAt(0).toUpperCase()).join('')
}

/**
 * The symbol that the office last used for such a document, or else the one by annex I of Nghị định 30/2020. The Party
 * writes KH/ĐU instead, also for a letter.
 */
export function symbolFor(kind: string, unit: string, recent: Rec[], schema?: Schema): string {
  const symbols = (wanted: (values: Values) => boolean) =>
    recent.filter(({ values }) => wanted(values)).flatMap(({ values }) => textIn(values, 'KyHieu') || [])
  const [used] = symbols((values) => values.Loai === kind && (kind !== letter || textIn(values, 'BoPhan') === unit))
  const usual = schema?.code_lists.VietTatCoQuan?.items[0]?.code ?? 'UBND'
  if (schema?.pack.id === 'party') return used ?? `${kind}/${symbols(() => true)[0]?.split('/')[1] ?? usual}`
  const issuer = symbols((values) => values.Loai !== letter)[0]?.split('-')[1] ?? usual
  return used ?? (kind === letter ? `${issuer}-${initials(unit) || 'VP'}` : `${kind}-${issuer}`)
}

export const signerFields = ['NguoiKy', 'ChucVu', 'QuyenHan', 'ThayCho'] as const
export type Signer = Record<(typeof signerFields)[number], string>

export const signerIn = (values: Values | undefined) =>
  Object.fromEntries(signerFields.map((name) => [name, textIn(values, name)])) as Signer

export const signerKey = (signer: Signer) => signerFields.map((name) => signer[name]).join('|')

/** Whom a signer usually signs for with her authority. It is known only for a People's Committee. */
export function signsFor({ QuyenHan = '', KyHieu = '' }: Record<string, string>): string {
  if (['', 'Q.'].includes(QuyenHan) || !KyHieu.includes('UBND')) return ''
  return QuyenHan === 'TM.' ? 'Ủy ban nhân dân' : 'Chủ tịch'
}

/** Without it, the signed page would read "TM. ……". */
export const needsSignsFor = ({ QuyenHan = '', ThayCho = '' }: Record<string, string>) =>
  !['', 'Q.'].includes(QuyenHan) && ThayCho.trim() === ''

/** The record that a document answers or was made from. */
export const originIn = (collection: Collection, values: Values): { register: string; id: string } | undefined =>
  collection.fields
    .flatMap(({ name, link }) => (link === undefined ? [] : [{ register: link.to, id: textIn(values, name) }]))
    .find(({ id }) => id !== '')

/** Each way in which somebody has signed lately, the latest first, and then the signer of the settings. */
export function signersOf(recent: Rec[], office: Values | undefined): Signer[] {
  const title = textIn(office, 'ChucVuNguoiKy')
  const ofSettings = { NguoiKy: textIn(office, 'NguoiKy'), ChucVu: title, QuyenHan: '', ThayCho: '' }
  const forCommittee =
    folded(title) === 'chu tich' && /^(uy ban nhan dan|ubnd)/.test(folded(textIn(office, 'TenCoQuan')))
  const all = [
    ...recent.map(({ values }) => signerIn(values)),
    ...(forCommittee ? [{ ...ofSettings, QuyenHan: 'TM.', ThayCho: 'Ủy ban nhân dân' }] : []),
    ofSettings,
  ].filter(({ NguoiKy }) => NguoiKy !== '')
  return [...new Map(all.map((signer) => [signerKey(signer), signer])).values()]
}

/** The offices that were written to lately. Replies to citizens and restricted documents suggest nobody. */
export function recipientsOf(recent: Rec[]): string[] {
  const aboutCitizen = ({ values }: Rec) => ['TuPhanAnh', 'TuDonThu', 'TuHoSo'].some((link) => textIn(values, link))
  const lists = recent
    .filter((record) => record.secret !== true && !aboutCitizen(record))
    .flatMap(({ values }) => [values.KinhGui, values.NoiNhan])
  return [...new Set(lists.flatMap((list) => (Array.isArray(list) ? list : [])))]
}

/** How a subject may begin, which the sentence around it says already. */
const subjectOpening = /^\s*((v\/v|v\.v|vv|về việc)(\s*[:.]\s*|\s+))+/iu

/** The first sentence of a text, cut at a word if it is long, and beginning in lower case unless that is an acronym. */
function gist(text: string): string {
  const [sentence = ''] = (splitLines(text.normalize().replace(subjectOpening, ''))[0] ?? '').split(/[.!?](?:\s|$)/)
  const short = sentence.length > 160 ? sentence.slice(0, 160).replace(/\s+\S*$/, '') : sentence
  return /^\p{Lu}\p{Lu}/u.test(short) ? short : lowerFirst(short)
}

/** The kind and subject of a document that is made from a record. */
export function openingFor({ collection, values, title }: Rec): Values {
  switch (collection) {
    case 'meetings':
      return { Loai: 'TB', TrichYeu: `Kết luận tại ${gist(title)}` } // the template lists the conclusions
    case 'petitions':
      return { TrichYeu: `Trả lời phản ánh về việc ${gist(title)}` }
    case 'letters':
      return { TrichYeu: `Trả lời đơn ${subjectOpening.test(title.normalize()) ? 'về việc ' : ''}${gist(title)}` }
    case 'documents':
      return { TrichYeu: `Trả lời ${['văn bản', textIn(values, 'SoVanBan')].join(' ').trim()} về việc ${gist(title)}` }
    default:
      return {}
  }
}

/** Whether a document would reach its signer with nothing to read. One about a meeting is written from the meeting. */
export const lacksText = ({ values, files = [] }: Pick<Rec, 'values' | 'files'>) =>
  textIn(values, 'NoiDung').trim() === '' && files.length === 0 && textIn(values, 'TuCuocHop') === ''

/** The kind of an invitation. */
export const invitation = 'GM'

/** An invitation goes to those who are to attend a meeting. */
export function invitationTo({ values, title }: Rec, officers: CodeList | undefined): Values {
  const nameOf = (id: string) => officers?.items.find(({ code }) => code === id)?.label.vi ?? id
  const attendees = Array.isArray(values.PhoiHop) ? values.PhoiHop : []
  return { Loai: invitation, TrichYeu: title, KinhGui: attendees.map(nameOf) }
}

/** The text of the latest signed reply to a petition's or a letter's sender. `documents` were made from it. */
export function answerIn(documents: Rec[], origin: Rec): string {
  const sender = folded(textIn(origin.values, 'NguoiGui'))
  const isReply = ({ values, secret }: Rec) =>
    ['signed', 'numbering', 'issued'].includes(textIn(values, 'TrangThai')) &&
    (secret !== true || origin.secret === true) &&
    Array.isArray(values.KinhGui) &&
    values.KinhGui.some((name) => folded(name).includes(sender))
  return sender === '' ? '' : textIn(documents.find(isReply)?.values, 'NoiDung')
}
