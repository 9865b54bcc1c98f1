// Vietnamese first, English by a switch. Words of the pack (labels of fields,
// codes, figures) come from the node in both languages; the page's own are in each folder's texts.ts.
import i18next from 'i18next'
import { useSyncExternalStore } from 'react'
import type { Label } from '../api/types'
import { Problem } from '../api/problem'
import { load } from '../loading/load'
import { addTexts, publishTexts, type Texts } from './catalogue'
import type { Language } from './level'
import './texts'
import type { sharedTexts } from './texts'

export const languages = ['vi', 'en'] as const
export type { Language, Texts }

/** The keys of some folders' texts, and the shared ones. */
export type TextKey<Own extends Texts = never> = NonNullable<(Own | typeof sharedTexts)['key']>

type LookUp<Key> = (key: Key, values?: object) => string

/** Any `t` that knows at least these texts. The `infer` makes TypeScript compare the keys, and not the texts. */
export type Translate<Own extends Texts = never> = TextKey<Own> extends infer Key ? LookUp<Key> : never

export type PageWords<Own extends Texts = never> = {
  t: LookUp<TextKey<Own>>
  language: Language
  label: (label: Label) => string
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

/** The built-in procedures' texts by their Vietnamese. It is filled when English loads. */
export const englishProcedures = new Map<string, string>()

/** Resolves to false if the node doesn't give the texts. `load` has then told the officer. */
async function loadEnglish(): Promise<boolean> {
  try {
    const { texts, procedures } = await load(() => import('./en'))
    for (const ofFolder of texts) addTexts('en', ofFolder)
    for (const [vi, en] of Object.entries(procedures)) englishProcedures.set(vi, en)
    return true
  } catch (error) {
    if (error instanceof Problem) return false
    throw error
  }
}

export async function startI18n(wanted: Language = chosenLanguage() ?? 'vi'): Promise<void> {
  const language = wanted === 'en' && (await loadEnglish()) ? 'en' : 'vi'
  await i18next.init({
    lng: language,
    resources: { vi: { translation: {} } },
    // A missing English text shows Vietnamese, never a bare key. The unit test keeps both sets equal.
    fallbackLng: 'vi',
    interpolation: { escapeValue: false },
  })
  publishTexts({ atCentre: false })
  i18next.services.formatter?.add('plural', (value, _, forms: { one: string; other: string }) =>
    String(value) === '1' ? forms.one : forms.other,
  )
  document.documentElement.lang = language
}

let lastChosen: Language | undefined

/** The page stays as it is until the texts have arrived, and a choice made in the meantime wins. */
export async function setLanguage(language: Language): Promise<void> {
  lastChosen = language
  const arrived = language === 'vi' || (await loadEnglish())
  if (!arrived || lastChosen !== language) return
  rememberLanguage(language)
  document.documentElement.lang = language
  await i18next.changeLanguage(language)
}

/** The pack's label in the language; Vietnamese where a pack has no English. */
export function pick(label: Label, language: Language): string {
  return label[language] === '' ? label.vi : label[language]
}

/** A page asks for the same plain texts hundreds of times, and i18next is slow to look one up. */
function withCache(lookUp: LookUp<string>): LookUp<string> {
  const texts = new Map<string, string>()
  return (key, values) => {
    if (values !== undefined) return lookUp(key, values)
    const text = texts.get(key) ?? lookUp(key)
    texts.set(key, text)
    return text
  }
}

function wordsOf(language: Language) {
  return {
    t: withCache(i18next.getFixedT(language) as LookUp<string>),
    language,
    label: (label: Label) => pick(label, language),
  }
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

/**
 * The words of the page (`t`), of the pack (`label`), and the language. `t` takes only the shared keys and those of
 * the given texts, so a component can't name a text without importing it.
 */
export function useWords<Own extends Texts[] = []>(..._texts: Own): PageWords<Own[number]> {
  return useSyncExternalStore(subscribe, currentWords)
}
