// The question for a correction's reason, for every form that saves a record.
import { TextInput } from '@mantine/core'
import { useCallback, useState, type ReactNode } from 'react'
import { ReasonContext } from '../../base/api/queries'
import { useWords } from '../../base/i18n'
import { FormDialog } from '../../base/ui/Form'
import { recordTexts } from './texts'

type Question = { text: string; resolve: (reason: string | null) => void }

export function ReasonQuestion({ children }: { children: ReactNode }) {
  const [question, setQuestion] = useState<Question | null>(null)
  const ask = useCallback((text: string) => new Promise<string | null>((resolve) => setQuestion({ text, resolve })), [])
  const answer = (reason: string | null) => {
    question?.resolve(reason)
    setQuestion(null)
  }
  return (
    <ReasonContext value={ask}>
      {children}
      {question !== null && <ReasonDialog text={question.text} resolve={answer} />}
    </ReasonContext>
  )
}

function ReasonDialog({ text, resolve }: Question) {
  const { t } = useWords(recordTexts)
  const [reason, setReason] = useState('')
  const [tried, setTried] = useState(false)
  return (
    <FormDialog
      title={t('correction.title')}
      submitLabel={t('correction.save')}
      onClose={() => resolve(null)}
      onSubmit={() => (reason.trim() === '' ? setTried(true) : resolve(reason))}
      // Mantine would close every open dialog on Escape, including the one with the officer's typing.
      onFocus={({ target }) => target.setAttribute('data-mantine-stop-propagation', 'true')}
      onKeyDown={({ key }) => key === 'Escape' && resolve(null)}
    >
      <p>{text}</p>
      <ReasonInput value={reason} set={setReason} tried={tried} />
    </FormDialog>
  )
}

export function ReasonInput({ value, set, tried }: { value: string; set: (text: string) => void; tried: boolean }) {
  const { t } = useWords(recordTexts)
  return (
    <TextInput
      data-autofocus
      name="reason"
      label={t('correction.reason')}
      withAsterisk
      maxLength={500}
      autoComplete="off"
      value={value}
      error={tried && value.trim() === '' ? t('correction.needsReason') : undefined}
      onChange={(event) => set(event.currentTarget.value)}
    />
  )
}
