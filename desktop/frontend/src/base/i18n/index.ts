// Vietnamese first, English by a switch. Words of the pack (labels of fields,
// codes, figures) come from the node in both languages; only the page's own words are here.
import i18next, { type TFunction } from 'i18next'
import { useSyncExternalStore } from 'react'
import type { Label } from '../api/types'
import { en } from './en'
import { vi } from './vi'

export const languages = ['vi', 'en'] as const
export type Language = (typeof languages)[number]

declare module 'i18next' {
  interface CustomTypeOptions {
    resources: { translation: typeof vi }
  }
}

const storageKey = 'vungxa.language'

export const chosenLanguage = () => languages.find((known) => known === localStorage.getItem(storageKey)) ?? null

export const rememberLanguage = (language: Language) => localStorage.setItem(storageKey, language)

/** Until somebody chooses, an office opens in Vietnamese, and a demo in English unless the browser prefers Vietnamese. */
export async function firstLanguage(isDemo: () => Promise<boolean>): Promise<Language> {
  const prefersVietnamese = navigator.languages.find((tag) => /^(vi|en)\b/.test(tag))?.startsWith('vi') === true
  return chosenLanguage() ?? (!prefersVietnamese && (await isDemo()) ? 'en' : 'vi')
}

export function currentLanguage(): Language {
  return i18next.language === 'en' ? 'en' : 'vi'
}

export async function startI18n(language: Language = chosenLanguage() ?? 'vi'): Promise<void> {
  await i18next.init({
    lng: language,
    resources: { vi: { translation: vi }, en: { translation: en } },
    // A missing English text shows Vietnamese, never a bare key. The unit test keeps both sets equal.
    fallbackLng: 'vi',
    interpolation: { escapeValue: false },
  })
  i18next.services.formatter?.add('plural', (value, _, forms: { one: string; other: string }) =>
    String(value) === '1' ? forms.one : forms.other,
  )
  document.documentElement.lang = language
}

/** Replaces some of a language's texts. i18next writes into the texts that it holds, so it gets a copy first. */
export function overrideTexts(language: Language, overrides: object[]) {
  i18next.addResourceBundle(language, 'translation', structuredClone({ vi, en }[language]))
  for (const texts of overrides) i18next.addResourceBundle(language, 'translation', texts, true, true)
}

export async function setLanguage(language: Language): Promise<void> {
  rememberLanguage(language)
  document.documentElement.lang = language
  await i18next.changeLanguage(language)
}

/** The pack's label in the language; Vietnamese where a pack has no English. */
export function pick(label: Label, language: Language): string {
  return label[language] === '' ? label.vi : label[language]
}

/** A page asks for the same plain texts hundreds of times, and i18next is slow to look one up. */
function withCache(translate: TFunction): TFunction {
  const lookUp = translate as (key: string, options?: object) => string
  const texts = new Map<string, string>()
  return ((key: string, options?: object) => {
    if (options !== undefined) return lookUp(key, options)
    if (!texts.has(key)) texts.set(key, lookUp(key))
    return texts.get(key)
  }) as TFunction
}

function wordsOf(language: Language) {
  return { t: withCache(i18next.getFixedT(language)), language, label: (label: Label) => pick(label, language) }
}

let words = wordsOf('vi')
i18next.on('languageChanged', () => {
  words = wordsOf(currentLanguage())
})

const currentWords = () => words

function subscribe(listener: () => void) {
  i18next.on('languageChanged', listener)
  return () => i18next.off('languageChanged', listener)
}

/** The words of the page (`t`), of the pack (`label`), and the language. */
export const useWords = () => useSyncExternalStore(subscribe, currentWords)

export type Translate = TFunction
