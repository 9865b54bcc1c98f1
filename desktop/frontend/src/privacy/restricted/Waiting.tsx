// The machines that may still hold a restricted record as it was before it was encrypted.
import type { Schemas } from '../../base/api/calls'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { restrictedFirstTexts } from './texts.first'

export function Waiting({ machines }: { machines: Schemas['HoldingMachine'][] }) {
  const { t } = useWords(restrictedFirstTexts)
  if (machines.length === 0) return null
  const names = machines.map(({ name, lost, program }) => {
    if (lost) return t('restricted.waitingLost', { name })
    return program === undefined ? name : t('restricted.waitingProgram', { name, program })
  })
  return (
    <Note tone="wait" title={t('restricted.waiting')}>
      {names.join(', ')}. {t('restricted.waitingHint')}
    </Note>
  )
}
