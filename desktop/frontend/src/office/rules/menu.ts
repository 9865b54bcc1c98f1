import { useWords } from '../../base/i18n'
import type { MenuRow, MenuContext } from '../../base/ui/menu'
import { rulesPaths } from './paths'
import { rulesFirstTexts } from './texts.first'

export function useMenuRows({ at, may, seat, inProvince }: MenuContext): MenuRow[] {
  const { t } = useWords(rulesFirstTexts)
  return [
    {
      id: 'rules',
      shown: inProvince && (may('read') || may('manage')),
      to: rulesPaths.rules,
      label: t(seat === 'province' ? 'rules.title' : 'rules.titleOffice'),
      hint: t('rules.menuHint'),
      current: at('rules'),
    },
  ]
}
