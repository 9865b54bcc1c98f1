import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { seeing } from '../../../testkit/ocr'
import { motto, pdfOf, size, type Run } from '../../../testkit/pdf'
import { headShare } from './pdf'
import { valuesOf } from './queries'
import { readDocument, type Ocr } from './read'

const noOcr: Ocr = () => Promise.reject(new Error('OCR was not expected'))
const read = (pdf: BlobPart, ocr = noOcr) => readDocument(new Blob([pdf]), ocr)
const valuesIn = async (runs: Run[]) => valuesOf((await read(pdfOf(runs))).head)

/** Lines that are centred on a place, one below the other. */
const centred = (middle: number, baseline: number, lines: string[]) =>
  lines.map((text, i): Run => [middle - (text.length * size) / 4, baseline + 16 * i, text])

const body: Run = [60, 260, 'Mùa mưa năm nay đến sớm, nhiều đoạn mương ở các xóm vùng thấp đã bị bùn lấp.']
const commune = ['ĐẢNG BỘ TỈNH SƠN MÂY', 'ĐẢNG ỦY XÃ KHE THỬ']
const title = (...lines: string[]) => centred(300, 170, lines)
const underNumber = (...lines: string[]) => centred(150, 136, lines)

/** The date's line is longer than the Party's name, and level with the issuer's second line. */
const party = (number: string, below: Run[] = [], issuer = commune, day = '17'): Run[] => [
  ...centred(150, 60, [...issuer, '*']),
  ...centred(150, 120, [number]),
  ...centred(430, 60, ['ĐẢNG CỘNG SẢN VIỆT NAM', `Khe Thử, ngày ${day} tháng 6 năm 2026`]),
  ...below,
  body,
]

const state = (number: string, below: Run[] = [], issuer = ['UBND XÃ KHE THỬ']): Run[] => [
  ...motto,
  ...centred(150, 60, issuer),
  ...centred(150, 120, [number]),
  [300, 104, 'Khe Thử, ngày 17 tháng 6 năm 2026'],
  ...below,
  body,
]

it.each([
  ['party-author-line', { SoVanBan: '47-NQ/ĐU', Loai: 'Nghị quyết', TrichYeu: 'về khơi thông mương nội đồng' }],
  ['party-letter', { SoVanBan: '47-CV/ĐU', Loai: 'Công văn', TrichYeu: 'Về khơi thông mương nội đồng' }],
  ['party-issuer', { CoQuan: 'Thành ủy Khe Thử' }],
  ['symbol-with-space', { SoVanBan: '47/BCĐ 712-VP' }],
  ['board-with-slash', { CoQuan: 'Ban Chỉ đạo 712/SM, UBND tỉnh Sơn Mây' }],
])('reads the sample %s', async (name, values) => {
  const file = readFileSync(join(import.meta.dirname, 'testdata', `paper-${name}.pdf`))
  expect(valuesOf((await read(new Uint8Array(file))).head)).toMatchObject(values)
})

