import { useWords } from '../../base/i18n'

/** Follows a time that comes from a wrong or doubted clock. */
export function UncertainTime({ uncertain }: { uncertain: boolean | undefined }) {
  const { t } = useWords()
  return uncertain === true ? <em> ({t('history.uncertain')})</em> : null
}
