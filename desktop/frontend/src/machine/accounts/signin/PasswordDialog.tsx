// Setting a password after a one-time sign-in, or changing it.
import { useMutation } from '@tanstack/react-query'
import { useState, type ReactNode } from 'react'
import { PasswordInput } from '../../../base/ui/literal'
import { useApi } from '../../../base/api/queries'
import { useNotice } from '../../../base/ui/notices'
import { useWords } from '../../../base/i18n'
import { countCharacters } from '../../../base/schema/fields'
import { Dialog } from '../../../base/ui/Dialog'
import { Form } from '../../../base/ui/Form'
import { DraftsOnOtherServers, WhichPassword } from './WhichPassword'
import { signInCalls } from './calls'
import { signInTexts } from './texts'

/** The shortest password that a node takes. */
export const shortestPassword = 8

type Props = { opened: boolean; passwordSet: boolean; onDone: () => void; onLater: () => void }

export function PasswordDialog({ opened, passwordSet, onDone, onLater }: Props) {
  const { t } = useWords(signInTexts)
  const api = useApi(signInCalls)
  const send = (password: string, current: string) => api.setPassword({ password, ...(passwordSet ? { current } : {}) })
  return (
    <Dialog
      opened={opened}
      onClose={onLater}
      title={passwordSet ? t('password.changeTitle') : t('password.offerTitle')}
    >
      <PasswordForm passwordSet={passwordSet} send={send} onDone={onDone} onLater={onLater}>
        <WhichPassword />
        {passwordSet && <DraftsOnOtherServers />}
      </PasswordForm>
    </Dialog>
  )
}

type FormProps = Omit<Props, 'opened'> & {
  send: (password: string, current: string) => Promise<unknown>
  /** Why she must set one now. Without a reason, it can wait. */
  reason?: string
  children?: ReactNode
}

export function PasswordForm({ passwordSet, send, reason, onDone, onLater, children }: FormProps) {
  const { t } = useWords(signInTexts)
  const notice = useNotice()
  const [current, setCurrent] = useState('')
  const [next, setNext] = useState('')
  const [again, setAgain] = useState('')
  const [tried, setTried] = useState(false)
  const short = countCharacters(next) < shortestPassword
  const set = useMutation({
    mutationFn: () => send(next, current),
    onSuccess: () => {
      notice(t('password.done'))
      onDone()
    },
  })
  const submit = () => {
    setTried(true)
    if (!short && next === again) set.mutate()
  }
  return (
    <Form
      onSubmit={submit}
      mutation={set}
      submitLabel={t('password.save')}
      onCancel={onLater}
      cancelLabel={t(passwordSet || reason !== undefined ? 'form.cancel' : 'password.later')}
    >
      {!passwordSet && <p>{reason ?? t('password.offer')}</p>}
      {children}
      {passwordSet && (
        <PasswordInput
          label={t('password.current')}
          value={current}
          onChange={(e) => setCurrent(e.currentTarget.value)}
          autoComplete="current-password"
          data-autofocus
        />
      )}
      <PasswordInput
        label={t('password.next')}
        description={t('password.rule', { min: shortestPassword })}
        error={tried && short ? t('password.short', { min: shortestPassword }) : undefined}
        value={next}
        onChange={(e) => setNext(e.currentTarget.value)}
        autoComplete="new-password"
        data-autofocus={!passwordSet}
        autoFocus={reason !== undefined}
      />
      <PasswordInput
        label={t('password.again')}
        error={tried && !short && next !== again ? t('password.different') : undefined}
        value={again}
        onChange={(e) => setAgain(e.currentTarget.value)}
        autoComplete="new-password"
      />
    </Form>
  )
}
