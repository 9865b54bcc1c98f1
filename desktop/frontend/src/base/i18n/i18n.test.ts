import i18next from 'i18next'
import { describe, expect, it } from 'vitest'
import { overrideTexts, startI18n } from '.'
import { en } from './en'
import { vi as vietnamese } from './vi'

type Tree = { [key: string]: string | Tree }

function leaves(tree: Tree, prefix = ''): Map<string, string> {
  const found = new Map<string, string>()
  for (const [key, value] of Object.entries(tree)) {
    if (typeof value === 'string') found.set(prefix + key, value)
    else for (const [k, v] of leaves(value, `${prefix}${key}.`)) found.set(k, v)
  }
  return found
}

const placeholders = (text: string) => [...text.matchAll(/{{\w+}}/g)].map(String).sort()

describe('the two languages', () => {
  const viWords = leaves(vietnamese)
  const enWords = leaves(en)

  it('have the same keys', () => {
    expect([...enWords.keys()].sort()).toEqual([...viWords.keys()].sort())
    expect(viWords.size).toBeGreaterThan(150)
  })

  it('leave no text empty and use the same placeholders', () => {
    for (const [key, text] of viWords) {
      const other = enWords.get(key) ?? ''
      expect(text.trim(), key).not.toBe('')
      expect(other.trim(), key).not.toBe('')
      expect(placeholders(other), key).toEqual(placeholders(text))
    }
  })

  it('choose an English word by any number of the text', async () => {
    await startI18n('en')
    expect(i18next.t('offices.well', { n: 1 })).toBe('1 commune is well.')
    expect(i18next.t('offices.well', { n: '1,001' })).toBe('1,001 communes are well.')
    expect(i18next.t('stick.took', { entries: 0, receipts: '1' })).toBe('Received 0 new saves and 1 confirmation.')
  })

  it('keep their original texts when some are overridden', async () => {
    await startI18n('en')
    overrideTexts('en', [{ role: { box: 'Crate' } }])
    expect(i18next.t('role.box')).toBe('Crate')
    expect(i18next.t('role.laptop')).toBe(en.role.laptop)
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
      if (!forAdministrators.test(key)) expect(text, key).not.toMatch(/vungxa [a-z]|--[a-z]/)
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
