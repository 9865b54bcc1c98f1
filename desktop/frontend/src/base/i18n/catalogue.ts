// Holds the texts that have arrived. A folder's Vietnamese comes with its code, and all English when it is chosen.
import i18next from 'i18next'
import { centreTexts, type Language, type Tree } from './level'

type WithoutPlural<Name> = Name extends `${infer Stem}_${'zero' | 'one' | 'other'}` ? Stem : Name

type KeysIn<Own> = {
  [Name in keyof Own & (string | number)]: Own[Name] extends string
    ? WithoutPlural<`${Name}`>
    : `${Name}.${KeysIn<Own[Name]>}`
}[keyof Own & (string | number)]

/** Whoever holds this value has loaded the texts with these keys. `key` exists only in the type. */
export type Texts<Key extends string = string> = { vi: Tree; key?: Key }

type Defined<Own, Key extends string> = {
  vi: Own
  key?: Key
  /** Lets these texts stand for those of the folder's texts.first.ts too. */
  including: <More extends string>(more: Texts<More>) => Defined<Own, Key | More>
}

const arrived = new Map<Tree, Language>()
let atCentre = false

function publish(language: Language, texts: Tree) {
  for (const layer of [texts, ...(atCentre ? centreTexts(texts, language) : [])])
    i18next.addResourceBundle(language, 'translation', layer, true, true)
}

export function addTexts(language: Language, texts: Tree) {
  if (arrived.has(texts)) return
  arrived.set(texts, language)
  if (i18next.isInitialized) publish(language, texts)
}

/** Gives i18next all texts, as the centre or any other node words them. Those that arrive later are worded alike. */
export function publishTexts(level: { atCentre: boolean }) {
  atCentre = level.atCentre
  arrived.forEach(publish)
}

/** Declares a folder's Vietnamese texts. Give the result to `useWords`. */
export function defineTexts<Own extends Tree>(vi: Own): Defined<Own, KeysIn<Omit<Own, 'atCentre'>>> {
  addTexts('vi', vi)
  const defined: Defined<Own, never> = { vi, including: () => defined }
  return defined
}
