import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test, vi } from 'vitest'
import { Problem } from '../../../base/api/problem'
import type { RecordFile } from '../../../base/api/types'
import { FilesPanel } from '../../../feature/record/FilesPanel'
import { boat } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { Certificates } from './Certificates'
import { verdictOf } from './verdict'
import type { Certificate, Signature, SignatureCheck } from './calls'

const good: Signature = {
  state: 'valid',
  trust: 'confirmed',
  signer: 'Lý Văn Thử',
  body: 'Tỉnh Thử, Sở Tài chính',
  issuer: 'Chứng thực thử',
  signed_ms: Date.UTC(2026, 2, 5, 2, 30),
  signed_bytes: 900,
}
const checkOf = (more: Partial<SignatureCheck>, ...signatures: Partial<Signature>[]): SignatureCheck => ({
  signatures: signatures.map((signature) => ({ ...good, ...signature })),
  added_bytes: 0,
  added_annotations: 0,
  ...more,
})
const pdf: RecordFile = { hash: 'a', name: 'qd.PDF', size: 900, picture: false, here: true, at_province: false }

function show(signatures: () => Promise<SignatureCheck>, files = [pdf]) {
  return draw(<FilesPanel record={boat({}, { files })} readOnly />, { api: fakeApi({ signatures: vi.fn(signatures) }) })
}

async function open(check: SignatureCheck, mark: string) {
  await show(() => Promise.resolve(check))
  await userEvent.click(await screen.findByText(mark))
  return within(await screen.findByRole('region', { name: 'Chữ ký số' }))
}

test.each([
  ['unread', checkOf({ unread: 'broken' })],
  ['unsigned', checkOf({})],
  ['confirmed', checkOf({}, {}, { expired: true })],
  ['weak', checkOf({}, {}, { weak: true })],
  ['unconfirmed', checkOf({}, {}, { trust: 'unconfirmed' })],
  ['unconfirmed', checkOf({}, { trust: 'out_of_term' }, {})],
  ['added', checkOf({ added_bytes: 1 }, {})],
  ['added', checkOf({ added_bytes: 1 }, { pages_differ: true })],
  ['confirmed', checkOf({ added_bytes: 1, added_unseen: true }, {})],
  ['weak', checkOf({ added_bytes: 1, added_unseen: true }, { weak: true })],
  ['unconfirmed', checkOf({ added_bytes: 1, added_unseen: true }, { trust: 'unconfirmed' })],
  ['edited', checkOf({ added_bytes: 1, added_unseen: true }, { pages_differ: true }, {})],
  ['edited', checkOf({}, { pages_differ: true }, {})],
  ['unchecked', checkOf({}, { state: 'damaged' }, {})],
  ['unchecked', checkOf({}, {}, { state: 'unsupported' })],
  ['changed', checkOf({ added_bytes: 1 }, { state: 'damaged' }, { state: 'changed' }, {})],
])('the gravest finding is the verdict: %s', (verdict, check) => {
  expect(verdictOf(check)).toBe(verdict)
})

test('a signed file names its signer and her body, and says what was not checked', async () => {
  const findings = await open(checkOf({}, {}), 'Đã ký số, còn nguyên vẹn')
  for (const text of ['Lý Văn Thử', 'Tỉnh Thử, Sở Tài chính', /09:30/, /Chưa kiểm tra chứng thư số có bị thu hồi/])
    expect(findings.getByText(text)).toBeTruthy()
  expect(findings.queryByRole('button', { name: 'Tải bản lúc ký' })).toBeNull()
})

test('an addition is reported beside an unconfirmed signer, with the file as it was signed', async () => {
  const check = checkOf({ added_bytes: 100, added_annotations: 2 }, { trust: 'unconfirmed', signed_bytes: 800 })
  const findings = await open(check, 'Có phần thêm sau khi ký')
  expect(findings.getByText(/được thêm 100 .* 2 ghi chú/)).toBeTruthy()
  expect(findings.getByText('Khớp, chưa xác nhận người ký')).toBeTruthy()
  expect(findings.getByRole('button', { name: 'Tải bản lúc ký' })).toBeTruthy()
})

test('an addition that shows nothing is a remark, and a weak signature is not called intact', async () => {
  const check = checkOf({ added_bytes: 100, added_unseen: true }, { weak: true, signed_bytes: 800 })
  const findings = await open(check, 'Ký bằng thuật toán cũ')
  expect(findings.getByText(/được thêm 100 .* không làm đổi nội dung/)).toBeTruthy()
  expect(findings.queryByText(/còn nguyên/)).toBeNull()
})

test('a change between two signatures is named at the first', async () => {
  const check = checkOf({}, { pages_differ: true, signed_bytes: 800 }, {})
  const findings = await open(check, 'Có sửa giữa các lần ký')
  expect(findings.getByText(/Các trang có thể đã khác/)).toBeTruthy()
  expect(findings.getByRole('button', { name: 'Tải bản lúc ký' })).toBeTruthy()
})

test('a file that was not read says why', async () => {
  const findings = await open(checkOf({ unread: 'encrypted' }), 'Chưa kiểm tra được')
  expect(findings.getByText(/Tệp có mật khẩu bảo vệ/)).toBeTruthy()
})

test('only readable PDF files are checked, and a failed check claims nothing', async () => {
  const others = [
    { ...pdf, hash: 'b', name: 'qd.docx' },
    { ...pdf, hash: 'c', here: false },
    { ...pdf, hash: 'd', locked: true },
  ]
  const { api } = await show(() => Promise.reject(new Problem('internal', 500, 'Hỏng.')), [pdf, ...others])
  await screen.findByText('Chưa kiểm tra được')
  expect(vi.mocked(api.signatures).mock.calls.map(([, , hash]) => hash)).toEqual(['a'])
})

const certificate: Certificate = {
  fingerprint: 'ABCD0123'.repeat(8),
  name: 'Chứng thực thử',
  issuer: 'Gốc thử',
  until_ms: Date.UTC(2048, 0, 1),
  own: true,
  arrived: 0,
}

test('a certificate is trusted only after its fingerprint was shown', async () => {
  const addCertificates = vi.fn(() => Promise.resolve({ items: [certificate] }))
  const { container } = await draw(<Certificates atProvince />, { api: fakeApi({ addCertificates }) })
  await screen.findByText(/Chưa có chứng thư số nào/)
  const input = container.querySelector('input')
  if (input === null) throw new Error('the card takes no file')
  await userEvent.upload(input, new File(['abc'], 'ca.crt'))
  await screen.findByText('ABCD 0123 '.repeat(8).trim())
  expect(screen.getByText(/áp dụng cho mọi xã/)).toBeTruthy()
  expect(addCertificates.mock.calls).toEqual([[{ content: 'YWJj', preview: true }]])
  await userEvent.click(screen.getByRole('button', { name: 'Tin cậy' }))
  await waitFor(() => expect(addCertificates).toHaveBeenLastCalledWith({ content: 'YWJj' }))
})

test("an office removes its own certificate, and not the province's", async () => {
  const items = [certificate, { ...certificate, own: false }]
  const answer = () => Promise.resolve({ items })
  const api = fakeApi({ certificates: answer, removeCertificate: vi.fn(answer) })
  await draw(<Certificates atProvince={false} />, { api })
  await screen.findByText('Của tỉnh')
  await userEvent.click(screen.getByRole('button', { name: 'Thôi tin cậy' }))
  await userEvent.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Thôi tin cậy' }))
  await waitFor(() => expect(api.removeCertificate).toHaveBeenCalledWith(certificate.fingerprint))
})
