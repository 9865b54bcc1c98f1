// An office's alerts about its province: its answers, and what it waits for.
import { useApi, useRights } from '../../base/api/queries'
import { Link, useRoute } from '../../base/ui/router'
import noteCss from '../../base/ui/note.module.css'
import { useWords } from '../../base/i18n'
import { Alert } from '../../base/ui/alerts'
import { ProblemNote } from '../../base/ui/ProblemNote'
import css from './asks.module.css'
import { Due } from './parts'
import { useOfficeAsks, useSend } from './queries'
import { brief, isForPeople } from './words'
import { asksCalls } from './calls'
import { rulesPaths } from '../../office/rules/paths'
import { asksPaths } from './paths'
import { asksTexts } from './texts'

export function FromProvince() {
  const { t } = useWords(asksTexts)
  const { may } = useRights()
  const { page } = useRoute()
  const { data } = useOfficeAsks()
  const read = useSend(useApi(asksCalls).readHelp)
  if (data === undefined) return null
  const answered = data.helps.find(({ state }) => state === 'arrived')
  const [ask, ...more] = data.asks
    .filter(
      ({ open, kind, counts }) =>
        open && (isForPeople(kind) || (kind === 'backup' && may('manage') && 'failed' in counts)),
    )
    .sort((a, b) => a.due.localeCompare(b.due))
  const asked = ask !== undefined && page !== 'asks'
  const ruled = data.unseen_rules > 0 && page !== 'rules'
  return (
    <>
      {answered !== undefined && (
        <Alert tone="plain" title={t('asks.help.answerTo', { text: brief(answered.text) })}>
          <p className={css.said}>
            {answered.answer}{' '}
            <button type="button" className={noteCss.inNote} onClick={() => read.mutate(answered.id)}>
              {t('asks.read')}
            </button>
          </p>
          {read.isError && <ProblemNote error={read.error} />}
        </Alert>
      )}
      {asked && (
        <Alert
          tone="plain"
          count={1 + more.length}
          title={<Link to={asksPaths.asks}>{t(`asks.from.${ask.kind}`)}</Link>}
        >
          <p className={css.said}>
            {brief(ask.text)} {more.length > 0 && t('asks.more', { n: more.length })}
          </p>
          <span className={css.deadline}>
            <Due ask={ask} />
          </span>
        </Alert>
      )}
      {ruled && (
        <Alert tone="plain" title={t('rules.notice')}>
          <Link to={rulesPaths.rules}>{t('rules.unseen', { n: data.unseen_rules })}</Link>
        </Alert>
      )}
    </>
  )
}
