import { useWords } from '../../base/i18n'
import css from './kpi.module.css'
import type { Board } from './calls'
import { overviewTexts } from './texts'

/** What a figure or a set means and where it is from, in words that are printed too. */
export function Source({ of: { note, source, confidence } }: { of: Pick<Board, 'note' | 'source' | 'confidence'> }) {
  const { t, label } = useWords(overviewTexts)
  if (note.vi === '' && source === '') return null
  return (
    <p className={css.reach}>
      {label(note)} {confidence === 'S' && <b>{t('figures.secondary')} </b>}
      <span lang="vi" className={css.source}>
        {source}
      </span>
    </p>
  )
}
