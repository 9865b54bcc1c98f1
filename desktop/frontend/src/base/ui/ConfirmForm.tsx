// Confirms something that can't be undone, with a reason and the administrator's password.
import { TextInput } from '@mantine/core'
import { useState, type ReactNode } from 'react'
import { PasswordInput } from './literal'
import { asProblem } from '../api/problem'
import { useWords } from '../i18n'
import { Form } from './Form'

export type Confirmation = { reason: string; password: string }

/** What the node said about the password, if that is why it refused. */
export function passwordError(error: unknown): string | undefined {
  return error === null ? undefined : asProblem(error).errors.find(({ location }) => location === 'password')?.message
}

type Props = {
  mutation: { isPending: boolean; error: unknown; mutate: (confirmation: Confirmation) => void }
  submitLabel: string
  reasonHint?: string
  onCancel: (() => void) | undefined
  /** Says what will happen. */
  children: ReactNode
}

export function ConfirmForm({ mutation, submitLabel, reasonHint, onCancel, children }: Props) {
  const { t } = useWords()
  const [reason, setReason] = useState('')
  const [password, setPassword] = useState('')
  const wrong = passwordError(mutation.error)
  return (
    <Form
      busy={mutation.isPending}
      error={wrong === undefined ? mutation.error : null}
      disabled={reason.trim() === '' || password === ''}
      submitLabel={submitLabel}
      submitProps={{ color: 'red' }}
      onCancel={onCancel}
      onSubmit={() => mutation.mutate({ reason: reason.trim(), password })}
    >
      {children}
      <TextInput
        label={t('lost.reason')}
        description={reasonHint ?? t('lost.reasonHint')}
        name="reason"
        maxLength={300}
        required
        data-autofocus
        value={reason}
        onChange={(event) => setReason(event.currentTarget.value)}
      />
      <PasswordInput
        label={t('lost.password')}
        name="password"
        autoComplete="current-password"
        required
        value={password}
        error={wrong}
        onChange={(event) => setPassword(event.currentTarget.value)}
      />
    </Form>
  )
}
