import { expect, it, vi } from 'vitest'
import { boats, schema } from '../../testkit/pack'
import type { PreviewColumn } from './calls'
import { wordQuestions } from './wordQuestions'

it('asks only about the words that still have no meaning, and keeps the other answers', () => {
  const unknown = ['Treo', 'Gác lại', 'Bỏ']
  const column: PreviewColumn = { letter: 'A', heading: 'Sao', field: 'TinhTrang', unknown, by: 'name', samples: [] }
  const choices = { words: { TinhTrang: { Treo: 'Treo', Bỏ: '' } } }
  const choose = vi.fn()
  const questions = wordQuestions(
    { schema, collection: boats, columns: [column], choices, choose },
    { t: vi.fn(), label: ({ vi: text }) => text },
  )
  expect(questions.map(({ who }) => who)).toEqual(['Treo', 'Gác lại'])
  questions[0]?.others?.find(({ label }) => label === 'Đã đến')?.run()
  expect(choose).toHaveBeenCalledWith({ words: { TinhTrang: { Treo: 'den', Bỏ: '' } } })
})
