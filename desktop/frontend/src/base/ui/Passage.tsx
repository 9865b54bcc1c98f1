// The place in a record's files by which a search has found it.
import type { Rec } from '../api/types'
import { useWords } from '../i18n'
import css from './passage.module.css'

export function Passage({ passage }: { passage: Rec['passage'] }) {
  const { t } = useWords()
  if (passage === undefined) return null
  const { before, match, after } = passage
  if (match === '') return <i className={css.passage}>{t('reading.unchecked')}</i>
  return (
    <span className={css.passage}>
      {before} <mark>{match}</mark> {after}
    </span>
  )
}
