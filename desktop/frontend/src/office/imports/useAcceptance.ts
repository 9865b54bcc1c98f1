// Whether a person has accepted a file's differences and doubts. No importer goes on until she has.
import { useState } from 'react'
import type { Label } from '../../base/api/types'
import type { Layout } from './calls'

/** An acceptance holds for one file and one set of questions. `file` is anything that tells files apart. */
export function useAcceptance(file: unknown, layout: Layout | undefined) {
  const [given, setGiven] = useState<{ file: unknown; asked: string }>()
  const questions = layout?.questions ?? []
  const asked = JSON.stringify(questions)
  const accepted = given?.asked === asked && given.file === file
  return {
    accepted,
    waits: questions.length > 0 && !accepted,
    toggle: () => setGiven(accepted ? undefined : { file, asked }),
  }
}

export type Acceptance = ReturnType<typeof useAcceptance>

/** An importer's notes repeat the questions, for callers that show no layout. */
export const withoutQuestions = (notes: Label[], layout: Layout | undefined) =>
  notes.filter((note) => layout?.questions.some(({ vi }) => vi === note.vi) !== true)
