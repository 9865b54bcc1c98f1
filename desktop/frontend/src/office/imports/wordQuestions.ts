// The questions about a file's words, for every import into a register.
import type { CollectionProps, Label } from '../../base/api/types'
import type { Translate } from '../../base/i18n'
import { findField, listOf } from '../../base/schema/fields'
import type { Choices, PreviewColumn } from './calls'
import type { ImportRow } from './ImportRows'
import type { importsTexts } from './texts'

export const unanswered = ({ field, unknown }: PreviewColumn, { words }: Choices) =>
  unknown.filter((word) => (words?.[field]?.[word] ?? word) === word)

export const withMeaning = (choices: Choices, field: string, word: string, code: string): Choices => ({
  ...choices,
  words: { ...choices.words, [field]: { ...choices.words?.[field], [word]: code } },
})

export function codesOf({ schema, collection }: CollectionProps, name: string) {
  const field = findField(collection, name)
  return field === undefined ? [] : (listOf(schema, field)?.items ?? [])
}

type Asking = CollectionProps & { columns: PreviewColumn[]; choices: Choices; choose: (choices: Choices) => void }
type Words = { t: Translate<typeof importsTexts>; label: (label: Label) => string }

/** Returns a question for each word that still has no meaning. */
export function wordQuestions({ columns, choices, choose, ...register }: Asking, { t, label }: Words): ImportRow[] {
  return columns.flatMap((column) =>
    unanswered(column, choices).map((word) => {
      const mean = (code: string) => () => choose(withMeaning(choices, column.field, word, code))
      return {
        key: `word ${column.letter} ${word}`,
        who: word,
        says: t('importing.word'),
        hint: t('importing.inColumn', { column: column.heading }),
        others: [
          ...codesOf(register, column.field).map((item) => ({ label: label(item.label), run: mean(item.code) })),
          { label: t('sheets.noValue'), run: mean('') },
        ],
      }
    }),
  )
}