describe('a Party document', () => {
  it('gives all five values, although its date begins left of the Party’s name', async () => {
    expect(await valuesIn(party('Số 47-TT/ĐU', title('THÔNG TRI', 'về lãnh đạo đại hội chi bộ', '-----')))).toEqual({
      SoVanBan: '47-TT/ĐU',
      NgayVanBan: '2026-06-17',
      CoQuan: 'Đảng ủy xã Khe Thử, Đảng bộ tỉnh Sơn Mây',
      Loai: 'Thông tri',
      TrichYeu: 'về lãnh đạo đại hội chi bộ',
    })
  })

  it.each([
    [['TỈNH ỦY SƠN MÂY'], 'Tỉnh ủy Sơn Mây'],
    [['TỈNH UỶ SƠN MÂY', 'VĂN PHÒNG'], 'Văn phòng, Tỉnh uỷ Sơn Mây'],
    [['THÀNH ỦY NẬM MÂY', 'ỦY BAN KIỂM TRA'], 'Ủy ban Kiểm tra, Thành ủy Nậm Mây'],
    [['ĐẢNG BỘ TỈNH SƠN MÂY', 'HUYỆN ỦY NẬM MÂY'], 'Huyện ủy Nậm Mây, Đảng bộ tỉnh Sơn Mây'],
    [['ĐẢNG ỦY PHƯỜNG NẬM MÂY', 'BAN XÂY DỰNG ĐẢNG'], 'Ban Xây dựng Đảng, Đảng ủy phường Nậm Mây'],
    [['ĐẢNG BỘ XÃ NẬM MÂY', 'CHI BỘ XÓM NÀ THỬ'], 'Chi bộ xóm Nà Thử, Đảng bộ xã Nậm Mây'],
    [['BAN CHẤP HÀNH TRUNG ƯƠNG'], 'Ban Chấp hành Trung ương'],
    [['ĐẢNG ỦY KHE THỬ'], 'Đảng ủy Khe Thử'],
    [['TỈNH ỦY SƠN MÂY', 'BAN CHỈ ĐẠO 35'], 'Ban Chỉ đạo 35, Tỉnh ủy Sơn Mây'],
  ])('of %j has the issuer %s', async (issuer, name) => {
    expect((await valuesIn(party('Số 47-KH/TU', [], issuer))).CoQuan).toBe(name)
  })

  it.each([
    [['NGHỊ QUYẾT', 'HỘI NGHỊ LẦN THỨ BA', 'BAN CHẤP HÀNH ĐẢNG BỘ XÃ', 'về nạo vét', 'mương'], 'về nạo vét mương'],
    [['KẾT LUẬN CỦA BAN THƯỜNG VỤ', 'Về nạo vét mương'], 'Về nạo vét mương'],
    [['CHỈ THỊ', 'CỦA BAN THƯỜNG VỤ', 'Tăng cường nạo vét'], 'CỦA BAN THƯỜNG VỤ Tăng cường nạo vét'],
    [['THÔNG BÁO', 'KẾT LUẬN CỦA THƯỜNG TRỰC', 'tại cuộc họp tuần'], 'KẾT LUẬN CỦA THƯỜNG TRỰC tại cuộc họp tuần'],
    [['NGHỊ QUYẾT', 'CỦA ĐẢNG ỦY VỀ NẠO VÉT MƯƠNG', 'Mùa mưa đến sớm.'], 'CỦA ĐẢNG ỦY VỀ NẠO VÉT MƯƠNG'],
    [['QUYẾT ĐỊNH', 'thành lập tổ công tác', 'BAN THƯỜNG VỤ ĐẢNG ỦY'], 'thành lập tổ công tác'],
  ])('with the title %j has the subject "%s"', async (lines, subject) => {
    expect((await valuesIn(party('Số 47-NQ/ĐU', title(...lines)))).TrichYeu).toBe(subject)
  })

  it.each([
    [['Về nạo vét mương', 'nội đồng'], 'Về nạo vét mương nội đồng'],
    [['Nạo vét mương nội đồng'], 'Nạo vét mương nội đồng'],
    [['HỎA TỐC', 'V/v nạo vét mương'], 'V/v nạo vét mương'],
    [[], undefined],
  ])('is a letter with %j under its number', async (lines, subject) => {
    const values = await valuesIn(party('Số 47 - CV/ĐU', [...underNumber(...lines), [220, 200, 'Kính gửi: Các xóm']]))
    expect([values.SoVanBan, values.Loai, values.TrichYeu]).toEqual(['47-CV/ĐU', 'Công văn', subject])
  })
})

it.each([
  ['Số: 47/KH-BCĐ 389', '47/KH-BCĐ 389'],
  ['Số: 47/BCĐ 389/ĐP-VP', '47/BCĐ 389/ĐP-VP'],
  ['Số 47-QĐ/BCĐ 35', '47-QĐ/BCĐ 35'],
  ['Số: 47/UBND-VP Khẩn', '47/UBND-VP'],
  ['Số: 47/UBND-VP        12', '47/UBND-VP'],
])('reads the number "%s" as %s', async (line, number) => {
  expect((await valuesIn(state(line))).SoVanBan).toBe(number)
})

it.each([
  [['BCĐ 389/ĐP'], 'BCĐ 389/ĐP'],
  [['BAN CHỈ ĐẠO', '389/ĐP'], 'Ban Chỉ đạo 389/ĐP'],
  [['BAN CHỈ ĐẠO PHÒNG CHỐNG', 'TỘI PHẠM 138/SM'], 'Ban Chỉ đạo phòng chống tội phạm 138/SM'],
])('keeps the number in the name of %j', async (board, name) => {
  const runs = state('Số: 47/KH-BCĐ', [], ['UBND TỈNH SƠN MÂY', ...board])
  expect(await valuesIn(runs)).toMatchObject({ SoVanBan: '47/KH-BCĐ', CoQuan: `${name}, UBND tỉnh Sơn Mây` })
})

