import { describe, expect, it, vi } from 'vitest'
import { seeing } from '../../../testkit/ocr'
import { letter, motto, pdfOf, stampsOf, type Run } from '../../../testkit/pdf'
import { deadlinesIn } from './deadline'
import { valuesOf } from './queries'
import { readDocument, readText, type Ocr } from './read'

const noOcr: Ocr = () => Promise.reject(new Error('OCR was not expected'))

const read = (pdf: BlobPart, ocr = noOcr) => readDocument(new Blob([pdf]), ocr)

const valuesIn = async (...pdf: Parameters<typeof pdfOf>) => valuesOf((await read(pdfOf(...pdf))).head)

function decision(number: string, date: string, ...below: Run[]): Run[] {
  const usual: Run[] = [
    [250, 150, 'QUYẾT ĐỊNH'],
    [150, 166, 'Về việc thành lập tổ công tác'],
    [150, 182, 'thực hiện một số nhiệm vụ theo Kế hoạch số 9/KH-UBND'],
    [170, 200, 'CHỦ TỊCH ỦY BAN NHÂN DÂN XÃ NẬM MÂY'],
    [85, 230, 'Căn cứ Luật số 72/2025/QH15 ngày 16 tháng 6 năm 2025;'],
  ]
  return [
    ...motto,
    [80, 60, 'ỦY BAN NHÂN DÂN'],
    [90, 76, 'XÃ NẬM MÂY'],
    [70, 104, number],
    [300, 104, `Nậm Mây, ${date}`],
    ...(below.length === 0 ? usual : below),
  ]
}

const dated = 'ngày 05 tháng 3 năm 2026'

describe('a typed document', () => {
  it('gives number, date, issuer, kind and subject', async () => {
    expect(await valuesIn(decision('Số: 250/QĐ-UBND', dated))).toEqual({
      SoVanBan: '250/QĐ-UBND',
      NgayVanBan: '2026-03-05',
      CoQuan: 'UBND xã Nậm Mây',
      Loai: 'Quyết định',
      TrichYeu: 'Về việc thành lập tổ công tác thực hiện một số nhiệm vụ theo Kế hoạch số 9/KH-UBND',
    })
  })

  it('takes number and day from signature fields, and says where each value stands', async () => {
    const { head, source, sheet } = await read(pdfOf(letter, { stamps: stampsOf('5120', '22') }))
    expect(valuesOf(head)).toEqual({
      SoVanBan: '5120/SXD-GT',
      NgayVanBan: '2026-10-22',
      CoQuan: 'Sở Xây dựng, UBND tỉnh Sơn Mây',
      Loai: 'Công văn',
      TrichYeu: 'V/v rà soát cầu treo trước mùa mưa',
    })
    expect([source, sheet]).toEqual(['text', { pages: 1, width: 595, height: 842 }])
    expect(head.number?.box).toEqual({ left: 70, right: 166, top: 92, bottom: 104 })
    expect(head.subject?.box).toEqual({ left: 60, right: 180, top: 110, bottom: 136 })
  })

  it('leaves a blank number and day empty, and takes none from the text below', async () => {
    expect(Object.keys(await valuesIn(letter))).toEqual(['CoQuan', 'Loai', 'TrichYeu'])
  })

  it('prefers a month that is stamped over another', async () => {
    const stamps: Run[][] = [[[439, 105, '5']]]
    expect(await valuesIn(decision('Số: 1/QĐ-UBND', dated), { stamps })).toMatchObject({ NgayVanBan: '2026-05-05' })
  })

  it('ignores an arrival stamp and the time of a signature', async () => {
    const stamps: Run[][] = [
      [[93, 104, 'Đến 512']],
      [[383, 104, '09:30']],
      [
        [93, 104, '7'],
        [93, 120, '8'],
      ],
    ]
    expect(Object.keys(await valuesIn(letter, { stamps }))).toEqual(['CoQuan', 'Loai', 'TrichYeu'])
  })

  it.each([
    ['Số: 99 / 2026 /TT-BXD', '99/2026/TT-BXD'],
    ['Số:4000 /SCT – CN.', '4000/SCT-CN'],
    ['Số 12-CTr/TU', '12-CTr/TU'],
    ['Số: ...12a.../TB-VP', '12a/TB-VP'],
    ['Số:     /2026/TT-BXD', undefined],
    ['Số: 12 34/QĐ-UBND', undefined],
  ])('reads "%s" as %s', async (line, number) => {
    expect((await valuesIn(decision(line, dated))).SoVanBan).toBe(number)
  })

  it.each([
    ['ngày10 tháng 01năm 2026', '2026-01-10'],
    ['ngày 31 tháng 4 năm 2026', undefined],
    ['ngày 15 tháng 54 năm 2026', undefined],
    ['ngày 15 tháng   năm 2026', undefined],
  ])('reads "%s" as %s', async (line, date) => {
    expect((await valuesIn(decision('Số: 1/QĐ-UBND', line))).NgayVanBan).toBe(date)
  })

  it('prefers its own number to one in the issuer’s name', async () => {
    const runs: Run[] = [...decision('Số: 11/KH-ĐKT', dated), [70, 90, 'SỐ 1200/QĐ-SXD']]
    expect(await valuesIn(runs)).toMatchObject({ SoVanBan: '11/KH-ĐKT', CoQuan: 'UBND xã Nậm Mây' })
  })

  it('has no subject where the addressee follows the kind', async () => {
    const runs = decision('Số: 2/TTr-UBND', dated, [250, 150, 'TỜ TRÌNH'], [200, 166, 'Kính gửi: Sở Nội vụ'])
    const values = await valuesIn(runs)
    expect([values.Loai, values.TrichYeu]).toEqual(['Tờ trình', undefined])
  })

  it('is a recommendation of the Front only if the Front has issued it', async () => {
    const title: Run[] = [
      [250, 150, 'KIẾN NGHỊ'],
      [200, 166, 'Sau giám sát việc chi trả trợ cấp'],
    ]
    const front: Run[] = [
      ...motto,
      [60, 60, 'ỦY BAN MTTQ VIỆT NAM'],
      [90, 76, 'XÃ NẬM MÂY'],
      [70, 104, 'Số: 3/KN-MTTQ'],
    ]
    expect((await valuesIn([...front, ...title])).Loai).toBe('Kiến nghị của Mặt trận')
    expect((await valuesIn(decision('Số: 3/KN-UBND', dated, ...title))).Loai).toBe('Kiến nghị')
  })

  it('keeps the words of condensed text apart', async () => {
    expect(await valuesIn(decision('Số: 1/QĐ-UBND', dated), { space: 80 })).toMatchObject({ CoQuan: 'UBND xã Nậm Mây' })
  })

  it('mends the letter that Word writes for ư', async () => {
    const runs = decision('Số: 1/KH-UBND', dated, [250, 150, 'KẾ HOẠCH'], [200, 166, 'Sửa đƣờng'])
    const { head, text } = await read(pdfOf(runs))
    expect([head.subject?.value, text.includes('Sửa đường')]).toEqual(['Sửa đường', true])
  })

  it('gives the text of its first ten pages', async () => {
    const morePages = Array.from({ length: 11 }, (_, i): Run[] => [[60, 60, `Phụ lục ${i + 2}`]])
    const { text, sheet } = await read(pdfOf(letter, { morePages }))
    expect(text).toContain('kiểm tra dây cáp và mố neo')
    expect([text.split('\n').at(-1), sheet?.pages]).toEqual(['Phụ lục 10', 12])
  })
})

