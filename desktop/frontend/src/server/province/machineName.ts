// A main machine and its replacement often have one name. They differ in when the province certified them.
import type { ProvinceMachine } from '../../base/api/types'
import { showMoment } from '../../base/format/time'
import type { Translate } from '../../base/i18n'

export function certifiedText({ certified_ms: at }: ProvinceMachine, t: Translate): string | undefined {
  return at === undefined ? undefined : t('lost.certified', { at: showMoment(at) })
}

export function machineName(machine: ProvinceMachine, t: Translate): string {
  return [machine.name, machine.office, certifiedText(machine, t)].filter(Boolean).join(', ')
}
