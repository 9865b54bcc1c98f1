import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { draw } from '../../testkit/render'
import type { ReportCell } from './calls'
import { Sheets } from './Sheets'

it('separates the thousands of an amount that is counted on trial', async () => {
  const cell = { ref: 'E5', text: '', input: { name: 'Phí', kind: 'number', tie: { trial: '488000' } } } as ReportCell
  const blocks = [{ sheet: 'Phí', boxed: true, rows: [{ cells: [cell] }] }]
  await draw(<Sheets blocks={blocks} chosen={null} onChoose={() => undefined} />)
  expect((await screen.findByRole('button')).textContent).toBe('488.000')
})

it('separates the thousands of amounts whose cells have no such format, and leaves a year alone', async () => {
  const input = (ref: string, value: string, amount: boolean) => ({
    ref,
    text: value,
    amount,
    input: { name: ref, kind: 'number', value },
  })
  const cells = [input('A1', '488000,5', true), input('B1', '2026', false), { ref: 'C1', text: '60000', sum: true }]
  const blocks = [{ sheet: 'Phí', boxed: true, rows: [{ cells: cells as ReportCell[] }] }]
  await draw(<Sheets blocks={blocks} chosen={null} onChoose={() => undefined} onType={() => Promise.resolve()} />)
  const inputs = await screen.findAllByRole<HTMLInputElement>('textbox')
  expect(inputs.map(({ value }) => value)).toEqual(['488.000,5', '2026'])
  expect(screen.getAllByRole('cell').at(-1)?.textContent).toBe('60.000')
})
