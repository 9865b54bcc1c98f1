// The roadmap's checks and events, as sentences.
import { pick, type Language, type Translate } from '../../base/i18n'
import { regionText } from '../monitor/words'
import type { Lack, Phase, PhaseCheck, Roadmap, Rollout, RolloutEvent } from './calls'
import type { roadmapTexts } from './texts'

export const checkOf = (phases: Phase[], { check }: Pick<Lack, 'check'>) =>
  phases.flatMap(({ needs, proof }) => [...needs, ...proof]).find(({ id }) => id === check)

export function bounds({ at_least, at_most }: PhaseCheck, t: Translate<typeof roadmapTexts>): string {
  return [
    at_least === undefined ? '' : t('roadmap.atLeast', { n: at_least }),
    at_most === undefined ? '' : t('roadmap.atMost', { n: at_most }),
  ]
    .filter(Boolean)
    .join(', ')
}

/** A value is rounded away from its bound, so that 89.6 doesn't read as the 90 that it lacks. */
export function lackText(phases: Phase[], lack: Lack, t: Translate<typeof roadmapTexts>, language: Language): string {
  const check = checkOf(phases, lack)
  if (check === undefined) return lack.check
  const value =
    lack.value === null ? t('roadmap.unknown') : (check.at_least === undefined ? Math.ceil : Math.floor)(lack.value)
  return `${pick(check.label, language)}: ${value} (${bounds(check, t).replaceAll(' ', '\u00a0')})`
}

export function titleOf({ kind, title }: { kind: string; title: string }, t: Translate<typeof roadmapTexts>): string {
  const known = (['release', 'rule', 'phase', 'register'] as const).find((one) => one === kind)
  return known === undefined ? title : t(`roadmap.kind.${known}`, { title })
}

const systems: Record<string, string> = { linux: 'Linux', windows: 'Windows', darwin: 'macOS' }

/** Words a platform such as "linux/arm64", or the demo's "sample/none". */
function systemText(platform: string, t: Translate<typeof roadmapTexts>): string {
  if (platform === 'sample/none') return t('roadmap.trait.simulated')
  const [system = '', ...processor] = platform.split('/')
  return t('roadmap.trait.system', { value: [systems[system] ?? system, ...processor].join(' ') })
}

/** Going on from the last wave opens no other: it ends the rollout. */
export const onwardKey = ({ open, waves }: Rollout) => (open < waves.length ? 'onward' : 'finish')

function traitText(trait: string, t: Translate<typeof roadmapTexts>): string {
  const [name, ...rest] = trait.split(':')
  if (name === 'system') return systemText(rest.join(':'), t)
  const known = (['memory', 'region', 'line'] as const).find((one) => one === name)
  return known === undefined
    ? trait
    : t(`roadmap.trait.${known}`, { value: known === 'region' ? regionText(Number(rest[0])) : rest.join(':') })
}

/** What the sentences need of a page. */
export type Names = Pick<Roadmap, 'reasons'> & { communes: { code: string; name: string }[] }

export const nameOf = (page: Names, code: string) => page.communes.find((c) => c.code === code)?.name ?? code

export function eventText(
  page: Names,
  { kind }: Rollout,
  e: RolloutEvent,
  t: Translate<typeof roadmapTexts>,
  language: Language,
): string {
  const reason = kind === 'release' && Object.hasOwn(page.reasons, e.why ?? '') ? page.reasons[e.why ?? ''] : undefined
  const values = {
    wave: e.wave ?? 0,
    n: e.count ?? 0,
    of: e.of ?? 0,
    why: reason === undefined ? (e.why ?? '') : pick(reason, language),
  }
  const traits = (e.traits ?? []).map((trait) => traitText(trait, t)).join(', ')
  if (e.what === 'fault') return `${nameOf(page, e.commune ?? '')}: ${values.why}${traits === '' ? '' : ` (${traits})`}`
  if (e.what === 'opened' && e.wave === 1) return t('roadmap.event.first')
  if (e.what === 'stopped' && values.n === 0) return t('roadmap.event.changed')
  if (e.what === 'back' && kind === 'register') return t('roadmap.register.back')
  const what = (['planned', 'opened', 'paused', 'resumed', 'done', 'back', 'stopped'] as const).find(
    (one) => one === e.what,
  )
  return what === undefined
    ? e.what
    : [t(`roadmap.event.${what}`, values), traits === '' ? '' : t('roadmap.common', { traits })].join(' ').trim()
}
