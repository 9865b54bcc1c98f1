// A leader's decisions about a book.
import { Checkbox, TextInput } from '@mantine/core'
import { useState } from 'react'
import { useApi, useWrite } from '../../base/api/queries'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { FormDialog } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { type BookDecision, type YearBook, booksCalls } from './calls'
import { booksFirstTexts } from './texts.first'

type Props = { register: string; year: number; close: () => void }

function useDecision({ register, year, close }: Props) {
  const api = useApi(booksCalls)
  return useWrite([], (decision: BookDecision) => api.decideBook(register, year, decision), { onSuccess: close })
}

export function CloseDialog({ book, ...props }: Props & { book: YearBook }) {
  const { t } = useWords(booksFirstTexts)
  const decide = useDecision(props)
  const [anyway, setAnyway] = useState(false)
  const { year, total, unfinished, machines = [] } = book
  const lines = (unheard: boolean) =>
    machines
      .filter((machine) => machine.unheard === unheard)
      .map(({ name, last_ms }, i) => (
        <p key={i}>
          {last_ms === 0 ? t('books.neverHeard', { name }) : t('books.heard', { name, at: showMoment(last_ms) })}
        </p>
      ))
  const unheard = lines(true)
  return (
    <FormDialog
      title={book.title}
      onClose={props.close}
      mutation={decide}
      disabled={unheard.length > 0 && !anyway}
      submitLabel={t('books.closeYear', { year })}
      onSubmit={() => decide.mutate({ action: 'close', total })}
    >
      <p>{t('books.closeHint', { year, n: total })}</p>
      {unfinished > 0 && <p>{t('books.unfinished', { n: unfinished })}</p>}
      {lines(false)}
      {machines.length > unheard.length && <p>{t('books.heardHint')}</p>}
      {unheard.length > 0 && (
        <>
          <Note tone="wait" title={t('books.unheard')}>
            {unheard}
            <p>{t('books.unheardHint')}</p>
          </Note>
          <Checkbox label={t('books.anyway')} checked={anyway} onChange={() => setAnyway(!anyway)} />
        </>
      )}
    </FormDialog>
  )
}

/** Unlocks an entry, or without one reopens the whole book. */
export function ReasonDialog({ entry = '', ...props }: Props & { entry?: string }) {
  const { t } = useWords(booksFirstTexts)
  const decide = useDecision(props)
  const [reason, setReason] = useState('')
  const action = entry === '' ? 'reopen' : 'unlock'
  return (
    <FormDialog
      title={t('books.closed', { year: props.year })}
      onClose={props.close}
      mutation={decide}
      submitLabel={t(`books.action.${action}`)}
      onSubmit={() => decide.mutate({ action, entry, reason })}
    >
      <p>{t(`books.${action}Hint`)}</p>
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
