// The question before a change to what was signed, for every form that saves a record.
import { Button } from '@mantine/core'
import { useCallback, useState, type KeyboardEvent, type ReactNode } from 'react'
import { SignAgainContext } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { Dialog } from '../../base/ui/Dialog'
import css from '../../base/ui/dialog.module.css'
import { recordTexts } from './texts'

type Question = { reason: string; resolve: (agreed: boolean) => void }

export function SignAgainQuestion({ children }: { children: ReactNode }) {
  const { t } = useWords(recordTexts)
  const [question, setQuestion] = useState<Question | null>(null)
  const ask = useCallback((reason: string) => new Promise<boolean>((resolve) => setQuestion({ reason, resolve })), [])
  const answer = (agreed: boolean) => {
    question?.resolve(agreed)
    setQuestion(null)
  }
  // Mantine would close every open dialog on Escape, including the one with the officer's typing.
  const ownEscape = {
    'data-mantine-stop-propagation': true,
    onKeyDown: (event: KeyboardEvent) => event.key === 'Escape' && answer(false),
  }
  return (
    <SignAgainContext value={ask}>
      {children}
      {question !== null && (
        <Dialog title={t('signed.question')} onClose={() => answer(false)} withCloseButton={false}>
          <p>{question.reason}</p>
          <div className={css.buttons}>
            <Button onClick={() => answer(true)} {...ownEscape}>
              {t('signed.save')}
            </Button>
            <Button variant="default" onClick={() => answer(false)} data-autofocus {...ownEscape}>
              {t('signed.keep')}
            </Button>
          </div>
        </Dialog>
      )}
    </SignAgainContext>
  )
}
