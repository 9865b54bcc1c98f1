// What a protected machine asks for between a code or a password and the first page.
import { useMutation } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { LiteralInput } from '../../../base/ui/literal'
import { useApi } from '../../../base/api/queries'
import type { SignedIn } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { Form } from '../../../base/ui/Form'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Enrolment } from './Enrolment'
import { Entrance } from './Entrance'
import { PasswordForm } from './PasswordDialog'
import { SecondPassword } from './SecondPassword'
import css from './signin.module.css'
import { signInCalls } from './calls'
import { signInTexts } from './texts'

type Props = {
  pending: SignedIn
  /** The session is from before the page was loaded again, so the node may have seen its step completed. */
  reloaded: boolean
  /** Gets the session after each step. It may owe another one. */
  onStep: (signedIn: SignedIn) => void
  onCancel: () => void
}

export function Steps({ pending, reloaded, onStep, onCancel }: Props) {
  const { t } = useWords(signInTexts)
  const api = useApi(signInCalls)
  const { secret, next_step: step = 'password' } = pending
  const next = useMutation({
    mutationFn: () => api.sessionOf(secret),
    onSuccess: (session) => onStep({ ...session, secret }),
  })
  const { mutate: askForStep } = next
  const done = () => askForStep()
  useEffect(() => {
    if (reloaded) askForStep()
  }, [reloaded, askForStep])
  return (
    <Entrance topic="office/signing-in" title={t(`steps.${step}`)} wide={step === 'enrol'}>
      <b>{pending.officer.name}</b>
      {step === 'second_factor' && <SecondFactorForm secret={secret} onDone={done} onCancel={onCancel} />}
      {step === 'password' && (
        <PasswordForm
          passwordSet={false}
          reason={t(`steps.${whyPassword(pending)}`)}
          send={(password) => api.setFirstPassword(secret, password)}
          onDone={done}
          onLater={onCancel}
        >
          <SecondPassword session={pending} />
        </PasswordForm>
      )}
      {step === 'enrol' && <Enrolment secret={secret} replacing={false} onDone={done} onCancel={onCancel} />}
      {next.isError && <ProblemNote error={next.error} />}
    </Entrance>
  )
}

function whyPassword({ shared, reused, by_code }: SignedIn) {
  if (shared === true) return 'passwordBySlip'
  if (reused === true) return 'passwordReused'
  return by_code ? 'passwordByCode' : 'passwordCommon'
}

function SecondFactorForm({ secret, onDone, onCancel }: { secret: string; onDone: () => void; onCancel: () => void }) {
  const { t } = useWords(signInTexts)
  const api = useApi(signInCalls)
  const [code, setCode] = useState('')
  const verify = useMutation({ mutationFn: () => api.verifySecondFactor(secret, code), onSuccess: onDone })
  return (
    <Form
      onSubmit={() => verify.mutate()}
      mutation={verify}
      errorTitle={t('signIn.failed')}
      submitLabel={t('signIn.submit')}
      onCancel={onCancel}
    >
      <LiteralInput
        label={t('factor.code')}
        value={code}
        onChange={(e) => setCode(e.currentTarget.value)}
        autoComplete="one-time-code"
        maxLength={32}
        autoFocus
      />
      <p className={css.hint}>{t('factor.lost')}</p>
    </Form>
  )
}