it.each([
  ['Số: 47/QĐ-UBND', 'Quyết định'],
  ['Số: 47/2026/NQ-HĐND', 'Nghị quyết'],
  ['Số 47-KH/ĐU', 'Kế hoạch'],
  ['Số: 47/OD-UBND', undefined],
])('takes the kind from "%s" where a scan has only a centred subject', async (number, kind) => {
  const values = valuesOf((await read(pdfOf([]), seeing(state(number, title('Về việc nạo vét mương'))))).head)
  expect([values.Loai, values.TrichYeu]).toEqual([kind, 'Về việc nạo vét mương'])
})

it.each(['47/KL-QLBVR', '47/PC-TM'])('takes %s for a letter, whose symbol begins with its office', async (number) => {
  const values = await valuesIn(state(`Số: ${number}`, underNumber('V/v phòng cháy rừng'), ['CHI CỤC KIỂM LÂM']))
  expect([values.Loai, values.TrichYeu]).toEqual(['Công văn', 'V/v phòng cháy rừng'])
})

describe('a number or a day that is a picture', () => {
  const blank = party('Số    -KH/ĐU', title('KẾ HOẠCH', 'nạo vét mương'), commune, '  ')
  const number = { left: 130, top: 108, width: 14, height: 14 }
  const day = { left: 415, top: 64, width: 14, height: 14 }
  const misread = () => seeing(party('Số 47 -KH/DU', title('KÊ HOẠCH', 'nạo vẹt')), 842 * headShare)

  it('is read by OCR, and what is typed stays as it is', async () => {
    const { head, pasted } = await read(pdfOf(blank, { patches: [number, day] }), misread())
    expect(valuesOf(head)).toMatchObject({ SoVanBan: '47-KH/ĐU', NgayVanBan: '2026-06-17', TrichYeu: 'nạo vét mương' })
    expect(pasted).toBe(true)
  })

  it('is left to the clerk on a machine without OCR, with the reason', async () => {
    const { head, ocrError } = await read(pdfOf(blank, { patches: [number] }))
    expect(Object.keys(valuesOf(head))).toEqual(['CoQuan', 'Loai', 'TrichYeu'])
    expect(ocrError).toBeInstanceOf(Error)
  })

  it('isn’t looked for in a seal, or in a picture elsewhere', async () => {
    const ocr = misread()
    const patches = [
      { ...number, width: 110, height: 110 },
      { ...number, top: 400 },
    ]
    expect(valuesOf((await read(pdfOf(blank, { patches }), ocr)).head).SoVanBan).toBeUndefined()
    expect(ocr).not.toHaveBeenCalled()
  })
})

describe('a page that pictures cover', () => {
  const printed = state('Số: 47/KH-UBND', title('KẾ HOẠCH', 'nạo vét mương'))
  const signers = Array.from({ length: 9 }, (_, i): Run => [60, 600 + 16 * i, 'Người ký: Lò Văn Thử, xã Khe Thử'])
  const whole = { left: 0, top: 0, width: 595, height: 842 }
  const strips = [0, 1, 2, 3].map((i) => ({ ...whole, top: 210 * i, height: 210 }))

  it.each([
    ['many typed words of signatures', pdfOf(signers, { patches: [whole] })],
    ['those, on strips', pdfOf(signers, { patches: strips })],
    ['the scanner’s text under the picture', pdfOf(printed, { patches: [{ ...whole, over: true }] })],
  ])('is a scan in spite of %s', async (_, pdf) => {
    const { head, source } = await read(pdf, seeing(printed))
    expect([source, Object.keys(valuesOf(head))]).toEqual(['scan', ['CoQuan', 'Loai', 'TrichYeu']])
  })

  it('is typed if its head is typed on a background', async () => {
    const { head, source } = await read(pdfOf(printed, { patches: [whole] }))
    expect([source, head.number?.value]).toEqual(['text', '47/KH-UBND'])
  })
})
