// A lost machine of the office is blocked here. Where that isn't possible, the dialog says what to do instead.
import { Button, PasswordInput, TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { asProblem } from '../api/problem'
import { useApi, useWrite } from '../api/queries'
import type { CoveredDevice } from '../api/types'
import { pick, useWords } from '../i18n'
import { Dialog } from '../ui/Dialog'
import { Form } from '../ui/Form'
import { Note } from '../ui/Note'
import { Loaded } from '../ui/Page'

export type Machine = Pick<CoveredDevice, 'device' | 'name'>

export function LostButton({ machine, onClick }: { machine: Machine; onClick: () => void }) {
  const { t } = useWords()
  const label = t('block.open')
  return (
    <Button size="compact-sm" variant="subtle" color="red" aria-label={`${label} ${machine.name}`} onClick={onClick}>
      {label}
    </Button>
  )
}

type Props = { machine: Machine; close: () => void; done: () => void }

export function BlockDialog(props: Props) {
  const { t, language } = useWords()
  const api = useApi()
  const blocking = useQuery({ queryKey: ['blocking'], queryFn: api.blocking })
  return (
    <Dialog onClose={props.close} title={t('block.title', { name: props.machine.name })}>
      <Loaded query={blocking}>
        {({ obstacle }) =>
          obstacle === undefined ? <BlockForm {...props} /> : <Note tone="wait">{pick(obstacle, language)}</Note>
        }
      </Loaded>
    </Dialog>
  )
}

function BlockForm({ machine, close, done }: Props) {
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
        autoFocus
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
