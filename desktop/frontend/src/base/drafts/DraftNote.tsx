// Says that a form continues a draft, or that the node doesn't have what is typed.
import { asProblem } from '../api/problem'
import { showMoment } from '../format/time'
import { useWords } from '../i18n'
import { problemSentence } from '../ui/ProblemNote'
import css from './drafts.module.css'
import type { FormDraft } from './useKeptDraft'

export function DraftNote({ draft: { error, restoredMs, earlier, discard } }: { draft: FormDraft }) {
  const { t } = useWords()
  if (error === null && restoredMs === null && earlier === undefined) return null
  return (
    <p className={css.note} role="status">
      {error !== null && (
        <b>
          {t('drafts.notKept')} {problemSentence(asProblem(error), t)}
        </b>
      )}
      {earlier !== undefined && (
        <button type="button" onClick={() => void earlier.open()}>
          {t('drafts.earlier', { at: showMoment(earlier.atMs) })}
        </button>
      )}
      {restoredMs !== null && (
        <>
          {t('drafts.restored', { at: showMoment(restoredMs) })}
          <button type="button" onClick={discard}>
            {t('drafts.discard')}
          </button>
        </>
      )}
    </p>
  )
}
