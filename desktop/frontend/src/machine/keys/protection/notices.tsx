// What an unprotected machine says about itself: a quiet line in the menu, and a question to its administrator.
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useRights } from '../../../base/api/queries'
import { navigate, paths } from '../../../base/ui/router'
import { useWords } from '../../../base/i18n'
import { FormDialog } from '../../../base/ui/Form'
import { usePractice } from '../../../base/ui/PracticeMark'
import { useSession } from '../../../base/ui/session'
import { protectionCalls } from './calls'
import { protectionFirstTexts } from './texts.first'

const lookMs = 5 * 60_000

export function useProtection() {
  const api = useApi(protectionCalls)
  return useQuery({
    queryKey: ['protection'],
    queryFn: api.protection,
    refetchInterval: lookMs,
    staleTime: lookMs / 10,
  })
}

/** Whether this machine holds real data without being protected. Undefined until that is known. */
export function useLacksProtection() {
  const status = useProtection().data
  const isPractice = usePractice()
  return isPractice === undefined ? undefined : status && !status.protected && !isPractice
}

export function NotForRealData() {
  const { t } = useWords(protectionFirstTexts)
  return useLacksProtection() === true && <small>{t('protect.unprotected')}</small>
}

/** Holds the start of the secret of the session in which she has answered, so that a reload doesn't ask again. */
const answeredKey = 'vungxa.protectionOffered'

/** Leads an administrator to protection, once after each sign-in. */
export function ProtectionOffer() {
  const { t } = useWords(protectionFirstTexts)
  const session = useSession().session.secret.slice(0, 6)
  const [answered, setAnswered] = useState(() => sessionStorage.getItem(answeredKey))
  const manages = useRights().may('manage')
  if (useLacksProtection() !== true || !manages || answered === session) return null
  const close = () => {
    sessionStorage.setItem(answeredKey, session)
    setAnswered(session)
  }
  const begin = () => {
    close()
    navigate(paths.setting('keys'))
  }
  return (
    <FormDialog
      title={t('protect.offer.title')}
      onSubmit={begin}
      submitLabel={t('protect.protect')}
      submitProps={{ 'data-autofocus': true }}
      onClose={close}
      cancelLabel={t('protect.offer.later')}
    >
      <p>{t('protect.offer.why')}</p>
    </FormDialog>
  )
}
