// Holds the texts that have arrived. A folder's Vietnamese comes with its code, and all English when it is chosen.
import i18next from 'i18next'
import { centreTexts, packTexts, type Language, type Tree } from './level'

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

/** How a node words the texts. `record` is its pack's word for a record, if that isn't a dossier. */
type Wording = { atCentre: boolean; record?: Record<Language, string> | undefined }
let wording: Wording = { atCentre: false }

function publish(language: Language, texts: Tree) {
  const { atCentre, record } = wording
  const own = record ? packTexts(texts, record[language]) : texts
  for (const layer of [own, ...(atCentre ? centreTexts(texts, language) : [])])
    i18next.addResourceBundle(language, 'translation', layer, true, true)
}

export function addTexts(language: Language, texts: Tree) {
  if (arrived.has(texts)) return
  arrived.set(texts, language)
  if (i18next.isInitialized) publish(language, texts)
}

/** Gives i18next all texts, as this node words them. Those that arrive later are worded alike. */
export function publishTexts(ofNode: Wording) {
  wording = ofNode
  arrived.forEach(publish)
}

/** Declares a folder's Vietnamese texts. Give the result to `useWords`. */
export function defineTexts<Own extends Tree>(vi: Own): Defined<Own, KeysIn<Omit<Own, 'atCentre'>>> {
  addTexts('vi', vi)
  const defined: Defined<Own, never> = { vi, including: () => defined }
  return defined
}
