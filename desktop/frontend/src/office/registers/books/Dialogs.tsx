// A leader's decisions about a book.
import { NativeSelect, TextInput } from '@mantine/core'
import { useState } from 'react'
import { useApi, useWrite } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { FormDialog } from '../../../base/ui/Form'
import { type BookDecision, type YearBook, booksCalls } from './calls'
import { booksFirstTexts } from './texts.first'

type Props = { register: string; year: number; close: () => void }
type ReasonProps = Props & { entry?: string; seen?: string | undefined; reasons?: YearBook['reasons'] }

/** Unlocks an entry, or without one reopens the whole book, and with `seen` confirms its changes first. */
export function ReasonDialog({ entry = '', seen, reasons, ...props }: ReasonProps) {
  const { t, label } = useWords(booksFirstTexts)
  const api = useApi(booksCalls)
  const send = (decision: BookDecision) => api.decideBook(props.register, props.year, decision)
  const decide = useWrite([], send, { onSuccess: props.close })
  const [reason, setReason] = useState(reasons?.[0]?.vi ?? '')
  const action = entry === '' ? 'reopen' : 'unlock'
  const field = {
    label: t('books.reason'),
    value: reason,
    onChange: (event: { currentTarget: { value: string } }) => setReason(event.currentTarget.value),
    'data-autofocus': true,
  }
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
      {reasons ? (
        <NativeSelect {...field} data={reasons.map((one) => ({ value: one.vi, label: label(one) }))} />
      ) : (
        <TextInput {...field} description={t('books.reasonHint')} />
      )}
    </FormDialog>
  )
}
