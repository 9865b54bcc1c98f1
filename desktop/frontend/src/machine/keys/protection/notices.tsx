// What an unprotected machine says about itself: a quiet line in the menu, and an alert once someone asks for protection.
import { useQuery } from '@tanstack/react-query'
import { useApi, useRights } from '../../../base/api/queries'
import { Link, paths } from '../../../base/ui/router'
import { useWords } from '../../../base/i18n'
import { Alert } from '../../../base/ui/alerts'
import { useIsPractice } from '../../../base/ui/PracticeMark'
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

export function NotForRealData() {
  const { t } = useWords(protectionFirstTexts)
  const status = useProtection().data
  const isPractice = useIsPractice()
  return status?.protected === false && !isPractice && <small>{t('protect.unprotected')}</small>
}

export function ProtectionAsked() {
  const { t } = useWords(protectionFirstTexts)
  const askedBy = useProtection().data?.asked_by
  const { may } = useRights()
  if (askedBy === undefined) return null
  return (
    <Alert tone="wait">
      <p>
        {t(`protect.asked.${askedBy}`)}{' '}
        {may('manage') ? (
          <Link to={paths.setting('keys')}>{t('protect.protect')}</Link>
        ) : (
          t('protect.asked.tellAdministrator')
        )}
      </p>
    </Alert>
  )
}
