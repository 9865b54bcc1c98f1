import { expect, it } from 'vitest'
import { languages } from '.'
import { centreTexts, raise } from './level'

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
