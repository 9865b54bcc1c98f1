import { useWords } from '../../base/i18n'
import type { MenuRow, MenuContext } from '../../base/ui/menu'
import { useKeepsScores } from './waiting'
import { scoresPaths } from './paths'
import { scoresFirstTexts } from './texts.first'

export function useMenuRows({ at, may, seat, inProvince }: MenuContext): MenuRow[] {
  const { t } = useWords(scoresFirstTexts)
  const keepsScores = useKeepsScores()
  return [
    {
      id: 'scores',
      shown: keepsScores && (seat === 'province' ? inProvince && may('figures') : may('read') || may('manage')),
      to: scoresPaths.scores(),
      label: t('scores.title'),
      hint: t('scores.menuHint'),
      current: at('scores'),
    },
  ]
}
