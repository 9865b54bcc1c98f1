import i18next from 'i18next'
import { describe, expect, it } from 'vitest'
import { startI18n } from '.'
import { publishTexts } from './catalogue'
import { english as enWords, vietnameseByFile } from '../../testkit/texts'

const placeholders = (text: string) => [...text.matchAll(/{{\w+}}/g)].map(String).sort()

describe('the two languages', () => {
  const viEntries = vietnameseByFile.flat()
  const viWords = new Map(viEntries)

  it('give each key to one folder, so that no text depends on the order of loading', () => {
    const keys = viEntries.map(([key]) => key).sort()
    expect(keys.filter((key, index) => `${keys[index + 1] ?? ''}.`.startsWith(`${key}.`))).toEqual([])
  })

  it("keep the centre's wording of a text in the file of that text", () => {
    for (const own of vietnameseByFile.map((pairs) => new Map(pairs)))
      expect([...own.keys()].filter((key) => !own.has(key.replace(/^atCentre\./, '')))).toEqual([])
  })

  it('have the same keys', () => {
    expect([...enWords.keys()].sort()).toEqual([...viWords.keys()].sort())
    expect(viWords.size).toBeGreaterThan(150)
  })

  it('leave no text empty and use the same placeholders', () => {
    for (const [key, text] of viWords) {
      const other = enWords.get(key) ?? ''
      expect(text.trim(), key).not.toBe('')
      expect(other.trim(), `${key} needs its English in its folder's texts.en.ts`).not.toBe('')
      expect(placeholders(other), key).toEqual(placeholders(text))
    }
  })

  it('choose an English word by any number of the text', async () => {
    await startI18n('en')
    expect(i18next.t('offices.found', { n: 1 })).toBe('1 commune found')
    expect(i18next.t('offices.found', { n: '1,001' })).toBe('1,001 communes found')
    expect(i18next.t('stick.took', { entries: 0, receipts: '1' })).toBe('Received 0 new saves and 1 confirmation.')
  })

  it('keep their original texts when some are overridden', async () => {
    await startI18n('en')
    publishTexts({ atCentre: true })
    expect(i18next.t('role.box')).toBe('Province')
    expect(i18next.t('role.laptop')).toBe(enWords.get('role.laptop'))
    await startI18n('en')
    expect(i18next.t('role.box')).toBe(enWords.get('role.box'))
  })

  it('choose words only by numbers that the text is given', () => {
    for (const [key, text] of enWords)
      for (const [, name] of text.matchAll(/{{(\w+), plural/g)) expect(text, key).toContain(`{{${name}}}`)
  })

  it('name a command only to those who look after a machine', () => {
    const forAdministrators = /^(acts|care|centre|handback|invite|members|officeSheet|protect|replace|rollback)\./
    for (const [key, text] of [...viWords, ...enWords])
      if (!forAdministrators.test(key.replace(/^atCentre\./, ''))) expect(text, key).not.toMatch(/vungxa [a-z]|--[a-z]/)
  })

  it('use every key that the code may build from a code of the API', () => {
    for (const key of [
      'tick.here',
      'tick.office',
      'tick.province',
      'role.box',
      'role.laptop',
      'role.province',
      'problem.read_only',
    ])
      expect(viWords.has(key), key).toBe(true)
  })
})
