// A directive's figure before and after, and what came of it in a word or two. Neither claims a cause.
import { Chip } from '../../base/ui/Chip'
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

/** A change of a share by fewer points than this is no news. */
const leastPoints = 3

export function outcomeOf({ directive: { early }, effect: { figure, directed, others, target } }: Props) {
  if (early) return 'early'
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

export function Outcome(props: Props) {
  const { t } = useFigureWords(directivesTexts)
  const outcome = outcomeOf(props)
  const text = t(`directives.outcome.${outcome}`)
  if (outcome === 'met' || outcome === 'worse') return <Chip tone={outcome === 'met' ? 'ok' : 'bad'}>{text}</Chip>
  return <span>{text}</span>
}
