// What figures cover: as of when, and which machines are missing since when.
import type { ReactNode } from 'react'
import { sentences, useChangeWords } from './changeWords'
import { useCountryCover } from './Cover'
import { showDate, showMoment } from '../../base/format/time'
import type { Translate } from '../../base/i18n'
import { ShortMark } from '../dossiers/portal/ShortLists'
import { Gaps } from './Coverage'
import { useRollbackDoubt } from '../../machine/recovery/rollback/useRollback'
import css from './kpi.module.css'
import { FigureTopic } from './FigureTopic'
import { Method, Topic } from './Method'
import { recent } from './queries'
import { isShortened, showPeriod } from './periods'
import type { Card, Explanation, Period, Question, Reach } from './calls'
import type { overviewTexts } from './texts'

function missingText(
  { name, connected, heard_ms: heard, unsent }: Reach['missing'][number],
  t: Translate<typeof overviewTexts>,
): string {
  const since = connected
    ? t('figures.reach.sending', { name })
    : heard === null
      ? t('figures.reach.never', { name })
      : t('figures.reach.silent', { name, at: showMoment(heard) })
  return unsent ? `${since} (${t('figures.reach.unsent', { n: unsent })})` : since
}

/** Returns what makes all of a page's figures incomplete or outdated, in sentences. */
export function useLacks(reach: Reach, directed = false): string[] {
  const { t } = useChangeWords()
  const { coverage, missing, unsent, unread } = reach
  const doubt = useRollbackDoubt()
  const country = useCountryCover(reach, directed)
  const gaps = coverage?.gaps.length ?? 0
  return [
    doubt,
    country && !country.complete && country.line,
    ...(country && !country.complete ? country.caveats : []),
    gaps > 0 && t('figures.coverage.lacking', { n: gaps }),
    !country &&
      !coverage &&
      missing.length > 0 &&
      sentences(
        `${missing.map((machine) => missingText(machine, t)).join('; ')}.`,
        unsent > 0 && t('figures.reach.bounds', { n: unsent }),
        t('figures.reach.since'),
      ),
    unread > 0 && t('figures.reach.unread', { n: unread }),
    reach.records_begin !== undefined && t('figures.reach.recordsBegin', { day: showDate(reach.records_begin) }),
  ].filter((lack) => typeof lack === 'string')
}

type Props = {
  reach: Reach
  cards?: Card[]
  /** The id of the card that she came from, at which the method opens. */
  chosen?: string | undefined
  question?: Question
  explained?: Explanation
  directed?: boolean
  shortNames?: boolean
  /** The line stands far from the numbers, so the page shows the mark for short lists itself. */
  apart?: boolean
  compared?: { period: Period; before: Period }
  /** Further `Topic`s. */
  children?: ReactNode
}

/** Stands beside a page's title. A province and the centre count communes, and an office its own machines. */
export function ReachLine(props: Props) {
  const { reach, cards = [], chosen, question = recent, explained, directed = false, compared, children } = props
  const { t, label, bounds } = useChangeWords()
  const { coverage, machines, missing, unread, undecided = 0 } = reach
  const mergers = reach.mergers ?? []
  const doubt = useRollbackDoubt()
  const country = useCountryCover(reach, directed)
  const lacks = useLacks(reach, directed)
  const at = showMoment(reach.as_of_ms)
  const all = coverage?.communes ?? machines
  const lacking = (coverage?.gaps ?? missing).length
  const counts = { at, n: all - lacking, all }
  // While there is a doubt, as after a restore, nothing is called complete.
  const line = coverage
    ? `${t(doubt ? 'rollback.communes' : 'figures.coverage.line', counts)}. ${t('figures.coverage.asOf', { at })}`
    : t(doubt ? 'rollback.machines' : 'figures.reach.asOf', counts)
  const short = coverage
    ? t(doubt ? 'rollback.communes' : 'figures.coverage.short', counts)
    : !doubt && all > 1 && t('figures.reach.short', counts)
  const hasCaveat = ({ now, unit, usual }: Card) => Boolean(bounds(now, unit)) || Boolean(usual?.direction)
  const topicOf = (card: Card) => (
    <FigureTopic
      key={card.id}
      card={card}
      open={card.id === chosen}
      question={question}
      short={props.shortNames === true}
      explained={explained}
    />
  )
  const caveats = [
    ...lacks,
    ...(reach.short_sources ?? []).map(({ says }) => label(says)),
    undecided > 0 && t('figures.reach.undecided', { n: undecided }),
    mergers.length > 0 && sentences(...mergers.map(label), t('mergers.regrouped')),
  ]
  // The communes with gaps have a topic of their own.
  const ofGaps = t('figures.coverage.lacking', { n: lacking })
  const complete = !doubt && (country?.complete ?? lacking + unread === 0)
  const dates = compared && { period: showPeriod(compared.period), before: showPeriod(compared.before) }
  const running = dates && isShortened(compared.before, compared.period)
  const periods = dates && sentences(t('figures.compared', dates), running && t('figures.sameDays', dates))
  return (
    <div className={css.reach} data-coverage={complete ? 'complete' : 'incomplete'}>
      <span title={country?.line ?? line}>{country?.short ?? short}</span>
      {props.apart !== true && <ShortMark sources={reach.short_sources} />}
      <Method marked={caveats.some(Boolean) || cards.some(hasCaveat)}>
        {cards.filter(({ id }) => id === chosen).map(topicOf)}
        <Topic title={t('figures.topics.reach')} value={country?.short} open={!country || chosen === undefined}>
          <ul className={css.facts}>
            {[...new Set([country?.line ?? line, ...(country?.caveats ?? []), periods, ...caveats])].map(
              (text) => text && text !== ofGaps && <li key={text}>{text}</li>,
            )}
          </ul>
        </Topic>
        {coverage && lacking > 0 && (
          <div className={css.screenOnly}>
            <Topic title={t('figures.topics.gaps')} value={String(lacking)}>
              <Gaps gaps={coverage.gaps} />
            </Topic>
          </div>
        )}
        {children}
        {[...new Map(cards.map((card) => [card.id, card])).values()].filter(({ id }) => id !== chosen).map(topicOf)}
      </Method>
    </div>
  )
}
