import { fireEvent, screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test, vi } from 'vitest'
import { Problem } from '../../../base/api/problem'
import { boat, boats, field, nodeState, schema } from '../../../testkit/pack'
import { letter, pdfOf, stampsOf } from '../../../testkit/pdf'
import { draw, fakeApi } from '../../../testkit/render'
import { Arrivals, OriginNote } from './Arrivals'
import { DispatchCard } from './DispatchCard'
import { IssueButton } from './IssueButton'
import { ProvinceCard } from './ProvinceCard'
import type { Addressee, DispatchStatus } from './calls'
import type { FakeApi } from '../../../testkit/calls'

const file = (name: string) => ({
  hash: `hash of ${name}`,
  name,
  size: 9,
  picture: false,
  here: true,
  at_province: true,
})
const issued = boat({}, { id: 'out', files: [file('da-ky.pdf'), file('du-thao.docx')] })
const choices = [
  { code: '04', name: 'Tỉnh Cao Bằng' },
  { code: '01290', name: 'Xã Bảo Lâm' },
]
const reply = { collection: 'documents', id: 'in', number: '05/UBND', subject: 'Đồng ý' }
const addressees: Addressee[] = [
  { code: '1', name: 'Xã Một', state: 'queued', replies: [] },
  { code: '2', name: 'Xã Hai', state: 'registered', number: '41', replies: [reply] },
  { code: '3', name: 'Xã Ba', state: 'returned', reason: 'Thiếu phụ lục', replies: [] },
  { code: '4', name: 'Xã Bốn', state: 'unjoined', replies: [] },
  { code: '5', name: 'Xã Năm', state: 'arrived', replies: [] },
]

const fill = (name: string, value: string) =>
  fireEvent.change(screen.getByRole('textbox', { name }), { target: { value } })

async function drawCard(status: Partial<DispatchStatus>, record = issued, answers: Partial<FakeApi> = {}) {
  const whole = { addressees: [], choices, ...status }
  const dispatch = vi.fn(() => Promise.resolve(whole))
  const api = fakeApi({ dispatchStatus: () => Promise.resolve(whole), dispatch, ...answers })
  await draw(<DispatchCard record={record} readOnly={false} />, { api })
  return dispatch
}

test('a reply goes to the office that it answers, with the signed copy and without the Word draft', async () => {
  const dispatch = await drawCard({ answers: '04' })
  await userEvent.click(await screen.findByRole('button', { name: 'Gửi trả lời' }))
  const dialog = await screen.findByRole('dialog')
  expect(dialog.textContent).toContain('không thay cho việc gửi qua hệ thống')
  await userEvent.click(within(dialog).getByRole('button', { name: 'Gửi' }))
  await waitFor(() => expect(dispatch).toHaveBeenCalledWith('out', { to: ['04'], files: ['hash of da-ky.pdf'] }))
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
})

test('nothing is sent before an addressee is chosen, and a refusal stays in the dialog', async () => {
  const dispatch = vi.fn(() => Promise.reject(new Problem('forbidden', 403, 'Văn bản hạn chế người xem')))
  await drawCard({}, issued, { dispatch })
  await userEvent.click(await screen.findByRole('button', { name: 'Gửi cho nơi khác' }))
  await userEvent.click(await screen.findByRole('button', { name: 'Gửi' }))
  expect(dispatch).not.toHaveBeenCalled()
  await userEvent.type(screen.getByPlaceholderText(/./), 'Bảo Lâm')
  await userEvent.click(await screen.findByRole('option', { name: 'Xã Bảo Lâm' }))
  await userEvent.click(screen.getByRole('checkbox', { name: 'du-thao.docx' }))
  await userEvent.click(screen.getByRole('button', { name: 'Gửi' }))
  await within(screen.getByRole('dialog')).findByText(/Văn bản hạn chế người xem/)
  expect(dispatch).toHaveBeenCalledWith('out', { to: ['01290'], files: ['hash of da-ky.pdf', 'hash of du-thao.docx'] })
})

