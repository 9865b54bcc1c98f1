// A lost machine of the office is blocked here.
import { PasswordInput, TextInput } from '@mantine/core'
import { useState } from 'react'
import { asProblem } from '../api/problem'
import { useApi, useWrite } from '../api/queries'
import type { CoveredDevice } from '../api/types'
import { useWords } from '../i18n'
import { Form } from '../ui/Form'

type Machine = Pick<CoveredDevice, 'device' | 'name'>

type Props = { machine: Machine; close: () => void; done: () => void }

export function BlockForm({ machine, close, done }: Props) {
  const { t } = useWords()
  const api = useApi()
  const [reason, setReason] = useState('')
  const [password, setPassword] = useState('')
  const block = useWrite(
    ['office', 'machines'],
    () => api.blockMachine(machine.device, { reason: reason.trim(), password }),
    { onSuccess: done },
  )
  const wrong = block.isError
    ? asProblem(block.error).errors.find(({ location }) => location === 'password')?.message
    : undefined
  return (
    <Form
      busy={block.isPending}
      error={wrong === undefined ? block.error : null}
      disabled={reason.trim() === '' || password === ''}
      submitLabel={t('block.submit')}
      submitProps={{ color: 'red' }}
      onCancel={close}
      onSubmit={() => block.mutate()}
    >
      <p>{t('block.effect')}</p>
      <p>{t('block.limits')}</p>
      <p>{t('lost.forGood')}</p>
      <TextInput
        label={t('lost.reason')}
        description={t('lost.reasonHint')}
        name="reason"
        maxLength={300}
        required
        value={reason}
        onChange={(e) => setReason(e.currentTarget.value)}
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
