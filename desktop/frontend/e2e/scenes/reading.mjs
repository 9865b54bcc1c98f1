// Dropped PDFs fill in the incoming register's form, under the page's content security policy.
import { deepEqual, equal, match, ok } from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { runnerImport } from 'vite'
import { accessible } from '../accessible.mjs'
import { laptop, layoutFaults } from '../layout.mjs'
import * as as from '../officer.mjs'

const { module: made } = await runnerImport(join(import.meta.dirname, '../../src/testkit/pdf.ts'))
const letter = (number) => made.pdfOf(made.letter, { stamps: made.stampsOf(String(number), '22') })

const sample = (name) =>
  readFileSync(join(import.meta.dirname, `../../src/office/documents/pdftext/testdata/paper-${name}.pdf`))
const hasOcr = /^vie$/m.test(spawnSync('tesseract', ['--list-langs']).stdout ?? '')

function drop(page, files) {
  const contents = Object.entries(files).map(([name, bytes]) => [name, Buffer.from(bytes).toString('base64')])
  return page.evaluate((contents) => {
    const dataTransfer = new DataTransfer()
    for (const [name, content] of contents)
      dataTransfer.items.add(new File([Uint8Array.from(atob(content), (byte) => byte.charCodeAt(0))], name))
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }))
  }, contents)
}

async function openForm({ page, base }) {
  await page.goto(`${base}/c/documents/new`)
  await page.getByRole('button', { name: 'Chọn tệp PDF' }).first().waitFor()
}

const field = (page, name) => page.locator(`#field-${name}`)

/** Waits for the form of the file at a place in the queue, such as "2/20". */
async function formOf(page, place) {
  await page.getByText(`Tệp ${place}:`).waitFor()
  await page.locator('#field-TrichYeu:focus').waitFor({ timeout: 90_000 })
}

/** Draws the letter as a scanner would. */
async function scanOfLetter(page) {
  const [width, height] = [1785, 2526]
  const address = await page.evaluate(
    ([runs, width, height]) => {
      const canvas = Object.assign(document.createElement('canvas'), { width, height })
      const pen = Object.assign(canvas.getContext('2d'), { fillStyle: 'white', font: '36px "Be Vietnam Pro"' })
      pen.fillRect(0, 0, width, height)
      pen.fillStyle = 'black'
      for (const [left, baseline, text] of runs) pen.fillText(text, left * 3, baseline * 3)
      return canvas.toDataURL('image/jpeg', 0.9)
    },
    [made.letter, width, height],
  )
  return made.pdfOf([], { picture: { jpeg: Buffer.from(address.split(',')[1], 'base64'), width, height } })
}

