import { useWords } from '../../base/i18n'
import type { Board } from './calls'
import { overviewTexts } from './texts'

/** For the page's `Method`: what a figure or a set means, and where it is from. */
export function Source({ of: { note, source, confidence } }: { of: Pick<Board, 'note' | 'source' | 'confidence'> }) {
  const { t, label } = useWords(overviewTexts)
  if (note.vi === '' && source === '') return null
  return (
    <p>
      {label(note)} {confidence === 'S' && <b>{t('figures.secondary')} </b>}
      <span lang="vi">{source}</span>
    </p>
  )
}