test('a document without a file asks for the signed copy', async () => {
  await drawCard({}, boat({}, { files: [] }))
  await screen.findByText(/Hãy đính kèm bản đã ký/)
  expect(screen.queryByRole('button')).toBeNull()
})

test('each addressee has its state, with the number, the reason or the reply', async () => {
  await drawCard({ addressees, choices: [] })
  const row = async (name: string) => (await screen.findByRole('row', { name: new RegExp(name) })).textContent
  expect(await row('Xã Một')).toContain('đang chuyển')
  expect(await row('Xã Hai')).toMatch(/đã vào sổ.*số đến 41.*05\/UBND Đồng ý/)
  expect(await row('Xã Ba')).toMatch(/bị trả lại.*Thiếu phụ lục/)
  expect(await row('Xã Bốn')).toContain('Hãy gửi bằng cách khác')
  expect(screen.getByRole('link', { name: '05/UBND' }).getAttribute('href')).toBe('/c/documents/r/in')
  expect(screen.queryByRole('button', { name: /^Gửi/ })).toBeNull()
})

test('the clerk sees what waits, and how many more there are', async () => {
  await draw(<Arrivals inSight={[reply]} />, {
    api: fakeApi({ arrivals: () => Promise.resolve({ total: 3, first: [reply] }) }),
  })
  expect((await screen.findByRole('link', { name: '05/UBND Đồng ý' })).getAttribute('href')).toBe('/c/documents/r/in')
  screen.getByRole('link', { name: 'và 2 văn bản nữa' })
})

test('a document that the list shows already gets no note above it', async () => {
  const api = fakeApi({ arrivals: () => Promise.resolve({ total: 1, first: [reply] }) })
  await draw(
    <>
      <Arrivals inSight={[reply]} />
      <Arrivals inSight={[]} />
    </>,
    { api },
  )
  expect(await screen.findAllByRole('link', { name: '05/UBND Đồng ý' })).toHaveLength(1)
})

test('an incoming document names its sender, what it answers, and an erasure there', async () => {
  const dispatchOrigin: FakeApi['dispatchOrigin'] = () =>
    Promise.resolve({
      sender: { code: '01290', name: 'Xã Bảo Lâm' },
      answers: { ...reply, collection: 'outgoing' },
      recalls: ['erased'],
    })
  await draw(<OriginNote id="in" />, { api: fakeApi({ dispatchOrigin }) })
  await screen.findByText('Xã Bảo Lâm gửi qua phần mềm.')
  screen.getByText(/Nơi gửi đã xóa vĩnh viễn/)
  expect(screen.getByRole('link').getAttribute('href')).toBe('/c/outgoing/r/in')
})

test('the province counts its communes, and withdraws only after a question', async () => {
  const status = () => Promise.resolve({ addressees, choices: [] })
  const withdrawProvinceDocument = vi.fn(status)
  const api = fakeApi({ provinceDocumentStatus: status, withdrawProvinceDocument })
  await draw(<ProvinceCard record={issued} />, { api })
  await screen.findByText('2/5 xã đã nhận, 1 đã vào sổ, 1 đã trả lời')
  await userEvent.click(await screen.findByRole('button', { name: 'Việc khác' }))
  await userEvent.click(await screen.findByRole('menuitem', { name: 'Thu hồi văn bản' }))
  expect(withdrawProvinceDocument).not.toHaveBeenCalled()
  await userEvent.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Thu hồi văn bản' }))
  await waitFor(() => expect(withdrawProvinceDocument).toHaveBeenCalledWith('out'))
})

