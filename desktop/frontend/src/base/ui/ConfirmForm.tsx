// Confirms something that can't be undone, with a reason and the administrator's password.
import { Button, Input, TextInput } from '@mantine/core'
import { useState, type ReactNode } from 'react'
import { PasswordInput } from './literal'
import { asProblem } from '../api/problem'
import { useWords } from '../i18n'
import { Form } from './Form'
import { useSessionControl } from './session'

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
      <OwnPassword value={password} onChange={setPassword} error={wrong} />
    </Form>
  )
}

type PasswordProps = {
  value: string
  onChange: (value: string) => void
  error?: string | undefined
  /** It is the first thing that its form asks. */
  first?: boolean
}

/** Asks for the officer's password again. One who has none yet sets it from here. */
export function OwnPassword({ value, onChange, error, first }: PasswordProps) {
  const { t } = useWords()
  const control = useSessionControl()
  if (control?.session.passwordSet === false)
    return (
      <Input.Wrapper label={t('lost.password')} labelElement="div" required>
        <div>
          <Button variant="default" mt={4} onClick={control.askPassword} data-autofocus={first}>
            {t('lost.setPassword')}
          </Button>
        </div>
      </Input.Wrapper>
    )
  return (
    <PasswordInput
      label={t('lost.password')}
      name="password"
      autoComplete="current-password"
      required
      autoFocus={first}
      data-autofocus={first}
      value={value}
      error={error}
      onChange={(event) => onChange(event.currentTarget.value)}
    />
  )
}
