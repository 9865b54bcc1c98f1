import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { Problem } from '../base/api/problem'
import { draw, fakeApi } from '../testkit/render'
import { CitizenRequest } from './CitizenRequest'
import { ErasurePage } from './ErasurePage'
import type { Candidate } from './calls'

const text = (words: string) => ({ vi: words, en: words })
const summary = { register: text('Hồ sơ'), at_ms: 0, status: text('Đã trả') }
const own: Candidate = { ...summary, ref: 'dossiers/1', number: 'A1', match: 'same', sure: true }
const namesake: Candidate = { ...summary, ref: 'dossiers/2', number: 'A2', match: 'namesake', sure: false }
const found = () => Promise.resolve({ records: [own, namesake] })

it('orders what the preview shows, without the namesake', async () => {
  const erase = vi.fn(() => Promise.resolve({ records: 1, orders: ['AB'] }))
  const planned = { ...own, fields: [text('Chủ hồ sơ')], files: 2, open: false, derived: false }
  const api = fakeApi({
    erasures: () => Promise.resolve({ requests: [], terms: [], expired: [], orders: [] }),
    searchErasure: found,
    planErasure: () => Promise.resolve({ records: [planned], refused: [], mark: 'm' }),
    erase,
  })
  await draw(<ErasurePage />, { api })
  await userEvent.type(screen.getByLabelText('Số hồ sơ hoặc số định danh'), '004190000001{Enter}')
  await userEvent.click(await screen.findByRole('button', { name: 'Xem trước…' }))
  expect(await screen.findByText('Chủ hồ sơ')).toBeDefined()
  await userEvent.type(screen.getByLabelText(/Lý do/), 'theo đơn')
  await userEvent.type(screen.getByLabelText(/Mật khẩu của bạn/), 'mật khẩu{Enter}')
  expect(await screen.findByText(/Đã xóa dữ liệu cá nhân của 1 hồ sơ/)).toBeDefined()
  expect(erase).toHaveBeenCalledWith({ records: [own.ref], mark: 'm', reason: 'theo đơn', password: 'mật khẩu' })
})

it('includes a namesake in the extract once the officer ticks her', async () => {
  const facts = [{ label: text('Địa chỉ'), value: 'Bản Mới' }]
  const records = [{ register: text('Hồ sơ'), deleted: false, facts, withheld: [] }]
  const personExtract = vi.fn(() => Promise.resolve({ records }))
  await draw(<CitizenRequest collection="dossiers" id="1" name="Lò Thị Mẫu" close={vi.fn()} />, {
    api: fakeApi({ personHoldings: found, personExtract }),
  })
  await userEvent.click(await screen.findByRole('checkbox', { name: 'Hồ sơ A2' }))
  await userEvent.click(screen.getByRole('button', { name: 'Xem bản cung cấp dữ liệu' }))
  expect(await screen.findAllByText('Địa chỉ: Bản Mới')).toHaveLength(2) // on the screen and on paper
  expect(personExtract).toHaveBeenCalledWith('dossiers', '1', [own.ref, namesake.ref])
})

it('says what this machine could not search, and that only a leader sees added work', async () => {
  const personHoldings = () =>
    Promise.resolve({ records: [{ ...namesake, hidden: true }], unsearched: [text('Phiếu đã mã hóa')] })
  await draw(<CitizenRequest collection="dossiers" id="1" name="Lò Thị Mẫu" close={vi.fn()} />, {
    api: fakeApi({ personHoldings }),
  })
  expect(await screen.findByText('Phiếu đã mã hóa')).toBeDefined()
  expect(screen.getByText(/bạn không được xem nội dung/)).toBeDefined()
})

it.each([
  ['forbidden', 403, 'Hãy nhờ cán bộ khác.'],
  ['not_found', 404, 'Hãy mở từ một hồ sơ khác.'],
] as const)('says what to do, and offers no second try, after the refusal %s', async (code, status, advice) => {
  const personHoldings = () => Promise.reject(new Problem(code, status, advice))
  await draw(<CitizenRequest collection="dossiers" id="1" name="Lò Thị Mẫu" close={vi.fn()} />, {
    api: fakeApi({ personHoldings }),
  })
  await screen.findByText(advice)
  expect(screen.queryByRole('button', { name: 'Thử lại' })).toBeNull()
})

it('shows an order as incomplete, and previews what it has missed', async () => {
  const order = { number: 'AB', at_ms: 0, by: 'Minh', reason: 'theo đơn', records: 1, waiting: [], missed: [own] }
  const planned = { ...own, fields: [text('Nội dung')], files: 0, open: false, derived: false }
  const planErasure = vi.fn(() => Promise.resolve({ records: [planned], refused: [], mark: 'm' }))
  const erasures = () => Promise.resolve({ requests: [], terms: [], expired: [], orders: [order] })
  await draw(<ErasurePage />, { api: fakeApi({ erasures, planErasure }) })
  expect(await screen.findByText(/Chưa xóa hết.*Hồ sơ A1/)).toBeDefined()
  expect(screen.queryByText('Mọi máy đã xóa')).toBeNull()
  await userEvent.click(screen.getByRole('button', { name: 'Xem trước…' }))
  expect(await screen.findByText('Nội dung')).toBeDefined()
  expect(planErasure).toHaveBeenCalledWith([own.ref])
})
