// Orders communes by one figure.
import type { About, Amount, CommuneFigures } from './calls'

export type Ranked = {
  commune: CommuneFigures
  amount: Amount
  value: number
  /** Communes with equal values share a place. */
  place: number
  /** For a share of work done on time: how many were late, of how many. */
  sample: { late: number; all: number } | null
}

/** The figures to ask for: the ranked one and, for a share of work done on time, the count of what was on time. */
export function figuresFor({ id }: About): string[] {
  const register = /^(\w+)\.(on_time|punctual)$/.exec(id)?.[1]
  return register === undefined ? [id] : [id, `${register}.in_time`]
}

/** One of a commune's values, or null if the node has set it apart. */
export const rankedValue = ({ values, standings }: CommuneFigures, index: number) =>
  standings[index]?.apart === undefined ? (values[index]?.value ?? null) : null

/** The best come first, and of equals the one with more work. Communes that stand apart have no place. */
export function rank(communes: CommuneFigures[], { better }: About): Ranked[] {
  const sign = better === 'low' ? 1 : -1
  const rows = communes
    .flatMap((commune) => {
      const [amount, inTime] = commune.values
      const value = rankedValue(commune, 0)
      if (amount === undefined || value === null) return []
      const all = commune.standings[0]?.cases
      const sample = inTime && all !== undefined ? { late: all - (inTime.value ?? 0), all } : null
      return [{ commune, amount, value, sample }]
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
