import { screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { office } from '../../testkit/offices'
import { nodeState } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { OfficesPage } from '../monitor/OfficesPage'
import { CatchingUp } from './CatchingUp'
import { CountryRoadmap } from './CountryRoadmap'
import { TargetDialog } from './Targets'
import type { ProvinceProgress, RoadmapProgress, SplitFigure } from './calls'

const label = { vi: 'Đúng hạn', en: 'On time' }
const amount = (value: number | null) =>
  ({ state: value === null ? 'unknown' : 'known', value, low: value, high: value }) as const

/** Region III's share, while the others stay at 90. */
const share = (before: number | null, now: number | null): SplitFigure => ({
  id: 'all.punctual',
  label,
  name: label,
  unit: 'percent',
  better: 'high',
  max: 100,
  region_iii: { before: amount(before), now: amount(now) },
  others: { before: amount(90), now: amount(90) },
})

const counts = { communes: 5, joined: 5, well: 4, silent: 1, phases: [5], lacks: {} }
const gap = { figure: share(70, 85), verdict: 'closing' as const }
const split = { region_iii: { ...counts, communes: 6 }, others: counts, figures: [], gap }
const outdated: ProvinceProgress = {
  code: '96',
  name: 'Tỉnh Cà Mau',
  day: '',
  stale: false,
  own_roadmap: false,
  targets: [],
}
const targets = [{ phase: 1, region_iii: '2026-11-30', others: '2026-06-30', arrived: true }]
const page: RoadmapProgress = {
  today: '2026-12-23',
  preview: false,
  total: split,
  phases: [
    {
      label: { vi: 'Đã lắp', en: 'Installed' },
      needs: [{ id: 'machine', label: { vi: 'Số máy', en: 'Machines' }, at_least: 1 }],
      proof: [],
    },
  ],
  provinces: [{ ...outdated, code: '04', name: 'Tỉnh Cao Bằng', day: '2026-12-23', split, targets }, outdated],
}

it('draws no chart of a perfect share that rests on few cases', async () => {
  const total = { ...split, gap: { figure: share(null, 100), verdict: 'few' as const } }
  await draw(<CatchingUp />, { api: fakeApi({ roadmapProgress: () => Promise.resolve({ ...page, total }) }) })
  await userEvent.click(await screen.findByRole('button'))
  await screen.findByText(/quá ít việc/)
  expect(screen.queryByRole('img')).toBeNull()
})

it("leads the centre's first page with the country's figures and the roadmap", async () => {
  history.replaceState(null, '', '/')
  const period = { from: '2026-12-01', to: '2026-12-31' }
  const card = { ...share(0, 0), target: null, trend: [], now: amount(88), before: amount(80) }
  const reach = { as_of_ms: 0, machines: 1, missing: [], unsent: 0, unread: 0 }
  const frame = { period, before: period, periods: [], reach, sets: [], note: label, source: '', confidence: '' }
  const api = fakeApi({
    node: () => Promise.resolve({ ...nodeState, role: 'province', scope: 'n' }),
    offices: () => Promise.resolve({ now_ms: 0, unsent: [], silences: [], notices: [], offices: [office('Cao Bằng')] }),
    figureSet: () => Promise.resolve({ ...frame, cards: [card], groups: [] }),
    roadmapProgress: () => Promise.resolve(page),
  })
  await draw(<OfficesPage />, { api })
  expect((await screen.findByRole('link', { name: 'Đúng hạn' })).parentElement?.textContent).toContain('88')
  await screen.findByText(/^Khu vực III đang bắt kịp/)
  expect(screen.getAllByRole('heading', { level: 2 })[0]?.textContent).toContain('12/2026')
  within(screen.getByRole('table', { name: 'Lộ trình: số xã ở mỗi bước' })).getByRole('row', { name: /1 · Đã lắp.*10/ })
})

it('shows no number for a province that does not report, and the first target that is missed', async () => {
  await draw(<CountryRoadmap />, { api: fakeApi({ roadmapProgress: () => Promise.resolve(page) }) })
  expect((await screen.findByRole('row', { name: /Cà Mau.*chưa báo tiến độ/ })).textContent).not.toContain('0')
  within(screen.getByRole('row', { name: /Cao Bằng/ })).getByText('Bước 1 · 30/11/2026 · quá mốc')
  screen.getByText('Khu vực III đang bắt kịp: còn kém 5 điểm, trước đó 20.')
  screen.getByRole('img', { name: 'Đúng hạn; Khu vực III: 70 % → 85 %; Các xã khác: 90 % → 90 %' })
  await userEvent.click(screen.getByRole('button', { name: 'Cách tính' }))
  within(await screen.findByRole('dialog')).getByText('Số máy: cần ít nhất 1')
  expect((await screen.findByRole('dialog')).textContent).toMatch(/Chỉ 4 trên 6 xã khu vực III.*1 trên 2 tỉnh/)
})

it('counts all communes of a province, or only those of region III', async () => {
  await draw(<CountryRoadmap />, { api: fakeApi({ roadmapProgress: () => Promise.resolve(page) }) })
  const row = await screen.findByRole('row', { name: /Cao Bằng/ })
  const communes = () => Number(row.querySelector('[data-label="Số xã"]')?.textContent)
  const { region_iii: hardest, others } = split
  expect(communes()).toBe(hardest.communes + others.communes)
  await userEvent.click(screen.getByRole('button', { name: 'Khu vực III' }))
  expect(communes()).toBe(hardest.communes)
})

it('refuses a day that does not exist, and keeps the date that was not edited', async () => {
  const setPhaseTarget = vi.fn(() => Promise.resolve(undefined))
  await draw(<TargetDialog page={page} chosen={['04']} close={() => {}} />, { api: fakeApi({ setPhaseTarget }) })
  const field = await screen.findByLabelText('Khu vực III cần đạt vào ngày')
  await userEvent.clear(field)
  await userEvent.type(field, '31/02/2027{Enter}')
  await screen.findByText('Hãy gõ ngày như 30/06/2027.')
  await userEvent.clear(field)
  await userEvent.type(field, '31/03/2027{Enter}')
  expect(setPhaseTarget.mock.calls.map((call) => call.at(0))).toEqual([
    { provinces: ['04'], phase: 1, region_iii: '2027-03-31', others: '2026-06-30' },
  ])
})

it('warns of a target date before today', async () => {
  await draw(<TargetDialog page={page} chosen={['96']} close={() => {}} />, { api: fakeApi({}) })
  await userEvent.type(await screen.findByLabelText('Khu vực III cần đạt vào ngày'), '23/12/2026')
  expect(screen.queryByText(/Có ngày đã qua/)).toBeNull()
  await userEvent.type(screen.getByLabelText('Các xã khác cần đạt vào ngày'), '22/12/2026')
  screen.getByText(/Có ngày đã qua/)
})

it.each([
  ['2026-12-23', false, '23/11 – 22/12/2026'],
  ['2026-12-20', false, '30 ngày của mỗi tỉnh, trong khoảng 20/11 – 22/12/2026'],
  ['2026-10-01', true, '23/11 – 22/12/2026'],
])('dates the figures if another province counted on %s', async (day, stale, dates) => {
  const provinces = [...page.provinces, { ...outdated, code: '12', day, stale, split }]
  await draw(<CountryRoadmap />, { api: fakeApi({ roadmapProgress: () => Promise.resolve({ ...page, provinces }) }) })
  await screen.findByText(`Kỳ của các chỉ số: ${dates}`)
  expect(screen.getByText(/khu vực III 85/).textContent).toContain(`(${dates})`)
})

it.each([
  [false, /khu vực III có 3\/5, các xã khác 4\/5/],
  [true, /Chưa có báo cáo tiến độ nào/],
])('says what a comparison lacks (stale: %s)', async (stale, said) => {
  const total = { ...split, region_iii: { ...counts, well: 3 }, gap: { ...gap, verdict: 'incomplete' as const } }
  const answer = { ...page, total, provinces: [{ ...outdated, day: page.today, stale, split: total }] }
  await draw(<CatchingUp />, { api: fakeApi({ roadmapProgress: () => Promise.resolve(answer) }) })
  await userEvent.click(await screen.findByRole('button'))
  expect(await screen.findByText(said)).toBeDefined()
})
