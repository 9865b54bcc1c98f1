import { useWords } from '../../../base/i18n'
import type { MenuContext, MenuRow } from '../../../base/ui/menu'
import { hamletQuestionsPaths } from './paths'
import { useAsksHamlets } from './queries'
import { hamletQuestionsFirstTexts } from './texts.first'

export function useMenuRows({ at }: MenuContext): MenuRow[] {
  const label = useWords(hamletQuestionsFirstTexts).t('hamletQuestions.title')
  const id = 'hamletQuestions'
  return [{ id, shown: useAsksHamlets(), to: hamletQuestionsPaths.requests, label, current: at(id) }]
}
