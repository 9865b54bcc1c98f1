import { useWords } from '../../../base/i18n'
import type { MenuContext, MenuRow } from '../../../base/ui/menu'
import { booksPaths } from './paths'
import { booksFirstTexts } from './texts.first'

export function useMenuRows({ at, hasToday }: MenuContext): MenuRow[] {
  const { t } = useWords(booksFirstTexts)
  const words = { label: t('books.yearEnd'), hint: t('books.yearEndHint') }
  return [{ id: 'yearEnd', shown: hasToday, to: booksPaths.yearEnd(), ...words, current: at('yearEnd') }]
}
