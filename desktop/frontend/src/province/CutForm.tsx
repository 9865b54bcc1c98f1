// Revokes a machine, after a reason and the administrator's password.
import { PasswordInput, TextInput } from '@mantine/core'
import { useState } from 'react'
import { asProblem } from '../api/problem'
import { useApi, useWrite } from '../api/queries'
import type { Revoked } from '../api/types'
import { useWords } from '../i18n'
import { Form } from '../ui/Form'

type CutProps = { machine: { device: string }; done: (revoked: Revoked) => void; cancel?: () => void }

export function CutForm({ machine, done, cancel }: CutProps) {
  const { t } = useWords()
  const api = useApi()
  const [reason, setReason] = useState('')
  const [password, setPassword] = useState('')
  const revoke = useWrite(
    ['province', 'machines'],
    () => api.revoke({ machine: machine.device, reason: reason.trim(), password }),
    { onSuccess: done },
  )
  const wrong = revoke.isError
    ? asProblem(revoke.error).errors.find(({ location }) => location === 'password')?.message
    : undefined
  return (
    <Form
      busy={revoke.isPending}
      error={wrong === undefined ? revoke.error : null}
      disabled={reason.trim() === '' || password === ''}
      submitLabel={t('lost.submit')}
      submitProps={{ color: 'red' }}
      onCancel={cancel}
      onSubmit={() => revoke.mutate()}
    >
      <p>{t('lost.effect')}</p>
      <p>{t('lost.later')}</p>
      <p>{t('lost.forGood')}</p>
      <TextInput
        label={t('lost.reason')}
        description={t('lost.reasonHint')}
        name="reason"
        maxLength={300}
        required
        value={reason}
        onChange={(e) => setReason(e.currentTarget.value)}
        data-autofocus
      />
      <PasswordInput
        label={t('lost.password')}
        name="password"
        autoComplete="current-password"
        required
        value={password}
        error={wrong}
        onChange={(e) => setPassword(e.currentTarget.value)}
      />
    </Form>
  )
}
