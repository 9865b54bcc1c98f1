import { useWords } from '../../base/i18n'
import type { MenuRow, MenuContext } from '../../base/ui/menu'
import { useAwaitedDirectives } from './awaited'
import { directivesPaths } from './paths'
import { directivesFirstTexts } from './texts.first'

export function useMenuRows({ at, open, may, seat }: MenuContext): MenuRow[] {
  const { t } = useWords(directivesFirstTexts)
  const hasReceived = Boolean(useAwaitedDirectives().data?.received)
  return [
    {
      id: 'directives',
      shown: may('figures') && (may('read') || seat !== 'province'),
      ...(hasReceived && { later: false }), // The province may direct an office in any phase.
      to: directivesPaths.directives,
      label: t('directives.title'),
      hint: t('other.directivesHint'),
      current: at('directives') || open?.endsWith('directives') === true,
    },
  ]
}
