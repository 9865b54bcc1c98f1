import { expect, it } from 'vitest'
import type { Rec, Values } from '../api/types'
import { boat } from '../testing/pack'
import { openingFor, recipientsOf, signersOf, symbolFor } from './proposals'

const document = (values: Values, more: Partial<Rec> = {}): Rec => ({ ...boat(), values, ...more })

it("proposes the decree's symbol, until the office has used its own", () => {
  expect(symbolFor('QĐ', 'Phòng Kinh tế', [])).toBe('QĐ-UBND')
  expect(symbolFor('CV', 'Phòng Văn hóa - Xã hội', [])).toBe('UBND-VHXH')
  const recent = [document({ Loai: 'CV', BoPhan: 'Kinh tế', KyHieu: 'HĐND-KTNS' }), document({ KyHieu: 'NQ-HĐND' })]
  expect(['CV', 'TB'].map((kind) => symbolFor(kind, 'Kinh tế', recent))).toEqual(['HĐND-KTNS', 'TB-HĐND'])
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
