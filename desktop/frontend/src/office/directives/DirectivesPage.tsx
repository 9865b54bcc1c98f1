import { Button } from '@mantine/core'
import { useState, type ReactNode } from 'react'
import { Link, paths } from '../../base/ui/router'
import { showDate } from '../../base/format/time'
import { dotted } from '../../base/format/text'
import { useAtCentre } from '../../feature/network/level'
import css from '../overview/kpi.module.css'
import { showPeriod } from '../overview/periods'
import { Awaited, Panel, Sheet } from '../overview/Sheet'
import { useFigureWords } from '../overview/words'
import { IssueButton } from './IssueDialog'
import type { Directive } from './calls'
import { useDirectives } from './queries'
import { todayTexts } from '../reception/today/texts'
import { directivesFirstTexts } from './texts.first'
import { directivesTexts } from './texts'

const page = 25

export function DirectivesPage() {
  const { t } = useFigureWords(directivesFirstTexts, todayTexts)
  const [limit, setLimit] = useState(page)
  const more = useDirectives(limit).data?.directives.length === limit
  return (
    <Sheet title={t('directives.title')} tools={<IssueButton question={{}} />}>
      <DirectiveList limit={limit} />
      {more && (
        <Button variant="default" onClick={() => setLimit(limit + page)}>
          {t('today.more')}
        </Button>
      )}
    </Sheet>
  )
}

export function DirectiveList({ limit, aside }: { limit: number; aside?: ReactNode }) {
  const { t } = useFigureWords(directivesTexts)
  const list = useDirectives(limit)
  return (
    <Panel title={t('directives.results')} aside={aside}>
      <Awaited query={list} />
      {list.data?.directives.length === 0 && <p className={css.remark}>{t('directives.none')}</p>}
      <ul className={css.rows}>
        {list.data?.directives.map((directive) => (
          <Row key={directive.id} directive={directive} />
        ))}
      </ul>
    </Panel>
  )
}

function Row({ directive }: { directive: Directive }) {
  const { t, label, amount } = useFigureWords(directivesTexts)
  const atCentre = useAtCentre()
  const { copies, early, withdrawn, before, after } = directive
  const [effect] = directive.effects
  const sum = (of: 'tasks' | 'done') => copies.reduce((total, copy) => total + copy[of], 0)
  // A copy without a record is a restored server's guess: the directive may never have gone to that commune.
  const waiting =
    !atCentre && withdrawn === '' && directive.collection === 'province_directives'
      ? copies.filter((copy) => copy.record !== '' && copy.acknowledged_ms === null).length
      : 0
  const facts = [
    directive.from_centre && t('relay.origin'),
    t('directives.issuedOn', { day: showDate(directive.issued) }),
    sum('tasks') > 0 && t('directives.tasks', { n: sum('tasks'), done: sum('done') }),
    withdrawn && t('directives.withdrawn', { day: showDate(withdrawn) }),
  ]
  const moved = (of: NonNullable<typeof effect>['directed']) =>
    effect && `${amount(of.before, effect.figure.unit)} → ${amount(of.after, effect.figure.unit)}`
  return (
    <li>
      <div className={css.what}>
        <Link to={paths.record(directive.collection, directive.id)}>{directive.text}</Link>
        <small>
          {dotted(...facts)}
          {waiting > 0 && ' · '}
          {waiting > 0 && (
            <b data-tone="fair">
              {copies.length > 1
                ? t('directives.waitingAt', { n: waiting })
                : t(directive.from_centre ? 'relay.unconfirmed' : 'directives.waiting')}
            </b>
          )}
        </small>
        {effect && (
          <div>
            <small>
              {t('directives.measured', {
                name: label(effect.figure.label),
                periods: (early ? [before] : [before, after]).map(showPeriod).join(' → '),
              })}
            </small>
          </div>
        )}
      </div>
      {effect && (
        <div className={css.number}>
          <b>
            {early
              ? t('directives.baselineIs', { value: amount(effect.directed.before, effect.figure.unit) })
              : moved(effect.directed)}
          </b>
          <small>
            {early
              ? t('directives.early')
              : effect.others && t('directives.elsewhere', { moved: moved(effect.others) })}
          </small>
        </div>
      )}
    </li>
  )
}
