// Orders communes by one figure.
import type { About, Amount, CommuneFigures } from '../../base/api/figures'

export type Ranked = {
  commune: CommuneFigures
  amount: Amount
  value: number
  /** Communes with equal values share a place. */
  place: number
  /** For a share of work done on time: how many were late, of how many. */
  sample: { late: number; all: number } | null
}

/** The figures to ask for: the ranked one and, for a share of work done on time, the two counts behind it. */
export function figuresFor({ id }: About): string[] {
  const register = /^(\w+)\.on_time$/.exec(id)?.[1]
  return register === undefined ? [id] : [id, `${register}.late`, `${register}.in_time`]
}

/** The best come first, and of equals the one with more work. Communes without a value have no place. */
export function rank(communes: CommuneFigures[], { better }: About): Ranked[] {
  const sign = better === 'low' ? 1 : -1
  const rows = communes
    .flatMap((commune) => {
      const [amount, late, inTime] = commune.values
      if (amount === undefined || amount.value === null) return []
      const sample = late && inTime ? { late: late.value ?? 0, all: (late.value ?? 0) + (inTime.value ?? 0) } : null
      return [{ commune, amount, value: amount.value, sample }]
    })
    .sort(
      (a, b) =>
        sign * (a.value - b.value) ||
        (b.sample?.all ?? 0) - (a.sample?.all ?? 0) ||
        a.commune.name.localeCompare(b.commune.name, 'vi'),
    )
  return rows.map((row) => ({ ...row, place: 1 + rows.findIndex(({ value }) => value === row.value) }))
}

/** The first five and the last five, the worst first. No commune is in both. */
export function ends(ranked: Ranked[]): { best: Ranked[]; worst: Ranked[] } {
  const best = ranked.slice(0, Math.min(5, Math.ceil(ranked.length / 2)))
  return { best, worst: ranked.slice(best.length).slice(-5).reverse() }
}
