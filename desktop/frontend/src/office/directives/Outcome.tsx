// A directive's figure before and after, and what came of it in a word or two. Neither claims a cause.
import { Chip } from '../../base/ui/Chip'
import { useAtCentre } from '../../feature/network/level'
import { useDeliveries } from '../../server/centre/relay/Deliveries'
import { difference, meets, useFigureWords } from '../overview/words'
import type { Directive, Effect } from './calls'
import { directivesTexts } from './texts'

type Props = { directive: Pick<Directive, 'early'>; effect: Effect }

export function BeforeAndAfter({ directive: { early }, effect: { figure, directed, target } }: Props) {
  const { t, amount } = useFigureWords(directivesTexts)
  const before = amount(directed.before, figure.unit)
  if (early) return t('directives.onlyBefore', { value: before })
  return (
    <>
      {before} → <b>{amount(directed.after, figure.unit, target)}</b>
    </>
  )
}

/**
 * The centre's figures cover whole provinces. They say nothing about a directive unless at least half of the communes
 * in them are known to have had it in its first week.
 */
export function useUnreceived({ id, early, effects, reach }: Directive) {
  const needsCounts = useAtCentre() && !early && effects.length > 0
  const provinces = useDeliveries(id, needsCounts).data?.provinces ?? []
  if (!needsCounts) return false
  const total = (count: 'timely' | 'communes') => provinces.reduce((sum, one) => sum + (one[count] ?? 0), 0)
  return 2 * total('timely') < Math.max(1, total('communes'), reach.cover?.heard ?? 0)
}

/** A change of a share by fewer points than this is no news. */
const leastPoints = 3

export function outcomeOf(
  { directive: { early }, effect: { figure, directed, others, target } }: Props,
  unreceived = false,
) {
  if (early) return 'early'
  if (unreceived) return 'unclear'
  const rise = difference(directed.before, directed.after, figure.unit)
  const { low, high } = directed.after
  // Saves that are still missing may put the true value on either side of the target.
  if (rise === null || directed.few || low === null || high === null) return 'unclear'
  if (meets(low, target, figure) !== meets(high, target, figure)) return 'unclear'
  const isSmall = figure.unit === 'percent' && Math.abs(rise) < leastPoints
  if (rise !== 0 && !isSmall && rise > 0 === (figure.better === 'low')) return 'worse'
  if (meets(low, target, figure)) return 'met'
  if (rise === 0) return 'same'
  return isSmall || others?.rebound?.verdict === 'within' || others?.rebound?.back ? 'unclear' : 'better'
}

export function Outcome(props: Props & { directive: Directive }) {
  const { t } = useFigureWords(directivesTexts)
  const outcome = outcomeOf(props, useUnreceived(props.directive))
  const text = t(`directives.outcome.${outcome}`)
  if (outcome === 'met' || outcome === 'worse') return <Chip tone={outcome === 'met' ? 'ok' : 'bad'}>{text}</Chip>
  return <span>{text}</span>
}
