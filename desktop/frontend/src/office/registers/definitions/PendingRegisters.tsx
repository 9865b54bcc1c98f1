// Alerts about records that this machine holds but can't show yet, and versions of a register that it can't use.
import { useRights } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { Alert } from '../../../base/ui/alerts'
import { usePendingRegisters } from './queries'
import { definitionsFirstTexts } from './texts.first'

export function PendingRegisters() {
  const { t } = useWords(definitionsFirstTexts)
  const { may } = useRights()
  const pending = usePendingRegisters().data
  if (pending === undefined) return null
  const waiting = pending.waiting.filter(({ province }) => province).reduce((sum, { records }) => sum + records, 0)
  // Only an administrator can do anything about an overlay, or about a newer program's collections.
  const foreign = may('manage') ? pending.waiting.filter(({ province }) => !province) : []
  return (
    <>
      {pending.unusable.map(({ id, label, version, using, too_old }) => (
        <Alert key={id} tone="wait">
          <p>
            {t(too_old ? 'definitions.pending.tooOld' : 'definitions.pending.failed', { label, version })}{' '}
            {using > 0 && t('definitions.pending.goesOn', { version: using })}
          </p>
        </Alert>
      ))}
      {waiting > 0 && <Alert tone="wait">{t('definitions.pending.waiting', { n: waiting })}</Alert>}
      {foreign.length > 0 && (
        <Alert tone="plain">
          {t('definitions.pending.foreign', {
            names: foreign.map(({ id, records }) => `${id} (${records})`).join(', '),
          })}
        </Alert>
      )}
    </>
  )
}
