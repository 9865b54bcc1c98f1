import { useWords } from '../../base/i18n'
import { recordTexts } from './texts'

/** Follows a time that comes from a wrong or doubted clock. */
export function UncertainTime({ uncertain }: { uncertain: boolean | undefined }) {
  const { t } = useWords(recordTexts)
  return uncertain === true ? <em> ({t('history.uncertain')})</em> : null
}
