// What an office's page at the province shows of questions and requests for help.
import { Link } from '../../base/ui/router'
import { useWords } from '../../base/i18n'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { AskRows } from './AskRows'
import { HelpRows } from './HelpRows'
import { useProvinceAsks } from './queries'
import { asksPaths } from './paths'
import { asksTexts } from './texts'

/** All that is open in one office, or else the last thing that it was asked. Without either it draws nothing. */
export function OfficeAsks({ commune }: { commune: string }) {
  const { t } = useWords(asksTexts)
  const { data, error } = useProvinceAsks(commune)
  const asks = data?.asks.filter(({ open }, i) => open || i < 1) ?? []
  const helps = data?.helps.filter(({ state }) => state !== 'read') ?? []
  if (error === null && asks.length + helps.length === 0) return null
  return (
    <Card flush title={t('asks.title')} aside={<Link to={asksPaths.asks}>{t('asks.all')}</Link>}>
      {error !== null && <ProblemNote error={error} />}
      <HelpRows helps={helps} />
      <AskRows asks={asks} />
    </Card>
  )
}
