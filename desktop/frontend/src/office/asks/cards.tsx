// What an office's page at the province shows of questions and requests for help.
import { Link } from '../../base/ui/router'
import { useWords } from '../../base/i18n'
import offices from '../../server/watch/offices.module.css'
import { Card } from '../../base/ui/Page'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { AskRows } from './AskRows'
import css from './asks.module.css'
import { HelpRows } from './HelpRows'
import { NewAsk } from './NewAsk'
import { useProvinceAsks } from './queries'
import { asksPaths } from './paths'
import { asksTexts } from './texts'

/** All that is open in one office, or else the last thing that it was asked. */
export function OfficeAsks({ commune }: { commune: string }) {
  const { t } = useWords(asksTexts)
  const { data, error } = useProvinceAsks(commune)
  const asks = data?.asks.filter(({ open }, i) => open || i < 1) ?? []
  const helps = data?.helps.filter(({ state }) => state !== 'read') ?? []
  return (
    <Card
      flush
      title={t('asks.title')}
      aside={
        <span className={css.buttons}>
          <Link to={asksPaths.asks}>{t('asks.all')}</Link>
          <NewAsk communes={[commune]} />
        </span>
      }
    >
      {error !== null && <ProblemNote error={error} />}
      {data !== undefined && asks.length + helps.length === 0 && (
        <p className={offices.empty}>{t('asks.noneAwaited')}</p>
      )}
      <HelpRows helps={helps} />
      <AskRows asks={asks} />
    </Card>
  )
}
