// How a PC's saves travel while its office's main machine is away, in words.
import type { NodeState } from '../../base/api/types'
import type { Translate } from '../../base/i18n'
import type { networkTexts } from './texts'

type MainAway = NonNullable<NodeState['main_away']>

/** It is empty for a PC that can't call the province itself. */
export function sendingText(
  { sending, records_only: recordsOnly, hours = [] }: MainAway,
  t: Translate<typeof networkTexts>,
): string {
  if (sending === 'none') return ''
  const how = t(`mainAway.${sending}`, { hours: hours.join(', ') })
  return recordsOnly && sending === 'direct' ? `${how} ${t('mainAway.recordsOnly')}` : how
}
