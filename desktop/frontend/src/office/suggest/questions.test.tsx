import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { FindBar } from '../reception/today/FindBar'
import type { QuestionReading } from './calls'

/** Asks a question that the node reads as given, presses Enter, and returns the address. */
async function ask(reading: Partial<QuestionReading>) {
  history.replaceState(null, '', '/morning')
  const readings = [{ sure: true, suggested: { score: 0.9, why: { vi: 'Cách hiểu', en: 'Reading' } }, ...reading }]
  await draw(<FindBar leads />, { api: fakeApi({ question: () => Promise.resolve({ readings }) }) })
  await userEvent.click(screen.getByRole('combobox'))
  await userEvent.paste('câu hỏi')
  await screen.findByText('Cách hiểu')
  await userEvent.keyboard('{Enter}')
  return decodeURIComponent(location.pathname + location.search)
}

it.each([
  [{ figure: 'a.open', by: 'sector', key: 'Thuế', commune: '01' }, '/figures/a.open?by=sector&key=Thuế&commune=01'],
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
