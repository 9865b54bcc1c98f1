import { expect, it } from 'vitest'
import { textOf } from '../../base/manual/pages'
import { forPack } from './forPack'

const label = { vi: '', en: '' }
const record = { vi: 'bản ghi', en: 'record' }
const guide = (paper: string, id: string) =>
  forPack(textOf(`/deploy/guides/${paper}.md`), { id, version: '1', label, ...(id !== 'commune' && { record }) })

it.each(['can-bo', 'nguoi-ho-tro', 'quan-tri-tinh'])('says nothing of dossiers in the bodies’ guide %s', (paper) => {
  for (const id of ['party', 'front']) expect(guide(paper, id)).not.toMatch(/hồ sơ|thủ tục|Cổng\*|<!--/i)
})

it('tells each office’s officers of their own work', () => {
  const told = (id: string) => [/Tiếp nhận:/, /Ý kiến:/, /Chỉ đạo:/].map((work) => work.test(guide('can-bo', id)))
  expect(told('commune')).toEqual([true, false, false])
  expect(told('party')).toEqual([false, false, true])
  expect(told('front')).toEqual([false, true, true])
  expect(guide('can-bo', 'commune')).not.toContain('<!--')
})
