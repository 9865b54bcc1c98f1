// No password works on all machines of an office. An officer is told so before she needs the second one.
import { useQuery } from '@tanstack/react-query'
import { useApi, useRights } from '../../../base/api/queries'
import { useSetting } from '../../../base/api/settings'
import type { Session } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { Alert } from '../../../base/ui/alerts'
import { passwordsCalls } from '../passwords/calls'
import { signInCalls } from './calls'
import { signInTexts } from './texts'

/** Says where the password that she is setting won't work. A session that owes a step can't list the machines. */
export function SecondPassword({ session }: { session: Session }) {
  const { t } = useWords(signInTexts)
  const atOffice = useQuery({ queryKey: ['at-office'], queryFn: useApi(signInCalls).atOffice }).data
  const who = session.rights.includes('manage') ? 'administrator' : 'officer'
  if (session.shared === true) return <p>{t(`secondPassword.own.${who}`)}</p>
  if (atOffice !== true || session.reused === true) return null
  return (
    <p>
      {t('secondPassword.onlyHere')} {t(`secondPassword.how.${who}`)}
    </p>
  )
}

/** Reminds an officer without a shared password, once another PC takes them. */
export function SharedPasswordAlert() {
  const { t } = useWords(signInTexts)
  const who = useRights().may('manage') ? 'administrator' : 'officer'
  const state = useSetting(passwordsCalls, 'sharedPasswords').data
  if (state?.passwords !== 0 || !state.machines.some(({ here, shared }) => shared && !here)) return null
  return (
    <Alert tone="plain" title={t('secondPassword.lacking')}>
      {t(`secondPassword.slip.${who}`)}
    </Alert>
  )
}
