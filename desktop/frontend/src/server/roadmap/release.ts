// What follows from a release's progress: its groups of communes, and to whom it can still be sent.
import type { ReleaseCommune, ReleaseProgress } from './calls'

/** A wave's communes, or with `wave` 0 those in none. `done` have updated or, after a withdrawal, gone back. */
export type Group = { wave: number; communes: ReleaseCommune[]; done: number; begun: boolean }

const isOffered = ({ communes }: ReleaseProgress) => communes.some(({ offered }) => offered)

/** The waves, unless they were taken back and the release has since been offered without any. */
export const wavesOf = (page: ReleaseProgress) =>
  page.rollout?.state === 'back' && isOffered(page) ? undefined : page.rollout

/** A pause withdraws offers too, but only until the waves go on. */
export const isWithdrawn = (page: ReleaseProgress) =>
  !isOffered(page) &&
  page.in_waves !== page.version &&
  (page.rollout?.state === 'back' || page.communes.some(({ state }) => state === 'back' || state === 'returning'))

export const recipientOf = (page: ReleaseProgress, { code }: ReleaseCommune) =>
  wavesOf(page)?.recipients.find((recipient) => recipient.code === code)

export function groupsOf(page: ReleaseProgress): Group[] {
  const waves = (wavesOf(page)?.waves ?? []).map((_, i) => i + 1)
  const withdrawn = isWithdrawn(page)
  const isDone = ({ state, updated }: ReleaseCommune) =>
    withdrawn ? state === 'back' || (state === 'failed' && updated === 0) : state === 'running'
  return [...waves, 0]
    .map((wave) => {
      const communes = page.communes.filter((commune) => (recipientOf(page, commune)?.wave ?? 0) === wave)
      const done = communes.filter(isDone).length
      const begun = wave <= (page.rollout?.open ?? 0) && communes.some(({ state }) => state !== 'unsent')
      return { wave, communes, done, begun }
    })
    .filter(({ communes }) => communes.length > 0)
}

/** The group at which the page opens: the first with a failure, or else the last wave that has begun. */
export const firstGroup = (groups: Group[]) =>
  groups.find(({ communes }) => communes.some(({ state }) => state === 'failed')) ??
  groups.findLast(({ wave, begun }) => wave > 0 && begun) ??
  groups[0]

/** The communes that lack the release, and that no offer or wave is bringing it to. */
export function unserved(page: ReleaseProgress): ReleaseCommune[] {
  if (page.in_waves !== '' && page.in_waves !== page.version) return []
  return page.communes.filter(
    (commune) => !commune.offered && commune.state !== 'running' && !(page.in_waves && recipientOf(page, commune)),
  )
}
