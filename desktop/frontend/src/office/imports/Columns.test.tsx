import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { draw } from '../../testkit/render'
import { OpenQuestions } from './Columns'
import type { PreviewColumn } from './calls'

const column = (heading: string, field: string, unknown: string[]): PreviewColumn => ({
  letter: field,
  heading,
  field,
  unknown,
  by: 'name',
  samples: [],
})

it('names only the words that still have no meaning', async () => {
  const columns = [column('Tình trạng', 'A', ['Treo', 'Gác lại', 'Bỏ']), column('Loại', 'B', ['KN'])]
  const words = { A: { Treo: 'Treo', Bỏ: '' }, B: { KN: 'complaint' } }
  await draw(<OpenQuestions columns={columns} choices={{ words }} />)
  expect(screen.getByText(/^Máy chưa hiểu/).textContent).toContain('“Treo”, “Gác lại” ở cột Tình trạng.')
})
