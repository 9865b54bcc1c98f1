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
