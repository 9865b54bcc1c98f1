import { expect, it } from 'vitest'
import { languages } from '.'
import { centreTexts, packTexts, raise } from './level'

it.each([
  ['vi', 'Xã chưa gửi lên tỉnh số liệu xã hội của cả tỉnh', 'Tỉnh chưa gửi lên trung ương số liệu xã hội của cả nước'],
  ['en', 'The province’s {{commune}}', 'The centre’s {{commune}}'],
  [
    'en',
    '{{communes, plural(one: commune; other: communes)}}',
    '{{communes, plural(one: province; other: provinces)}}',
  ],
] as const)('words a text one level up, and keeps its placeholders: %s, %s', (language, text, want) => {
  expect(raise(text, language)).toBe(want)
})

it.each(languages)('leaves the texts alone that were written for the centre, in %s', (language) => {
  const texts = { members: { steps: 'xã commune', noCentre: 'xã commune' }, reports: { willFill: 'xã commune' } }
  const steps = { vi: 'tỉnh commune', en: 'xã province' }[language]
  expect(centreTexts(texts, language)[0]).toEqual({ members: { steps }, reports: {} })
})

it('calls a record what the pack calls it, and leaves keys and placeholders alone', () => {
  const vi = { dossiers: { lost: 'Hồ sơ hỏng: {{n}} hồ sơ. Hãy xem hồ sơ giấy.' } }
  expect(packTexts(vi, 'bản ghi')).toEqual({ dossiers: { lost: 'Bản ghi hỏng: {{n}} bản ghi. Hãy xem sổ giấy.' } })
  expect(packTexts({ a: 'Dossiers: {{dossier}}, a dossier' }, 'record')).toEqual({
    a: 'Records: {{dossier}}, a record',
  })
})
