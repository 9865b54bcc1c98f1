import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test, vi } from 'vitest'
import { draw, fakeApi } from '../../../testkit/render'
import { OpenDataPage } from './OpenDataPage'
import { PostersPage } from './PostersPage'
import type { FigureOffer, OpenData, Publication } from './calls'

const text = (vi: string) => ({ vi, en: '' })
const offer: FigureOffer = {
  figures: [{ id: 'dossiers.received', label: text('Hồ sơ đã tiếp nhận'), definition: text('Trong tháng.') }],
  restricted: [text('Đơn thư')],
  thresholds: [5, 10],
  months: ['10', '09', '08', '07', '06', '05', '04', '03', '02', '01']
    .map((month) => `2026-${month}`)
    .concat('2025-12', '2025-11'),
}
const licences = [{ name: 'CC0-1.0', title: 'CC0', path: '' }]
const nothing: OpenData = { offer, licences, publications: [], update_by_ms: 0, stale: false, served: false }
const choice = { figures: ['dossiers.received'], from: '2025-11', to: '2026-10', threshold: 5, licence: 'CC0-1.0' }
const coverage = { from: '', to: '', communes: 3, partial: [], not_reported: ['01'] }

async function open(data: OpenData) {
  let previews = 0
  const api = fakeApi({
    openData: vi.fn(() => Promise.resolve(data)),
    previewOpenData: vi.fn(() =>
      Promise.resolve({ digest: `d${++previews}`, bytes: 1, files: ['index.html'], coverage }),
    ),
    openDataFile: vi.fn(() => Promise.resolve({ content: btoa('<p>page</p>') })),
    publishOpenData: vi.fn(({ digest }: { digest: string }) =>
      digest === 'd1' ? Promise.reject(new Error('changed')) : Promise.resolve(data),
    ),
    withdrawOpenData: vi.fn(() => Promise.resolve(nothing)),
  })
  await draw(<OpenDataPage />, { api })
  await screen.findByText('Chọn nội dung công bố')
  return { api, user: userEvent.setup() }
}

test('nothing is chosen at first, and only a preview can be published', async () => {
  const { api, user } = await open(nothing)
  await user.click(screen.getByRole('button', { name: 'Xem trước' }))
  expect(screen.getByText('Hãy chọn ít nhất một chỉ số')).toBeTruthy()
  expect(screen.getByText('Hãy chọn giấy phép')).toBeTruthy()
  expect(api.previewOpenData).not.toHaveBeenCalled()

  await user.click(screen.getByLabelText('Hồ sơ đã tiếp nhận'))
  await user.selectOptions(screen.getByLabelText('Giấy phép'), 'CC0')
  await user.click(screen.getByRole('button', { name: 'Xem trước' }))
  expect((await screen.findByTitle('index.html')).getAttribute('srcdoc')).toBe('<p>page</p>')
  await user.click(screen.getByRole('button', { name: 'Công bố' }))
  await user.click(await screen.findByRole('button', { name: 'Xem trước lần nữa' }))
  await screen.findByRole('button', { name: 'Tải tệp ZIP' })
  await user.click(screen.getByRole('button', { name: 'Công bố' }))
  await waitFor(() => expect(api.publishOpenData).toHaveBeenLastCalledWith({ choice, digest: 'd2' }))
})

test('an old publication is pointed out, carried on to the latest month, and can be withdrawn', async () => {
  const old = { ...choice, to: '2026-03' }
  const publication: Publication = { id: 'p', at_ms: 1, by: 'Lan', digest: 'd', choice: old, state: 'current' }
  const { api, user } = await open({ ...nothing, publications: [publication], stale: true })
  expect(screen.getByText('Dữ liệu mở đã quá ba tháng chưa cập nhật')).toBeTruthy()
  expect(screen.getByLabelText<HTMLSelectElement>('Đến tháng').value).toBe('2026-10')
  await user.click(screen.getByRole('button', { name: 'Thu hồi' }))
  await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Thu hồi' }))
  await waitFor(() => expect(api.withdrawOpenData).toHaveBeenCalledWith('p'))
})

test('only the chosen procedures are on the paper', async () => {
  const procedures = ['Khai sinh', 'Kết hôn'].map((name, i) => ({
    code: String(i),
    name,
    term: ['Trong ngày'],
    fee: [],
    unknown: i === 0,
  }))
  await draw(<PostersPage />, { api: fakeApi({ posters: () => Promise.resolve({ offer, procedures, day: '' }) }) })
  await screen.findByText('1 thủ tục chưa rõ thời hạn hoặc mức thu')
  await userEvent.click(screen.getByLabelText('Khai sinh'))
  const paper = document.querySelector('[data-paper]')?.textContent
  expect(paper).toContain('Kết hôn')
  expect(paper).not.toContain('Khai sinh')
  expect(screen.queryByText(/chưa rõ thời hạn/)).toBeNull()
})
