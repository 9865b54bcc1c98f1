// What the province's pages of offices show of questions and requests for help.
import { Link, paths } from '../app/router'
import { useWords } from '../i18n'
import offices from '../offices/offices.module.css'
import { ProblemNote } from '../ui/ProblemNote'
import { AskRows } from './AskRows'
import css from './asks.module.css'
import { HelpRows } from './HelpRows'
import { NewAsk } from './NewAsk'
import { useProvinceAsks, useWaitingAsks } from './queries'

export function Awaited() {
  const { t } = useWords()
  const { asks } = useWaitingAsks()
  return (
    <section className={offices.card}>
      <h2>
        {t('asks.awaited')}
        <span className={css.buttons}>
          <Link to={paths.asks}>{t('asks.all')}</Link>
          <NewAsk communes={[]} />
        </span>
      </h2>
      {asks.length === 0 && <p className={offices.empty}>{t('asks.noneAwaited')}</p>}
      <AskRows asks={asks} />
    </section>
  )
}

/** All that is open in one office, or else the last thing that it was asked. */
export function OfficeAsks({ commune }: { commune: string }) {
  const { t } = useWords()
  const { data, error } = useProvinceAsks(commune)
  const asks = data?.asks.filter(({ open }, i) => open || i < 1) ?? []
  const helps = data?.helps.filter(({ state }) => state !== 'read') ?? []
  return (
    <section className={offices.card}>
      <h2>
        {t('asks.title')}
        <span className={css.buttons}>
          <Link to={paths.asks}>{t('asks.all')}</Link>
          <NewAsk communes={[commune]} />
        </span>
      </h2>
      {error !== null && <ProblemNote error={error} />}
      {data !== undefined && asks.length + helps.length === 0 && (
        <p className={offices.empty}>{t('asks.noneAwaited')}</p>
      )}
      <table className={offices.needs}>
        <tbody>
          <HelpRows helps={helps} />
        </tbody>
      </table>
      <AskRows asks={asks} />
    </section>
  )
}
