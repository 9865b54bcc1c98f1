// Setting up the second factor: a key for the phone's app, a code that shows it works, and codes to print.
import { Button, Checkbox } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useState } from 'react'
import { LiteralInput, PasswordInput } from '../../../base/ui/literal'
import { useApi } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { Form } from '../../../base/ui/Form'
import { OnPaper } from '../../../base/ui/Paper'
import { useWhose } from './Entrance'
import css from './signin.module.css'
import { signInCalls } from './calls'
import { signInTexts } from './texts'

type Props = {
  secret: string
  /** She has a second factor already, and must give her password to replace it. */
  replacing: boolean
  onDone: () => void
  onCancel: () => void
}

export function Enrolment({ secret, replacing, onDone, onCancel }: Props) {
  const { t } = useWords(signInTexts)
  const api = useApi(signInCalls)
  const [password, setPassword] = useState('')
  const [code, setCode] = useState('')
  const begin = useMutation({ mutationFn: () => api.beginSecondFactor(secret, password), gcTime: 0 })
  const finish = useMutation({ mutationFn: () => api.finishSecondFactor(secret, code), gcTime: 0 })
  if (finish.isSuccess) return <PrintedCodes codes={finish.data.codes} onDone={onDone} />
  if (!begin.isSuccess)
    return (
      <Form
        key="begin"
        onSubmit={() => begin.mutate()}
        mutation={begin}
        submitLabel={t('factor.next')}
        onCancel={onCancel}
      >
        <p>{t(replacing ? 'factor.whyAgain' : 'factor.why')}</p>
        {replacing && (
          <PasswordInput
            label={t('password.current')}
            value={password}
            onChange={(e) => setPassword(e.currentTarget.value)}
            autoComplete="current-password"
            data-autofocus
          />
        )}
      </Form>
    )
  return (
    <Form
      key="finish"
      onSubmit={() => finish.mutate()}
      mutation={finish}
      submitLabel={t('factor.next')}
      onCancel={onCancel}
    >
      <p>{t('factor.scan')}</p>
      <div className={css.key}>
        <img src={begin.data.picture} alt={t('factor.picture')} width={176} height={176} />
        <code data-key>{begin.data.key.replace(/.{4}(?=.)/g, '$& ')}</code>
      </div>
      <LiteralInput
        label={t('factor.appCode')}
        value={code}
        onChange={(e) => setCode(e.currentTarget.value)}
        autoComplete="one-time-code"
        inputMode="numeric"
        maxLength={32}
        autoFocus
      />
    </Form>
  )
}

function PrintedCodes({ codes, onDone }: { codes: string[]; onDone: () => void }) {
  const { t } = useWords(signInTexts)
  const api = useApi()
  const whose = useWhose(api)
  const [kept, setKept] = useState(false)
  const sheet = (
    <>
      <p>{t('factor.printed', { machine: whose ?? '' })}</p>
      <ul className={css.printedCodes}>
        {codes.map((code) => (
          <li key={code}>{code}</li>
        ))}
      </ul>
    </>
  )
  return (
    <Form
      onSubmit={onDone}
      disabled={!kept}
      submitLabel={t('factor.next')}
      actions={
        <Button variant="default" onClick={() => window.print()} autoFocus>
          {t('factor.print')}
        </Button>
      }
    >
      {sheet}
      <OnPaper upright>{sheet}</OnPaper>
      <Checkbox label={t('factor.kept')} checked={kept} onChange={(e) => setKept(e.currentTarget.checked)} />
    </Form>
  )
}
