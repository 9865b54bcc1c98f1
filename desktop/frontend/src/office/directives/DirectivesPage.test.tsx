import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { DirectiveList } from './DirectivesPage'
import type { Directive } from './calls'

it('counts as unacknowledged only the communes that a directive is known to have gone to', async () => {
  const copy = (record: string) => ({ record, acknowledged_ms: null, tasks: 0, done: 0 })
  const directive = {
    id: 'r1',
    collection: 'province_directives',
    text: 'Giảm hồ sơ quá hạn',
    issued: '2026-11-05',
    withdrawn: '',
    copies: [copy('r1'), copy('')],
    effects: [],
  } as unknown as Directive
  const api = fakeApi({ directives: () => Promise.resolve({ directives: [directive], may_issue: true }) })
  await draw(<DirectiveList limit={5} />, { api })
  expect(await screen.findByText('1 xã chưa xác nhận')).toBeDefined()
})

it.each([
  [true, '08/10 – 04/11/2026'],
  [false, '08/10 – 04/11/2026 → 05/11 – 02/12/2026'],
])('names the figure and the periods of a row’s numbers (early: %s)', async (early, periods) => {
  const moved = { before: { value: 70 }, after: { value: 80 } }
  const directive = {
    id: 'r1',
    collection: 'directives',
    issued: '2026-11-05',
    early,
    before: { from: '2026-10-08', to: '2026-11-04' },
    after: { from: '2026-11-05', to: '2026-12-02' },
    copies: [],
    effects: [{ figure: { label: { vi: 'Đúng hạn' }, unit: 'percent' }, directed: moved, others: moved }],
  } as unknown as Directive
  const api = fakeApi({ directives: () => Promise.resolve({ directives: [directive], may_issue: true }) })
  await draw(<DirectiveList limit={5} />, { api })
  await screen.findByText('Đúng hạn · giao 05/11/2026')
  const numbers = screen.getByTitle(/^“Đúng hạn”/)
  expect(numbers.title.split(' · ')[0]).toBe(`“Đúng hạn” ở nơi nhận chỉ đạo: ${periods}`)
  expect(numbers.textContent.includes('→')).toBe(!early)
})