export const scenes = [
  [
    'twenty dropped PDFs are registered with one key each, and found by their words',
    async ({ box }) => {
      const { page } = box
      const loaded = () =>
        page.evaluate(() =>
          performance
            .getEntriesByType('resource')
            .map(({ name }) => name)
            .join(),
        )
      await openForm(box)
      equal(/assets\/(pdftext|pdfjs|worker)-/.test(await loaded()), false, 'pdf.js is loaded before it is needed')
      await page.getByRole('main').getByRole('link', { name: 'Văn bản đến' }).click()
      await page.locator('main [data-total]').waitFor()
      await drop(page, Object.fromEntries(Array.from({ length: 20 }, (_, i) => [`${i}.pdf`, letter(7001 + i)])))

      await formOf(page, '1/20')
      match(await loaded(), /assets\/pdfjs-/)
      const names = ['SoVanBan', 'NgayVanBan', 'CoQuan', 'Han']
      const values = await Promise.all(names.map((name) => field(page, name).inputValue()))
      deepEqual(values, ['7001/SXD-GT', '22/10/2026', 'Sở Xây dựng, UBND tỉnh Sơn Mây', ''])
      await page.getByText('Báo cáo gửi về Sở trước ngày 30/11/2026.').waitFor()
      await page.getByRole('img', { name: 'Trang 1/1' }).waitFor()
      equal(await page.locator('[data-mark]').count(), 5)
      await accessible(page, 'a document beside its form')
      const wide = page.viewportSize()
      await page.setViewportSize(laptop)
      await field(page, 'Han').scrollIntoViewIfNeeded()
      const sheet = await page.getByRole('img', { name: 'Trang 1/1' }).boundingBox()
      const input = await field(page, 'Han').boundingBox()
      const isBeside = sheet.x > input.x + input.width && sheet.y < input.y && input.y < sheet.y + sheet.height
      equal(isBeside, true, "the document stays beside its form on a laptop's screen")
      deepEqual(await layoutFaults(page), [])
      await page.setViewportSize(wide)
      for (let n = 1; n <= 20; n++) {
        await formOf(page, `${n}/20`)
        if (n > 1) await page.getByText(new RegExp(`Vừa lưu ${6999 + n}/SXD-GT, số đến \\d`)).waitFor()
        await page.keyboard.press('Control+Enter')
      }
      await page.locator('[data-files="1"]').getByText('19.pdf').waitFor()

      await page.goto(`${box.base}/c/documents`)
      await as.search(box, 'day cap va mo neo')
      await as.until(
        'the documents with these words',
        () => as.total(box),
        (total) => total === 20,
      )
      equal(await page.locator('main mark').first().textContent(), 'dây cáp và mố neo.')
      await accessible(page, 'a list with passages')
      await as.search(box, 'cap mo')
      await page.locator('main mark').first().waitFor({ state: 'detached' })
      equal(await page.getByRole('rowheader').filter({ hasText: 'cầu treo' }).count(), 0)
    },
  ],
  [
    'a registered file is recognised, and one with a password is attached with the reason',
    async ({ box }) => {
      const { page } = box
      const locked = made.pdfOf(made.letter, { password: true })
      await openForm(box)
      await drop(page, { 'locked.pdf': locked, 'broken.pdf': letter(1).slice(0, 300), 'again.pdf': locked })
      await formOf(page, '1/3')
      await page.getByText('Tệp có mật khẩu').waitFor()
      await page.keyboard.type('Công văn có mật khẩu')
      await page.keyboard.press('Control+Enter')
      await page.getByText('Tệp PDF bị hỏng').waitFor()
      await page.getByRole('button', { name: 'Đính kèm vào văn bản vừa lưu' }).click()
      await page.getByText(/đã vào sổ với số đến/).waitFor()
      await accessible(page, 'a file that is registered already')
      await page.keyboard.press('Enter')
      await page.locator('[data-files="2"]').waitFor()
    },
  ],
  [
    'a scan is read by OCR, and its number is left to the clerk',
    async ({ box }) => {
      const { page } = box
      await openForm(box)
      await drop(page, { 'scan.pdf': await scanOfLetter(page) })
      await formOf(page, '1/1')
      if (hasOcr) {
        await page.getByText('Đây là bản quét').waitFor()
        match(await field(page, 'TrichYeu').inputValue(), /treo/)
      } else await page.getByText('chưa cài tesseract').waitFor()
      equal(await field(page, 'SoVanBan').inputValue(), '')
      await page.getByRole('button', { name: 'Bỏ qua tệp này', exact: true }).click()
      await page.locator('main [data-total]').waitFor()
    },
  ],
  [
    'a number that is a picture is read, scans leave theirs to the clerk, and waiting files are asked about',
    async ({ box }) => {
      const { page } = box
      const expected = {
        'number-as-picture': ['47-KH/ĐU', 'Kế hoạch'],
        'scan-with-signer': ['', 'Kế hoạch'],
        'faded-kind': ['', 'Quyết định'],
      }
      await openForm(box)
      await drop(page, Object.fromEntries(Object.keys(expected).map((name) => [`${name}.pdf`, sample(name)])))
      for (const [i, values] of Object.values(expected).entries()) {
        if (i > 0) await page.getByRole('button', { name: 'Bỏ qua tệp này', exact: true }).click()
        await formOf(page, `${i + 1}/3`)
        if (!hasOcr) await page.getByText('chưa cài tesseract').waitFor()
        else deepEqual([await field(page, 'SoVanBan').inputValue(), await field(page, 'Loai').inputValue()], values)
      }
      await page.keyboard.press('Escape')
      await page.getByRole('dialog', { name: 'Còn 1 tệp chưa vào sổ' }).getByText('faded-kind.pdf').waitFor()
      await accessible(page, 'the question about waiting files')
      await page.getByRole('button', { name: 'Ở lại' }).click()
      await formOf(page, '3/3')
      await page.getByRole('main').getByRole('link', { name: 'Văn bản đến' }).click()
      await page.getByRole('button', { name: 'Rời trang' }).click()
      await page.locator('main [data-total]').waitFor()
    },
  ],
  [
    'a letter with a long file name is registered, and its page opens with it',
    async ({ box }) => {
      const { page } = box
      const name = `${'Về việc rà soát cầu treo trước mùa mưa '.repeat(4).slice(0, 150)}.pdf`
      await openForm(box)
      await drop(page, { [name]: made.pdfOf(made.letter, { stamps: made.stampsOf('8001', '22'), morePages: [[]] }) })
      await formOf(page, '1/1')
      await page.keyboard.press('Control+Enter')
      const shown = page.locator('[data-files="1"]')
      await shown.getByRole('button', { name: /^Về việc.*….*\.pdf/ }).waitFor()
      const { y, width } = await shown.getByRole('img', { name: 'Trang 1/2' }).boundingBox()
      ok(y < page.viewportSize().height / 2 && width > 500, `the letter is at ${y}, and ${width} wide`)
      equal(await page.locator('[data-links] h2').count(), 0)
      await accessible(page, "a letter's page")
      // A file that is added later doesn't take the letter's place, although its name comes first.
      const later = { name: 'A.pdf', mimeType: 'application/pdf', buffer: Buffer.from(letter(8002)) }
      await shown.locator('input[type="file"]').setInputFiles(later)
      await page.locator('[data-files="2"]').waitFor()
      await page.keyboard.press('ArrowRight')
      await page.getByRole('img', { name: 'Trang 2/2' }).waitFor()
    },
  ],
]
