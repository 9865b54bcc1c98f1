// Writes small PDFs that are laid out like official documents. All names in them are made up.

/** Text at a place, in points from the page's top left corner. Each character is half as wide as `size`. */
export type Run = [left: number, baseline: number, text: string]

type Options = {
  /** Each is the appearance of a signature field. */
  stamps?: Run[][]
  morePages?: Run[][]
  /** The text looks right, and can't be extracted, as after Ghostscript has rewritten a file. */
  garbled?: boolean
  /** The text is invisible, as that of a scanner's own OCR. */
  hidden?: boolean
  password?: boolean
  /** The width of a space, in thousandths of the size. It is narrow in condensed text. */
  space?: number
  /** Grey pictures on the first page. Those that are `over` the text are painted after it. */
  patches?: { left: number; top: number; width: number; height: number; over?: true }[]
  /** A JPEG file that fills the page. */
  picture?: { jpeg: Buffer; width: number; height: number }
}

export const size = 12
const pageHeight = 842

export const motto: Run[] = [
  [300, 60, 'CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM'],
  [320, 76, 'Độc lập - Tự do - Hạnh phúc'],
]

/** A letter whose number and day are left blank for `stampsOf`. */
export const letter: Run[] = [
  ...motto,
  [80, 60, 'UBND TỈNH SƠN MÂY'],
  [90, 76, 'SỞ XÂY DỰNG'],
  [70, 104, 'Số:      /SXD-GT'],
  [300, 104, 'Sơn Mây, ngày    tháng 10 năm 2026'],
  [60, 122, 'V/v rà soát cầu treo'],
  [66, 136, 'trước mùa mưa.'],
  [200, 180, 'Kính gửi: Ủy ban nhân dân các xã'],
  [85, 210, 'Căn cứ Quyết định số 77/QĐ-UBND ngày 02 tháng 3 năm 2025, Sở Xây dựng đề nghị'],
  [60, 226, 'kiểm tra dây cáp và mố neo. Báo cáo gửi về Sở trước ngày 30/11/2026.'],
]

export const stampsOf = (number: string, day: string): Run[][] => [[[93, 106, number]], [[383, 102, day]]]

const hex = (code: number, digits: number) => code.toString(16).toUpperCase().padStart(digits, '0')
const stream = (keys: string, data: string) => `<<${keys}/Length ${data.length}>>\nstream\n${data}\nendstream`

export function pdfOf(first: Run[], options: Options = {}): Uint8Array<ArrayBuffer> {
  const { stamps = [], morePages = [], patches = [], picture } = options
  const objects = ['<</Type/Catalog/Pages 2 0 R>>', 'the pages']
  const add = (object: string) => `${objects.push(object)} 0 R`
  const texts = [first, ...stamps, ...morePages].flat().map(([, , text]) => text)
  const alphabet = [...new Set(texts.join(''))]
  const codeOf = (character: string) => hex(alphabet.indexOf(character) + 40, 2)
  const unicode = (character: string, shift = 0) => hex(character.charCodeAt(0) + shift, 4)
  const meanings = alphabet.map((one) => `<${codeOf(one)}> <${unicode(one, options.garbled && one > '@' ? 900 : 0)}>`)
  const font = add(
    `<</Type/Font/Subtype/Type1/BaseFont/Times-Roman/FirstChar 40/LastChar ${39 + alphabet.length}
    /Widths[${alphabet.map((one) => (one === ' ' ? (options.space ?? 500) : 500)).join(' ')}]
    /Encoding<</Differences[40 ${alphabet.map((one) => `/uni${unicode(one)}`).join('')}]>>
    /ToUnicode ${add(stream('', `begincmap ${meanings.length} beginbfchar ${meanings.join('\n')} endbfchar endcmap`))}>>`,
  )
  const image =
    picture &&
    add(
      stream(
        `/Subtype/Image/Width ${picture.width}/Height ${picture.height}
        /ColorSpace/DeviceRGB/BitsPerComponent 8/Filter/DCTDecode`,
        picture.jpeg.toString('latin1'),
      ),
    )
  const resources = `/Resources<</Font<</F ${font}>>${image ? `/XObject<</I ${image}>>` : ''}>>`
  const show = ([left, baseline, text]: Run) =>
    `BT /F ${size} Tf ${options.hidden ? 3 : 0} Tr ${left} ${pageHeight - baseline} Td <${text.replace(/./g, codeOf)}> Tj ET`
  const paint = ({ left, top, width, height }: (typeof patches)[number]) =>
    `q ${width} 0 0 ${height} ${left} ${pageHeight - top - height} cm BI /W 2 /H 2 /BPC 8 /CS /G ID xxxx EI Q`
  // An appearance is drawn around its own origin, and its field's rectangle moves it into place.
  const fields = stamps.map((runs) => {
    const [[left, baseline] = [0, 0]] = runs
    const moved = runs.map(([x, y, text]) => show([x - left, pageHeight - 50 + y - baseline, text]))
    const appearance = add(stream(`/Subtype/Form/BBox[0 0 200 70]${resources}`, moved.join('\n')))
    const bottom = pageHeight - baseline - 50
    return add(
      `<</Subtype/Widget/FT/Sig/F 4/Rect[${left} ${bottom} ${left + 200} ${bottom + 70}]/AP<</N ${appearance}>>>>`,
    )
  })
  const pages = [first, ...morePages].map((runs, i) => {
    const painted = (over?: true) => patches.filter((patch) => i === 0 && patch.over === over).map(paint)
    const scan = image ? [`q 595 0 0 ${pageHeight} 0 0 cm /I Do Q`] : []
    const content = add(stream('', [...scan, ...painted(), ...runs.map(show), ...painted(true)].join('\n')))
    const annotations = i === 0 ? `/Annots[${fields.join(' ')}]` : ''
    return add(
      `<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 ${pageHeight}]${resources}/Contents ${content}${annotations}>>`,
    )
  })
  objects[1] = `<</Type/Pages/Count ${pages.length}/Kids[${pages.join(' ')}]>>`
  const key = `<${'AB'.repeat(32)}>`
  const lock = options.password ? `/ID[${key}${key}]/Encrypt<</Filter/Standard/V 1/R 2/P -4/O${key}/U${key}>>` : ''
  return fileOf(objects, lock)
}

function fileOf(objects: string[], trailer: string) {
  let file = '%PDF-1.7\n'
  let table = `xref\n0 ${objects.length + 1}\n0000000000 65535 f \n`
  objects.forEach((object, i) => {
    table += `${String(file.length).padStart(10, '0')} 00000 n \n`
    file += `${i + 1} 0 obj\n${object}\nendobj\n`
  })
  file += `${table}trailer\n<</Size ${objects.length + 1}/Root 1 0 R${trailer}>>\nstartxref\n${file.length}\n%%EOF\n`
  return Uint8Array.from(file, (character) => character.charCodeAt(0))
}
