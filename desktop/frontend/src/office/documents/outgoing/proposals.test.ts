import { expect, it } from 'vitest'
import type { CodeList, Rec, Schema, Values } from '../../../base/api/types'
import { boat } from '../../../testkit/pack'
import {
  answerIn,
  invitationTo,
  needsSignsFor,
  openingFor,
  recipientsOf,
  signersOf,
  signsFor,
  symbolFor,
} from './proposals'

const document = (values: Values, more: Partial<Rec> = {}): Rec => ({ ...boat(), values, ...more })

it("proposes the decree's symbol, until the office has used its own", () => {
  expect(symbolFor('QĐ', 'Phòng Kinh tế', [])).toBe('QĐ-UBND')
  expect(symbolFor('CV', 'Phòng Văn hóa - Xã hội', [])).toBe('UBND-VHXH')
  const recent = [document({ Loai: 'CV', BoPhan: 'Kinh tế', KyHieu: 'HĐND-KTNS' }), document({ KyHieu: 'NQ-HĐND' })]
  expect(['CV', 'TB'].map((kind) => symbolFor(kind, 'Kinh tế', recent))).toEqual(['HĐND-KTNS', 'TB-HĐND'])
})

it("proposes the Party's and the Front's own symbols", () => {
  const pack = (id: string, code: string) =>
    ({ pack: { id }, code_lists: { VietTatCoQuan: { items: [{ code }] } } }) as unknown as Schema
  const [party, front] = [pack('party', 'ĐU'), pack('front', 'MTTQ')]
  expect(['KH', 'CV'].map((kind) => symbolFor(kind, 'Văn phòng', [], party))).toEqual(['KH/ĐU', 'CV/ĐU'])
  expect(symbolFor('TB', '', [document({ Loai: 'KH', KyHieu: 'KH/VPĐU' })], party)).toBe('TB/VPĐU')
  expect(symbolFor('KH', '', [], front)).toBe('KH-MTTQ')
})

it('offers each way of signing once, and a chairman also for his committee', () => {
  const office = { TenCoQuan: 'ỦY BAN NHÂN DÂN XÃ THỬ', NguoiKy: 'Vi Văn Thử', ChucVuNguoiKy: 'Chủ tịch' }
  const deputy = document({ NguoiKy: 'Lò Thị Thử', QuyenHan: 'KT.' })
  expect(signersOf([deputy, deputy], office).map((signer) => signer.QuyenHan)).toEqual(['KT.', 'TM.', ''])
})

it('suggests no citizen, and nobody from a restricted document', () => {
  const recent = [
    document({ KinhGui: ['Sở Y tế'], NoiNhan: ['Sở Y tế'] }),
    document({ KinhGui: ['Vi Thị Thử'], TuPhanAnh: 'p1' }),
    document({ KinhGui: ['Thanh tra tỉnh'] }, { secret: true }),
  ]
  expect(recipientsOf(recent)).toEqual(['Sở Y tế'])
})

it("makes a subject of a petition's first sentence, and a notice of a meeting", () => {
  const petition = document({}, { collection: 'petitions', title: 'Cống tràn. Đã ba ngày nay.' })
  expect(openingFor(petition).TrichYeu).toBe('Trả lời phản ánh về việc cống tràn')
  const meeting = document({}, { collection: 'meetings', title: 'Giao ban' })
  expect(openingFor(meeting)).toEqual({ Loai: 'TB', TrichYeu: 'Kết luận tại giao ban' })
})

it('says whom a signer signs for, or asks', () => {
  const authorities = ['TM.', 'KT.', 'Q.', '']
  const proposed = authorities.map((QuyenHan) => signsFor({ QuyenHan, KyHieu: 'UBND-KT' }))
  expect(proposed).toEqual(['Ủy ban nhân dân', 'Chủ tịch', '', ''])
  expect(signsFor({ QuyenHan: 'TM.', KyHieu: 'NQ-HĐND' })).toBe('')
  expect(authorities.map((QuyenHan) => needsSignsFor({ QuyenHan }))).toEqual([true, true, false, false])
})

it("invites a meeting's attendees by name", () => {
  const officers = { items: [{ code: 'thu', label: { vi: 'Vi Văn Thử', en: '' } }] } as CodeList
  const meeting = document({ PhoiHop: ['thu', 'Trưởng thôn'] }, { title: 'Giao ban' })
  const KinhGui = ['Vi Văn Thử', 'Trưởng thôn']
  expect(invitationTo(meeting, officers)).toEqual({ Loai: 'GM', TrichYeu: 'Giao ban', KinhGui })
})

it("takes a petition's answer only from a signed reply to its sender that is no more restricted", () => {
  const reply = { TrangThai: 'issued', KinhGui: ['Bà Vi Thị Thử'], NoiDung: 'Đã sửa.' }
  const others = [
    document({ ...reply, TrangThai: 'draft' }),
    document({ ...reply, KinhGui: ['Sở Xây dựng'] }),
    document(reply, { secret: true }),
  ]
  const petition = document({ NguoiGui: 'Vi Thị Thử' })
  expect(answerIn(others, petition)).toBe('')
  expect(answerIn([...others, document(reply)], petition)).toBe('Đã sửa.')
})

it.each(['V/v ', 'v/v: ', 'Vv ', 'Về việc ', 'Về việc V/v '])(
  'says "về việc" once, after the opening %j',
  (opening) => {
    const subject = (collection: string) =>
      openingFor(document({ SoVanBan: '12/SXD' }, { collection, title: `${opening}Rà soát cầu treo` })).TrichYeu
    expect(subject('documents')).toBe('Trả lời văn bản 12/SXD về việc rà soát cầu treo')
    expect(subject('petitions')).toBe('Trả lời phản ánh về việc rà soát cầu treo')
    expect(subject('letters')).toBe('Trả lời đơn về việc rà soát cầu treo')
  },
)
