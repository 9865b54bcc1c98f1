import { Button } from '@mantine/core'
import { useWords } from '../../../base/i18n'
import { Link } from '../../../base/ui/router'
import { hamletQuestionsPaths } from './paths'
import { useAsksHamlets } from './queries'
import { hamletQuestionsFirstTexts } from './texts.first'

/** Leads from another page's heading to the requests, where there can be any. */
export function RequestsLink() {
  const { t } = useWords(hamletQuestionsFirstTexts)
  return (
    useAsksHamlets() && (
      <Button variant="subtle" component={Link} to={hamletQuestionsPaths.requests}>
        {t('hamletQuestions.title')}
      </Button>
    )
  )
}
