// Says how many attachments the province lacks, and names the allowance if they wait for it.
import { showCount } from '../../base/format/number'
import { useWords } from '../../base/i18n'
import { useAllowance } from '../../peers/allowance/useAllowance'
import { networkTexts } from './texts'

export function UnsentFiles({ count }: { count: number }) {
  const { t, language } = useWords(networkTexts)
  const { data } = useAllowance()
  const isLow = data !== undefined && (data.low || data.main_low)
  return t(isLow ? 'allowance.unsent' : 'files.unsent', { n: showCount(count, language) })
}
