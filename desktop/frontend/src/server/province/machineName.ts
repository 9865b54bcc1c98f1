// A main machine and its replacement often have one name. They differ in when the province certified them.
import type { ProvinceMachine } from '../../base/api/types'
import { showMoment } from '../../base/format/time'
import type { Translate } from '../../base/i18n'
import type { provinceTexts } from './texts'

export function certifiedText(
  { certified_ms: at }: ProvinceMachine,
  t: Translate<typeof provinceTexts>,
): string | undefined {
  return at === undefined ? undefined : t('lost.certified', { at: showMoment(at) })
}

export function machineName(machine: ProvinceMachine, t: Translate<typeof provinceTexts>): string {
  return [machine.name, machine.office, certifiedText(machine, t)].filter(Boolean).join(', ')
}
