import { fireEvent, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Calendar, Rec, Values } from '../../../base/api/types'
import { officeDay } from '../../../base/format/time'
import { withHamlets } from '../../../testkit/hamlets'
import { boat, nodeState } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { firstOpenDay, noticesOf, toldAt } from './notices'
import { NoticesPage } from './NoticesPage'
import type { FakeApi } from '../../../testkit/calls'

const dossier = (id: string, values: Values = {}): Rec => ({
  ...boat(),
  collection: 'dossiers',
  id,
  values: {
    ChuHoSo: `Lò Thị ${id}`,
    NamSinh: 1950,
    Thon: 'dong',
    TrangThaiHoSo: '9',
    TenTTHC: 'SECRET procedure',
    GiayToConThieu: ['SECRET paper'],
    MaDoiTuong: `SECRET number ${id}`,
    ...values,
  },
})

it('forgets that she was told when the dossier moves on', () => {
  const told = { DaBao: 'moi-den', DaBaoLuc: '2026-11-10T02:00:00Z', NgayYeuCauBoSung: '2026-11-09T02:00:00Z' }
  const asking = { ...told, TrangThaiHoSo: '5' }
  expect(toldAt(dossier('a', asking))).toBe(Date.parse(told.DaBaoLuc))
  expect(toldAt(dossier('a', { ...asking, NgayYeuCauBoSung: '2026-11-12T02:00:00Z' }))).toBeNull()
  expect(toldAt(dossier('a', { ...told, NgayKetThucXuLy: '2026-11-09T09:00:00Z' }))).toBeNull()
  const paying = { ...told, TrangThaiHoSo: '6' }
  expect(toldAt(dossier('a', { ...paying, NgayDuGiayTo: '2026-11-12T02:00:00Z' }))).toBeNull()
  expect(toldAt(dossier('a', { ...paying, NgayDuGiayTo: '2026-11-09T09:00:00Z' }))).not.toBeNull()
})

it('lists a person once, but never joins namesakes without a number, or a dossier that she declined for', () => {
  const same = { ChuHoSo: 'Lò Thị Mai', MaDoiTuong: '000000000001' }
  const namesake = { ChuHoSo: 'Lò Thị Mai', MaDoiTuong: null }
  const notices = noticesOf([
    dossier('a', same),
    dossier('b', same),
    dossier('c', { ...same, KhongBaoQuaThon: true }),
    dossier('d', namesake),
    dossier('e', namesake),
    dossier('f', { ...namesake, MaDoiTuong: '111111111' }),
    dossier('g', { ...namesake, MaDoiTuong: '111111111' }),
    dossier('erased', { ChuHoSo: null }),
    dossier('collected', { TrangThaiHoSo: '10' }),
  ])
  expect(notices.map(({ dossiers }) => dossiers.map(({ id }) => id).join())).toEqual(['a,b', 'c', 'd', 'e', 'f', 'g'])
})

it('proposes no day on which the office is closed', () => {
  const holiday = { day: '2027-01-04', work: false } as Calendar['days'][number]
  const weeks = [{ since: '', hours: [{ weekdays: [1, 2, 3, 4, 5], spans: [] }] }]
  const saturday = Date.parse('2027-01-01T18:00:00Z')
  expect(officeDay(firstOpenDay(saturday, { year: 2027, known: true, days: [holiday], weeks }))).toBe('2027-01-05')
})

async function open(answers: Partial<FakeApi> = {}) {
  const dossiers = [
    dossier('Ready'),
    dossier('Papers', { TrangThaiHoSo: '5', NgaySinh: '1988-02-03' }),
    dossier('Declined', { KhongBaoQuaThon: true }),
    dossier('Told', { DaBao: 'ket-qua', DaBaoLuc: '2026-11-10T02:00:00Z' }),
    dossier('Elsewhere', { Thon: 'na-ca' }),
    dossier('Nowhere', { Thon: null }),
    { ...dossier('Conflict'), conflicts: ['TrangThaiHoSo'] },
  ]
  const search: FakeApi['search'] = (_collection, { filters }) => {
    const items = dossiers.filter(({ values }) => values['TrangThaiHoSo'] === filters?.[0]?.value)
    return Promise.resolve({ items, total: items.length, next: null, as_of_ms: nodeState.now_ms })
  }
  const change = vi.fn<FakeApi['change']>(() => Promise.resolve(boat()))
  await draw(<NoticesPage schema={withHamlets} />, { api: fakeApi({ search, change, ...answers }) })
  await screen.findByText('Lò Thị Ready')
  return change
}

it("copies one hamlet's message, and marks exactly the people in it", async () => {
  const change = await open()
  await userEvent.click(screen.getAllByRole('button', { name: 'Tin nhắn' })[0] as HTMLElement)
  const { value } = await screen.findByRole<HTMLTextAreaElement>('textbox', { name: 'Tin nhắn' })
  expect(value.split('\n').slice(1, 3)).toEqual([
    'Đã có kết quả, mời đến nhận: Lò Thị Ready (1950).',
    'Mời đến để làm tiếp hồ sơ: Lò Thị Papers (1988).',
  ])
  expect(value).not.toContain('SECRET')
  expect(change).not.toHaveBeenCalled()
  await userEvent.click(screen.getByRole('button', { name: 'Ghi là đã báo 2 người' }))
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(change.mock.calls.map(([, id, { values }]) => [id, values['DaBao']])).toEqual([
    ['Ready', 'ket-qua'],
    ['Papers', 'moi-den'],
  ])
})

it('prints no procedure, paper or number, and nobody who declined', async () => {
  vi.spyOn(window, 'print').mockImplementation(() => undefined)
  const change = await open()
  await userEvent.click(screen.getByRole('checkbox', { name: 'Nhắc lại cả người đã báo' }))
  await userEvent.click(screen.getByRole('button', { name: 'In cho 2 thôn' }))
  const paper = document.querySelector('[data-paper]')?.textContent ?? ''
  expect(paper.match(/Lò Thị [A-Za-z]+/g)?.map((name) => name.slice(7))).toEqual([
    'Ready',
    'Told',
    'Papers',
    'Elsewhere',
  ])
  expect(paper).not.toContain('SECRET')
  fireEvent(window, new Event('afterprint'))
  await userEvent.click(await screen.findByRole('button', { name: 'Đóng' }))
  expect(change).not.toHaveBeenCalled()
})

it('sends nothing while the day is past', async () => {
  await open()
  fireEvent.change(screen.getByRole('textbox', { name: 'Mời đến chậm nhất ngày' }), { target: { value: '1/1/2020' } })
  expect(screen.getByRole<HTMLButtonElement>('button', { name: 'In cho các thôn' }).disabled).toBe(true)
})

it('warns of a day off, and of a missing telephone number', async () => {
  const weeks = [{ since: '', hours: [{ weekdays: [1, 2, 3, 4, 5], spans: [] }] }]
  await open({ calendar: (year) => Promise.resolve({ year, known: true, days: [], weeks }) })
  await screen.findByText(/chưa ghi số điện thoại/)
  const day = screen.getByRole('textbox', { name: 'Mời đến chậm nhất ngày' })
  fireEvent.change(day, { target: { value: '2/1/2027' } })
  await screen.findByText(/Cơ quan nghỉ vào ngày này/)
  fireEvent.change(day, { target: { value: '4/1/2027' } })
  expect(screen.queryByText(/Cơ quan nghỉ vào ngày này/)).toBeNull()
})
