import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { draw, fakeApi } from '../../../testkit/render'
import { FindBar } from '../reception/today/FindBar'
import type { Report } from '../../reports/calls'
import type { QuestionReading, suggestCalls } from './calls'

/** Asks a question that the node reads as given, presses Enter, and returns the address. */
async function ask(reading: Partial<QuestionReading>, reports: Partial<Report>[] = []) {
  history.replaceState(null, '', '/morning')
  const readings = [{ sure: true, suggested: { score: 0.9, why: { vi: 'Cách hiểu', en: 'Reading' } }, ...reading }]
  await draw(<FindBar leads />, {
    api: fakeApi({
      question: () => Promise.resolve({ readings }),
      reports: () => Promise.resolve(reports as Report[]),
    }),
  })
  await userEvent.click(screen.getByRole('combobox'))
  await userEvent.paste('câu hỏi')
  await screen.findByText('Cách hiểu')
  await userEvent.keyboard('{Enter}')
  return decodeURIComponent(location.pathname + location.search)
}

it.each([
  [
    { figure: 'a.open', by: 'sector', key: 'Thuế', commune: '01' },
    '/figures/a.open?by=sector&key=Thuế&commune=01&period=recent',
  ],
  [{ page: 'qd766', from: '2026-10-01', to: '2026-10-31' }, '/kpi?set=qd766&period=2026-10-01..2026-10-31'],
  [{ page: 'silent', commune: '01' }, '/offices/01'],
])('opens the answer to %j', async (reading, address) => {
  expect(await ask(reading)).toBe(address)
})

it('waits for a choice if the reading is unsure', async () => {
  expect(await ask({ figure: 'a.open', sure: false })).toBe('/morning')
  expect(screen.getByText(/chưa chắc đã hiểu/)).toBeDefined()
})

it('says why it refuses, and offers nothing', async () => {
  expect(await ask({ refusal: 'future', sure: false })).toBe('/morning')
  expect(screen.queryByRole('option', { hidden: true })).toBeNull()
})

it.each([
  [[{ id: 'monthly' }, { id: 'storm', disaster: true }], '/reports/storm'],
  [
    [
      { id: 'flood', disaster: true },
      { id: 'storm', disaster: true },
    ],
    '/reports',
  ],
])('opens a disaster only if there is no other', async (reports, address) => {
  expect(await ask({ page: 'disasters' }, reports)).toBe(address)
})

/** Asks a question whose figure can be changed, and tabs to that filter. A change is answered once `ready` is. */
async function tabToFilter(ready = Promise.resolve()) {
  history.replaceState(null, '', '/morning')
  const text = (words: string) => ({ vi: words, en: words })
  const options = ['open', 'overdue'].map((value) => ({ value, label: text(value) }))
  const question = vi.fn<ReturnType<typeof suggestCalls>['question']>(async (_, { figure = 'open' }) => {
    if (figure !== 'open') await ready
    const filters = [{ name: 'figure', label: text('Chỉ số'), value: figure, options }]
    const suggested = { score: 0.3, why: text(`Hiểu là ${figure}`) }
    return { readings: [{ sure: false, figure: `a.${figure}`, suggested, filters }] }
  })
  await draw(<FindBar leads />, { api: fakeApi({ question }) })
  const bar = screen.getByRole('combobox')
  await userEvent.click(bar)
  await userEvent.paste('câu hỏi')
  const select = await screen.findByLabelText<HTMLSelectElement>('Chỉ số')
  await userEvent.tab()
  expect(document.activeElement).toBe(select)
  return { bar, select, question }
}

it('opens the changed reading, even if Enter comes before the answer', async () => {
  let answer = () => {}
  const { select } = await tabToFilter(new Promise((resolve) => (answer = resolve)))
  await userEvent.selectOptions(select, 'overdue')
  await userEvent.keyboard('{Enter}')
  expect([select.value, location.pathname]).toEqual(['overdue', '/morning'])
  answer()
  await waitFor(() => expect(location.pathname).toBe('/figures/a.overdue'))
})

it('returns to the bar with Esc, and forgets the filters when the question changes', async () => {
  const { bar, select, question } = await tabToFilter()
  await userEvent.selectOptions(select, 'overdue')
  await screen.findByText('Hiểu là overdue')
  await userEvent.keyboard('{Escape}')
  expect(document.activeElement).toBe(bar)
  await userEvent.keyboard('?')
  await screen.findByText('Hiểu là open')
  expect(question.mock.lastCall?.[1]).toEqual({})
})
