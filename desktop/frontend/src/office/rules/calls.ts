// A province's rules, and the promised dates that a day off moves.
import { at, type Schemas, type Transport } from '../../base/api/calls'
import { keyed } from '../../base/api/idempotency'
import type { Value, Values } from '../../base/api/types'

export type Rule = Omit<Schemas['Rule'], 'values'> & { values: Values }
export type Rules = Omit<Schemas['Rules'], 'rules'> & { rules: Rule[] }
export type RuleKind = Schemas['RuleKind']
export type RuleDraft = Schemas['RuleDraft']
export type RuleExample = Schemas['RuleExample']
export type RuleTrial = Schemas['RuleTrial']
export type SettingValue = Omit<Schemas['SettingValue'], 'value'> & { value: Value }
export type Setting = Omit<Schemas['SettingInForce'], 'values' | 'coming'> & Record<'values' | 'coming', SettingValue[]>
export type Promised = Schemas['Promise']

export const rulesCalls = ({ client, run }: Transport) => ({
  rules: () => run<Rules>(client.GET('/api/v0/rules')),
  inForce: () => run<{ settings: Setting[] }>(client.GET('/api/v0/rules/in-force')),
  seeRules: () => run(client.POST('/api/v0/rules/seen')),
  tryRule: (rule: RuleDraft, example: RuleExample) =>
    run(client.POST('/api/v0/province/rules/try', { body: { rule, example } })),
  sendRule: (body: RuleDraft, key: string) => run(client.POST('/api/v0/province/rules', { body, ...keyed(key) })),
  confirmYear: (year: number, body: Schemas['YearCalendar']) =>
    run(client.PUT('/api/v0/province/calendar/{year}', { ...at({ year }), body })),
  endRule: (id: string, until: string | null) =>
    run(client.POST('/api/v0/province/rules/{id}/end', { ...at({ id }), body: until === null ? {} : { until } })),
  /** Dossiers whose date a day off moves. */
  promised: (day: string) => run(client.GET('/api/v0/office/days/{id}/promised', at({ id: day }))),
  redate: (day: string) => run(client.POST('/api/v0/office/days/{id}/promised', at({ id: day }))),
})
