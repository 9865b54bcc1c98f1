// Where a record has got to, in words with a picture. The province's tick stands
// only for a receipt that the province signed after its commit.
import { useNode } from '../api/queries'
import type { Load, SearchedTick, Tick } from '../api/types'
import { showCount } from '../format/number'
import { useWords, type Language } from '../i18n'
import { hasProvince } from '../api/hasProvince'
import { Icon } from './icons'
import css from './tick.module.css'

/** Whether this is an office that hasn't joined a province yet. */
function useUnjoined(): boolean {
  const node = useNode().data
  return node !== undefined && node.role !== 'province' && !hasProvince(node)
}

/** The stages that a record can reach from this machine. */
export function useTicks(): readonly SearchedTick[] {
  return useUnjoined() ? ['here', 'office'] : ['here', 'office', 'province']
}

const hints = {
  here: 'tick.hereHint',
  office: 'tick.officeHint',
  province: 'tick.provinceHint',
  covered: 'tick.coveredHint',
} as const
const icons = { here: 'here', office: 'office', province: 'province', covered: 'locked' } as const

/** Who has something on the way, and how much. */
export function carriersText(loads: readonly Load[], language: Language): string {
  return loads.map(({ name, count }) => `${name} (${showCount(count, language)})`).join(', ')
}

/** What a stage means, seen from this machine: the office's own box needs no receipt of itself. */
export function useTickHint(): (tick: Tick) => string {
  const { t } = useWords()
  const isBox = useNode().data?.role === 'box'
  const unjoined = useUnjoined()
  const awaited = isBox ? 'tick.boxHint' : hints.office
  const office = unjoined ? 'tick.unjoinedHint' : awaited
  return (tick) => t(tick === 'office' ? office : hints[tick])
}

/** Returns words for a record that still has to arrive somewhere, and null where there is nothing to say. */
export function useUndelivered(): (record: { tick: Tick; carried: readonly Load[] }) => string | null {
  const { t } = useWords()
  const node = useNode().data
  return ({ tick, carried }) => {
    if (node === undefined || node.role === 'province' || tick === 'province' || tick === 'covered') return null
    if (hasProvince(node)) return t(carried.length > 0 ? 'tick.onTheWay' : 'tick.notAtProvince')
    return tick === 'here' && node.role !== 'box' && node.peers.length > 0 ? t('tick.notAtOffice') : null
  }
}

export function TickMark({ tick, carried = [] }: { tick: Tick; carried?: readonly Load[] }) {
  const { t } = useWords()
  const hint = useTickHint()
  const names = carried.map(({ name }) => name).join(', ')
  return (
    <span
      className={css.mark}
      data-tick={tick}
      data-carried={carried.length > 0}
      title={names === '' ? hint(tick) : t('tick.carriedBy', { who: names })}
    >
      <Icon name={icons[tick]} />
      {t(`tick.${tick}`)}
      {names !== '' && ` · ${t('tick.carried')}`}
    </span>
  )
}
