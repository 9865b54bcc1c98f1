// A leader's decisions about a book.
import { TextInput } from '@mantine/core'
import { useState } from 'react'
import { useApi, useWrite } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { FormDialog } from '../../../base/ui/Form'
import { type BookDecision, booksCalls } from './calls'
import { booksFirstTexts } from './texts.first'

type Props = { register: string; year: number; close: () => void }

/** Unlocks an entry, or without one reopens the whole book, and with `seen` confirms its changes first. */
export function ReasonDialog({ entry = '', seen, ...props }: Props & { entry?: string; seen?: string | undefined }) {
  const { t } = useWords(booksFirstTexts)
  const api = useApi(booksCalls)
  const send = (decision: BookDecision) => api.decideBook(props.register, props.year, decision)
  const decide = useWrite([], send, { onSuccess: props.close })
  const [reason, setReason] = useState('')
  const action = entry === '' ? 'reopen' : 'unlock'
  return (
    <FormDialog
      title={t('books.closed', { year: props.year })}
      onClose={props.close}
      mutation={decide}
      submitLabel={t(`books.action.${action}`)}
      onSubmit={() => decide.mutate({ action, entry, reason, ...(seen && { seen }) })}
    >
      <p>{t(`books.${action}Hint`)}</p>
      {seen && <p>{t('books.confirmsToo')}</p>}
      <TextInput
        label={t('books.reason')}
        description={t('books.reasonHint')}
        value={reason}
        onChange={(event) => setReason(event.currentTarget.value)}
        data-autofocus
      />
    </FormDialog>
  )
}
