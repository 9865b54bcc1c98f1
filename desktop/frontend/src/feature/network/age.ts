// How long something has waited, in words.
import { age } from '../../base/format/time'
import type { Translate } from '../../base/i18n'
import type { networkTexts } from './texts'

export function ageText(fromMs: number, nowMs: number, t: Translate<typeof networkTexts>): string {
  const { unit, count } = age(fromMs, nowMs)
  return unit === 'now' ? t('age.now') : t(`age.${unit}`, { count })
}
