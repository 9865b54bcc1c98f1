// The signatures of attached PDF files are checked, and a province's certificate confirms a signer at a commune.
import assert from 'node:assert/strict'
import { Buffer } from 'node:buffer'
import { execFileSync } from 'node:child_process'
import { X509Certificate } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { accessible } from '../accessible.mjs'

const press = (within, name) => within.getByRole('button', { name, exact: true }).click()
const tile = (page, name, verdict) =>
  page.locator('[data-file]', { hasText: name }).locator(`[data-signatures="${verdict}"]`)

/** Returns a PDF with one signature, which `sign` makes of its signed bytes. */
function signedPDF(sign) {
  const [room, open] = [4000, '0000000000']
  const objects = [
    '<</Type/Catalog/Pages 2 0 R/AcroForm<</Fields[<</FT/Sig/V 3 0 R>>]>>>>',
    '<</Type/Pages/Kids[]/Count 0/Title(Pay 100)>>',
    `<</SubFilter/adbe.pkcs7.detached/ByteRange[0 ${open} ${open} ${open}]/Contents<${'0'.repeat(room)}>>>`,
  ]
  const body = objects.map((object, i) => `${i + 1} 0 obj\n${object}\nendobj\n`).join('')
  let text = `%PDF-1.7\n${body}trailer\n<</Root 1 0 R>>\n%%EOF\n`
  const start = text.indexOf('/Contents<') + '/Contents'.length
  const end = start + room + 2
  const range = [start, end, text.length - end].map((n) => String(n).padStart(open.length, '0'))
  text = text.replace(`${open} ${open} ${open}`, range.join(' '))
  const [before, after] = [text.slice(0, start), text.slice(end)]
  const signature = sign(before + after).toString('hex')
  return `${before}<${signature.padEnd(room, '0')}>${after}`
}

/** OpenSSL makes the certificates and the signature, so that they owe nothing to the code that checks them. */
function signWithOpenSSL() {
  const cwd = mkdtempSync(join(tmpdir(), 'signatures-'))
  const openssl = (args, input) => execFileSync('openssl', args, { cwd, input, stdio: 'pipe' })
  const certify = (name, subject, ...more) => {
    const request = `req -x509 -utf8 -nodes -newkey rsa:2048 -keyout ${name}.key -out ${name}.crt`.split(' ')
    openssl([...request, '-subj', subject, ...more])
  }
  try {
    certify('ca', '/CN=Chứng thực thử')
    certify('officer', '/O=Sở Thử/CN=Lý Văn Thử', '-CA', 'ca.crt', '-CAkey', 'ca.key')
    const sign = 'cms -sign -binary -outform DER -signer officer.crt -inkey officer.key'.split(' ')
    return { authority: readFileSync(join(cwd, 'ca.crt')), signed: signedPDF((content) => openssl(sign, content)) }
  } finally {
    rmSync(cwd, { recursive: true })
  }
}

const known = {}

async function attached({ box: { page, base } }) {
  Object.assign(known, signWithOpenSSL())
  const { signed } = known
  await page.goto(`${base}/c/meetings`)
  await page.locator('main tbody a').last().click()
  const files = [
    ['signed.pdf', signed, 'unconfirmed'],
    ['changed.pdf', signed.replace('Pay 100', 'Pay 900'), 'changed'],
    ['longer.pdf', `${signed}% added\n`, 'added'],
    ['broken.pdf', signed.slice(0, 40), 'unread'],
  ]
  await page
    .locator('[data-files] input[type="file"]')
    .setInputFiles(files.map(([name, text]) => ({ name, mimeType: 'application/pdf', buffer: Buffer.from(text) })))
  for (const [name, , verdict] of files) await tile(page, name, verdict).waitFor()
  known.record = page.url()

  await tile(page, 'longer.pdf', 'added').click()
  for (const text of ['Lý Văn Thử', 'Sở Thử', 'Khớp, chưa xác nhận người ký', 'có bị thu hồi hay không'])
    await page.getByRole('dialog').getByText(text).waitFor()
  await accessible(page, "a file's signatures")
  const [saved] = await Promise.all([page.waitForEvent('download'), press(page, 'Tải bản lúc ký')])
  assert.equal(readFileSync(await saved.path(), 'utf8'), signed)
}

async function trusted({ province: { page, base }, box }) {
  await box.page.getByRole('link', { name: 'Thêm chứng thư số tin cậy' }).click()
  await page.goto(`${base}/settings/keys`)
  await page
    .locator('[data-certificates] input[type="file"]')
    .setInputFiles({ name: 'ca.crt', mimeType: 'application/x-x509-ca-cert', buffer: known.authority })
  const fingerprint = new X509Certificate(known.authority).fingerprint256.replace(/(..):(..):?/g, '$1$2 ').trim()
  await page.getByRole('dialog').getByText(fingerprint).waitFor()
  await press(page, 'Tin cậy')
  await box.page.locator('[data-certificates] li', { hasText: fingerprint }).getByText('Của tỉnh').waitFor()
  await accessible(box.page, 'the trusted certificates')
  await box.page.goto(known.record)
  await tile(box.page, 'signed.pdf', 'confirmed').click()
  await box.page.getByText('Khớp, đã xác nhận người ký').waitFor()
}

async function withdrawn({ province: { page }, box }) {
  await box.page.goto(`${box.base}/settings/keys`)
  await press(page, 'Thôi tin cậy')
  await press(page.getByRole('dialog'), 'Thôi tin cậy')
  await box.page.getByText('Chưa có chứng thư số nào').waitFor()
  await box.page.goto(known.record)
  await tile(box.page, 'signed.pdf', 'unconfirmed').waitFor()
}

export const scenes = [
  ['signed, changed, extended and broken PDF files each say so on their record', attached],
  ["a province's certificate reaches a commune, and confirms the signer there", trusted],
  ['the signer is unconfirmed again when the province withdraws the certificate', withdrawn],
]
