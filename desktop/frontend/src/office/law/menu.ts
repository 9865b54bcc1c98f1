import { useWords } from '../../base/i18n'
import type { MenuContext, MenuRow } from '../../base/ui/menu'
import { lawPaths } from './paths'
import { lawFirstTexts } from './texts.first'

export function useMenuRows({ at }: MenuContext): MenuRow[] {
  const { t } = useWords(lawFirstTexts)
  return [{ id: 'law', shown: true, to: lawPaths.law, label: t('law.title'), hint: t('law.hint'), current: at('law') }]
}