test("the province's form needs a real date, and sends the file with the committee as the issuer", async () => {
  const sendProvinceDocument = vi.fn(() => Promise.resolve({ id: 'sent' }))
  const node: FakeApi['node'] = () => Promise.resolve({ ...nodeState, role: 'province', province: 'Tỉnh Cao Bằng' })
  const names = ['SoVanBan', 'NgayVanBan', 'CoQuan', 'Loai', 'TrichYeu']
  const fields = names.map((name) => field(name, 'text', { label: { vi: name, en: name } }))
  const page = <IssueButton schema={schema} collection={{ ...boats, fields }} />
  await draw(page, { api: fakeApi({ node, sendProvinceDocument }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Gửi văn bản' }))
  const picker = (await screen.findByRole('dialog')).querySelector<HTMLElement>('input[type=file]') as HTMLElement
  await userEvent.upload(picker, new File(['%PDF'], '905.pdf'))
  for (const [name, text] of Object.entries({ SoVanBan: '905', NgayVanBan: '31/02/2026', TrichYeu: 'Rét' }))
    fill(name, text)
  await userEvent.click(screen.getByRole('button', { name: 'Gửi' }))
  await screen.findByText(/^Hãy ghi ngày/)

  fill('NgayVanBan', '18/11/2026')
  await userEvent.click(screen.getByRole('button', { name: 'Gửi' }))
  await waitFor(() => expect(sendProvinceDocument).toHaveBeenCalledOnce())
  expect(sendProvinceDocument).toHaveBeenCalledWith({
    number: '905',
    date: '2026-11-18',
    issuer: 'UBND tỉnh Cao Bằng',
    kind: '',
    subject: 'Rét',
    communes: [],
    files: [{ name: '905.pdf', content: btoa('%PDF') }],
  })
})

test('a province’s form is filled in from the chosen PDF, and keeps what was typed', async () => {
  const node: FakeApi['node'] = () => Promise.resolve({ ...nodeState, role: 'province', province: 'Tỉnh Cao Bằng' })
  const fields = [field('TrichYeu', 'text', { label: { vi: 'TrichYeu', en: 'TrichYeu' } })]
  await draw(<IssueButton schema={schema} collection={{ ...boats, fields }} />, { api: fakeApi({ node }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Gửi văn bản' }))
  const picker = (await screen.findByRole('dialog')).querySelector<HTMLElement>('input[type=file]') as HTMLElement
  fill('TrichYeu', 'Rét')
  for (const number of ['11', '12']) {
    await userEvent.upload(picker, new File([pdfOf(letter, { stamps: stampsOf(number, '22') })], 'a.pdf'))
    await screen.findByDisplayValue(`${number}/SXD-GT`)
  }
  expect(screen.getByDisplayValue('22/10/2026')).toBeDefined()
  expect(screen.getByDisplayValue('Rét')).toBeDefined()
})

test('an administrator erases a province’s document with a reason and her password', async () => {
  const answer = () => Promise.resolve({ addressees: [], choices: [] })
  const api = fakeApi({ provinceDocumentStatus: answer, eraseProvinceDocument: vi.fn(answer) })
  await draw(<ProvinceCard record={boat()} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'Việc khác' }))
  await userEvent.click(await screen.findByRole('menuitem', { name: 'Xóa vĩnh viễn' }))
  await userEvent.type(await screen.findByLabelText(/^Lý do/), 'Nhầm')
  await userEvent.type(screen.getByLabelText(/^Mật khẩu của bạn/), 'abc{Enter}')
  await waitFor(() =>
    expect(api.eraseProvinceDocument).toHaveBeenCalledWith(boat().id, { reason: 'Nhầm', password: 'abc' }),
  )
})

test('the province sees where a document has arrived but its files may wait', async () => {
  const offices = vi.fn().mockResolvedValue({ offices: [{ code: '2' }, { code: '5', files_wait: true }] })
  const api = fakeApi({ provinceDocumentStatus: () => Promise.resolve({ addressees, choices: [] }), offices })
  await draw(<ProvinceCard record={issued} />, { api })
  expect((await screen.findByText(/hạn mức dữ liệu/)).closest('tr')?.textContent).toContain('Xã Năm')
})
