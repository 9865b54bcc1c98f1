import { expect, it } from 'vitest'
import { conclusionsIn } from './conclusions'

const minutes = `II. Thảo luận
1. Ông Sơn nói đường còn sạt.
Chủ tịch kết luận như sau:
1. Dọn bãi đỗ xe
2) Mời nghệ nhân
Cuộc họp kết thúc lúc 11 giờ.`

it('takes the lines between the heading and the closing words', () => {
  expect(conclusionsIn(minutes, [])).toEqual(['Dọn bãi đỗ xe', 'Mời nghệ nhân'])
})

it('leaves out what is recorded, also where a list has shortened it', () => {
  expect(conclusionsIn(minutes, ['Dọn bãi…', 'Mời'])).toEqual(['Mời nghệ nhân'])
})

it('takes single lines without a heading, and guesses nothing else', () => {
  expect(conclusionsIn('Bàn về hội xuân.\nKết luận: Dựng sân khấu', [])).toEqual(['Dựng sân khấu'])
  expect(conclusionsIn('1. Bàn về hội xuân, chưa kết luận.', [])).toEqual([])
})
