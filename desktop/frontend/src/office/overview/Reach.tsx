// What figures cover: as of when, and which machines are missing since when.
import { Caveats } from './Caveats'
import { sentences, useChangeWords } from './changeWords'
import { useCountryCover } from './Cover'
import { showDate, showDay, showMoment } from '../../base/format/time'
import type { Translate } from '../../base/i18n'
import { GapsButton } from './Coverage'
import { useRollbackDoubt } from '../../machine/rollback/useRollback'
import css from './kpi.module.css'
import { isShortened, showPeriod } from './periods'
import type { Card, Period, Reach } from './calls'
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

type Props = { reach: Reach; cards?: Card[]; directed?: boolean; compared?: { period: Period; before: Period } }

/** A province counts communes, the centre provinces, and an office its own machines. */
export function ReachLine({ reach, cards = [], directed = false, compared }: Props) {
  const { t, label, bounds, judgedValue, direction } = useChangeWords()
  const { cover, coverage, machines, missing, unsent, unread, undecided = 0 } = reach
  const mergers = reach.mergers ?? []
  const doubt = useRollbackDoubt()
  const country = useCountryCover(reach, directed)
  const at = showMoment(reach.as_of_ms)
  const all = coverage?.communes ?? machines
  const lacking = (coverage?.gaps ?? missing).length
  const counts = { at, n: all - lacking, all }
  // While there is a doubt, as after a restore, nothing is called complete.
  const line = coverage
    ? t(doubt ? 'rollback.communes' : 'figures.coverage.line', counts)
    : t(doubt ? 'rollback.machines' : 'figures.reach.asOf', counts)
  const ofCard = (card: Card) => {
    const { usual } = card
    const value = usual !== undefined && usual.direction !== 0 && judgedValue(usual, card)
    const said = [bounds(card.now, card.unit), usual && value && `${value}, ${direction(usual)}`].filter(Boolean)
    return said.length > 0 && `${label(card.label)} – ${said.join('. ')}.`
  }
  const caveats = [
    doubt,
    ...(country?.caveats ?? []),
    coverage && lacking > 0 && <GapsButton key="gaps" gaps={coverage.gaps} />,
    !cover &&
      !coverage &&
      lacking > 0 &&
      sentences(
        `${missing.map((machine) => missingText(machine, t)).join('; ')}.`,
        unsent > 0 && t('figures.reach.bounds', { n: unsent }),
        t('figures.reach.since'),
      ),
    sentences(...cards.map(ofCard)),
    unread > 0 && t('figures.reach.unread', { n: unread }),
    reach.portal_list_ms !== undefined &&
      t(coverage ? 'figures.reach.portalLists' : 'figures.reach.portalList', { day: showDay(reach.portal_list_ms) }),
    reach.records_begin !== undefined && t('figures.reach.recordsBegin', { day: showDate(reach.records_begin) }),
    reach.no_channel !== undefined && t('figures.reach.noChannel', { n: reach.no_channel }),
    undecided > 0 && t('figures.reach.undecided', { n: undecided }),
    mergers.length > 0 && sentences(...mergers.map(label), t('mergers.regrouped')),
  ]
  const complete = !doubt && (country?.complete ?? lacking + unread === 0)
  const dates = compared && { period: showPeriod(compared.period), before: showPeriod(compared.before) }
  const running = dates && isShortened(compared.before, compared.period)
  const note = sentences(coverage && t('figures.coverage.asOf', { at }), dates && t('figures.compared', dates))
  return (
    <p className={css.reach} title={note} data-coverage={complete ? 'complete' : 'incomplete'}>
      {country?.line ?? line} <Caveats items={caveats} />
      {running && <span> · {t('figures.sameDays', dates)} </span>}
      <span className={css.onPaper}>{note}</span>
    </p>
  )
}
