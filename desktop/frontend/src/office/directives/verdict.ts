import { showDate } from '../../base/format/time'
import { difference, meets, type useFigureWords } from '../overview/words'
import type { Comparison, Directive, Effect } from './calls'
import type { directivesTexts } from './texts'

/** What the figures show, in sentences that never name a cause. */
export function verdict(
  { early, after }: Pick<Directive, 'early' | 'after'>,
  { figure, target, directed, others }: Effect,
  { t, plain, number }: ReturnType<typeof useFigureWords<[typeof directivesTexts]>>,
): string {
  if (early) return t('directives.says.early', { day: showDate(after.to) })
  const amount = (n: number) =>
    figure.unit === 'percent'
      ? t('directives.says.points', { n: plain(Number(n.toFixed(1)) + 0) })
      : number(n, figure.unit)
  const change = (of: Comparison) => {
    const by = difference(of.before, of.after, figure.unit)
    if (by === null) return null
    const size = amount(Math.abs(by))
    return by === 0 ? t('directives.says.same') : t(by > 0 ? 'directives.says.rose' : 'directives.says.fell', { size })
  }
  const [here, there] = [change(directed), others && change(others)]
  if (here === null) return t('directives.says.nothing')
  const rebound = others?.rebound
  const outcome = rebound?.back ? 'back' : (rebound?.verdict ?? 'unknown')
  const rise = difference(directed.before, directed.after, figure.unit) ?? 0
  const improved = figure.better === 'low' ? rise < 0 : rise > 0
  const warnsOfRecovery = outcome === 'unknown' || outcome === 'short'
  const { low, high } = directed.after
  const sure = low !== null && high !== null && meets(low, target, figure) === meets(high, target, figure)
  return [
    t('directives.says.here', { change: here }),
    there ? t('directives.says.there', { change: there }) : t('directives.says.alone'),
    rebound &&
      (rebound.verdict === 'beyond' || rebound.verdict === 'within') &&
      t('directives.says.gain', { gain: amount(rebound.gain), most: amount(rebound.most) }),
    (improved || !warnsOfRecovery) && t(`directives.says.rebound.${outcome}`),
    t(!sure ? 'directives.says.unsure' : meets(low, target, figure) ? 'directives.says.met' : 'directives.says.missed'),
    (directed.few || (there && others?.few)) && t('directives.says.few'),
    t('directives.says.noCause'),
  ]
    .filter(Boolean)
    .join(' ')
}
