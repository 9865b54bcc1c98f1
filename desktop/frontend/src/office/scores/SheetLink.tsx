import { Button } from '@mantine/core'
import type { Rec } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { textIn } from '../../base/schema/fields'
import { InHeading } from '../../base/ui/Page'
import { Link } from '../../base/ui/router'
import { scoresPaths } from './paths'
import { periodOf, scoreSteps } from './stored'
import { scoresFirstTexts } from './texts.first'

/** Leads from a stored step to the sheet, which shows its points. It draws nothing for any other record. */
export function SheetLink({ record: { collection, values } }: { record: Rec }) {
  const { t } = useWords(scoresFirstTexts)
  const period = values[scoreSteps.period]
  if (collection !== scoreSteps.register || typeof period !== 'number') return null
  return (
    <InHeading>
      <Button component={Link} to={scoresPaths.scores(periodOf(period), textIn(values, scoreSteps.officer))}>
        {t('scores.toSheet')}
      </Button>
    </InHeading>
  )
}
