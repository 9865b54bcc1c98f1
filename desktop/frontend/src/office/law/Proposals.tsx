// Texts that were added before force was kept by article. Each one's proposals are offered until she answers.
import { useState } from 'react'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import noteCss from '../../base/ui/note.module.css'
import { FactsForm } from './Adding'
import type { LawText } from './calls'
import { FactsDialog } from './FactsDialog'
import css from './law.module.css'
import { useProposals } from './queries'
import { lawTexts } from './texts'

export function Proposals({ texts }: { texts: LawText[] }) {
  const { t } = useWords(lawTexts)
  const [answered, setAnswered] = useState<string[]>([])
  const [open, setOpen] = useState(false)
  const waiting = useProposals().data?.texts.filter(({ id }) => !answered.includes(id)) ?? []
  const [next] = waiting
  const close = () => setOpen(false)
  if (next === undefined) return null
  return (
    <>
      <div className={css.proposals}>
        <Note tone="wait" asRow>
          {t('library.proposals', { n: waiting.length })}{' '}
          <button type="button" className={noteCss.inNote} onClick={() => setOpen(true)}>
            {t('library.review')}
          </button>
        </Note>
      </div>
      {open && (
        <FactsDialog title={t('library.review')} onClose={close}>
          <FactsForm
            key={next.id}
            id={next.id}
            proposed={next}
            before={texts.find(({ id }) => id === next.id)}
            texts={texts}
            onSaved={() => setAnswered([...answered, next.id])}
            onCancel={close}
          />
        </FactsDialog>
      )}
    </>
  )
}
