// Amounts of đồng on screen.
import type { Value } from '../../../../base/api/types'
import { showCount } from '../../../../base/format/number'
import { useWords } from '../../../../base/i18n'
import { copiesTexts } from './texts'

export function useMoney() {
  const { t, language } = useWords(copiesTexts)
  /** For a column whose head says what it is. */
  const bare = (amount: Value | undefined) => (typeof amount === 'number' ? showCount(amount, language) : '')
  return { bare, money: (amount: number) => t('copies.money', { amount: bare(amount) }) }
}
