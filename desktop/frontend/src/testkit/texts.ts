// The texts of all folders as pairs of key and text, for tests and for tools/cmd/messages.
import type { Texts } from '../base/i18n/catalogue'
import { texts } from '../base/i18n/en'
import type { Tree } from '../base/i18n/level'

function leaves(tree: Tree, prefix = ''): [key: string, text: string][] {
  return Object.entries(tree).flatMap(([key, value]) =>
    typeof value === 'string' ? [[prefix + key, value]] : leaves(value, `${prefix}${key}.`),
  )
}

const files = import.meta.glob<Record<string, Texts>>('/src/**/{texts,texts.first}.ts', { eager: true })

export const vietnameseByFile = Object.values(files).flatMap((file) => Object.values(file).map(({ vi }) => leaves(vi)))

export const english = new Map(texts.flatMap((tree) => leaves(tree)))