describe('a page without sound text', () => {
  const printed = decision('Số: 250/QĐ-UBND', dated)

  it('is read from its picture if its text is garbled', async () => {
    const ocr = seeing(printed)
    const { head, source, text } = await read(pdfOf(printed, { garbled: true }), ocr)
    expect(valuesOf(head)).toEqual(await valuesIn(printed))
    expect([source, text.includes('thành lập tổ công tác')]).toEqual(['ocr', true])
    expect(ocr).toHaveBeenCalledWith(expect.stringMatching(/^\/9j\//)) // a JPEG file
  })

  it.each([
    ['a scan with the words of a signature', pdfOf([[400, 20, 'Ký bởi: Sở Xây dựng']])],
    ['a scan with the scanner’s own text', pdfOf(printed, { hidden: true })],
  ])('leaves number and date to the clerk in %s', async (_, pdf) => {
    const { head, source } = await read(pdf, seeing(printed))
    expect([source, Object.keys(valuesOf(head))]).toEqual(['scan', ['CoQuan', 'Loai', 'TrichYeu']])
    expect(head.number?.box?.left).toBeCloseTo(70)
  })

  it('takes a scan’s number and day from its signature fields', async () => {
    const { head } = await read(pdfOf([], { stamps: stampsOf('5120', '22') }), seeing(letter))
    expect(valuesOf(head)).toMatchObject({ SoVanBan: '5120/SXD-GT', NgayVanBan: '2026-10-22' })
  })

  it('keeps the text of an annex, which has no head', async () => {
    const annex = Array.from({ length: 20 }, (_, i): Run => [60, 60 + 16 * i, `Cầu treo số ${i}`])
    const { head, text } = await read(pdfOf(annex), seeing([[60, 60, 'Câu treo']]))
    expect([head, text.split('\n')[19]]).toEqual([{}, 'Cầu treo số 19'])
  })

  it('can still be shown if OCR fails', async () => {
    expect(await read(pdfOf([]))).toMatchObject({ head: {}, sheet: { pages: 1 }, ocrError: expect.any(Error) as Error })
  })
})

describe('a file that can’t be read', () => {
  it.each([
    ['notPdf', 'PK a Word file'],
    ['notPdf', ''],
    ['broken', pdfOf(letter).slice(0, 300)],
    ['password', pdfOf(letter, { password: true })],
    ['huge', new Blob([pdfOf(letter), new Uint8Array(30 << 20)])],
  ])('has the reason %s', async (unread, content) => {
    expect(await read(content)).toEqual({ head: {}, text: '', unread })
  })

  it('is given up when its time is over', async () => {
    const time = new AbortController()
    const hanging: Ocr = () => new Promise(() => time.abort())
    expect((await readDocument(new Blob([pdfOf([])]), hanging, time.signal)).unread).toBe('slow')
  })
})

describe('deadlines', () => {
  it('are quoted as whole sentences, across lines', () => {
    const text =
      'Sở đề nghị rà soát. Báo cáo gửi về Sở trước\nngày 30/11/2026. Họp xong chậm nhất 16h00 ngày 2/12. Hết.'
    expect(deadlinesIn(text)).toEqual([
      'Báo cáo gửi về Sở trước ngày 30/11/2026.',
      'Họp xong chậm nhất 16h00 ngày 2/12.',
    ])
  })

  it('are shortened between words', () => {
    const filler = 'nghiêng '.repeat(40)
    expect(deadlinesIn(`${filler}và trước ngày 2/12 ${filler}`)[0]).toMatch(/^…nghiêng .* nghiêng…$/)
  })

  it('need a date', () => {
    expect(deadlinesIn('Công trình có trước ngày Luật có hiệu lực. Ký ngày 02/3/2026.')).toEqual([])
  })
})

describe('the text for searching', () => {
  const last: Run[] = [...letter, [60, 400, 'Quagga']]

  it('reaches the last page of a long file', async () => {
    const morePages = [...Array.from({ length: 30 }, () => letter), last]
    expect(await readText(new Blob([pdfOf(letter, { morePages })]), noOcr)).toContain('Quagga')
  })

  it('has the later pages in a browser that cannot iterate over a stream', async () => {
    const streams = ReadableStream.prototype as ReadableStream & AsyncIterable<unknown>
    vi.spyOn(streams, Symbol.asyncIterator).mockImplementation(() => {
      throw new TypeError('the stream is not async iterable')
    })
    const morePages = [...Array.from({ length: 11 }, () => letter), last]
    expect(await readText(new Blob([pdfOf(letter, { morePages })]), noOcr)).toContain('Quagga')
  })

  it('has each page once, in its order', async () => {
    const morePages = [last, ...Array.from({ length: 11 }, () => letter)]
    expect((await readText(new Blob([pdfOf(letter, { morePages })]), noOcr)).match(/Quagga/g)).toHaveLength(1)
  })

  it('has what OCR sees in place of the text of a scanner that knows no Vietnamese', async () => {
    const garbled = Array.from({ length: 6 }, (_, i): Run => [60, 60 + 20 * i, 'Ph lc: lirng thuc kh trng cp cho xm'])
    const file = new Blob([pdfOf(letter, { morePages: [garbled] })])
    const ocr = seeing([
      [60, 60, 'Phụ lục: lượng thuốc'],
      [60, 80, 'khử trùng'],
    ])
    expect((await readDocument(file, noOcr)).partial).toBe(true)
    expect(await readText(file, ocr)).toMatch(/2026\.\s+Phụ lục: lượng thuốc\nkhử trùng$/)
    expect(await readText(file, noOcr)).toContain('lirng')
  })

  it('has a short typed page once, with what only OCR sees on it', async () => {
    const annex: Run = [60, 60, 'Phụ lục về Quagga']
    const file = new Blob([pdfOf(letter, { morePages: [[annex]] })])
    expect(await readText(file, seeing([annex, [60, 80, 'Okapi']]))).toMatch(/2026\.\s+Phụ lục về Quagga\nOkapi$/)
  })

  it('keeps a typed page in another language', async () => {
    const english = Array.from({ length: 6 }, (_, i): Run => [60, 60 + 20 * i, 'the quagga is a kind of plains zebra'])
    const file = new Blob([pdfOf(letter, { morePages: [english] })])
    expect(await readText(file, seeing([[60, 60, 'the guagga is']]))).toContain('the quagga is')
  })

  it('has a scanned page among typed ones, and the typed ones even without OCR', async () => {
    const file = new Blob([pdfOf(letter, { morePages: [[], last] })])
    const ocr = seeing([[60, 60, 'Okapi']])
    expect(await readText(file, ocr)).toMatch(/Okapi.*Quagga/s)
    expect(ocr).toHaveBeenCalledOnce()
    expect(await readText(file, noOcr)).toContain('Quagga')
  })
})
