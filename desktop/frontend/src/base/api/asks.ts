// Calls for what a province and its offices send each other: questions, requests for help, rules.
import { at, type Http, type Run, type Schemas } from './calls'
import { keyed } from './idempotency'
import type { Values } from './types'

export type Ask = Schemas['Ask']
export type AskedOffice = Schemas['AskedOffice']
export type AskReply = Schemas['AskReply']
export type HelpRequest = Schemas['HelpRequest']
export type MachineState = Schemas['MachineState']
export type Rule = Omit<Schemas['Rule'], 'values'> & { values: Values }
export type Rules = Omit<Schemas['Rules'], 'rules'> & { rules: Rule[] }
export type RuleKind = Schemas['RuleKind']
export type RuleDraft = Schemas['RuleDraft']
export type RuleExample = Schemas['RuleExample']
export type RuleTrial = Schemas['RuleTrial']

export const askCalls = (client: Http, run: Run) => ({
  provinceAsks: (commune: string) =>
    run(client.GET('/api/v0/province/asks', { params: { query: commune === '' ? {} : { commune } } })),
  provinceAsk: (id: string) => run(client.GET('/api/v0/province/asks/{id}', at({ id }))),
  askOffices: (body: Schemas['AskOrder'], key: string) =>
    run(client.POST('/api/v0/province/asks', { body, ...keyed(key) })),
  withdrawAsk: (id: string) => run(client.DELETE('/api/v0/province/asks/{id}', at({ id }))),
  answerHelp: (id: string, text: string) =>
    run(client.PUT('/api/v0/province/help/{id}', { ...at({ id }), body: { text } })),
  officeAsks: () => run(client.GET('/api/v0/asks')),
  replyToProvince: (id: string, text: string, key: string) =>
    run(client.POST('/api/v0/asks/{id}/replies', { ...at({ id }), body: { text }, ...keyed(key) })),
  askHelp: (text: string, page: string, key: string) =>
    run(client.POST('/api/v0/help', { body: { text, page }, ...keyed(key) })),
  readHelp: (id: string) => run(client.POST('/api/v0/help/{id}/read', at({ id }))),
  rules: () => run<Rules>(client.GET('/api/v0/rules')),
  seeRules: () => run(client.POST('/api/v0/rules/seen')),
  tryRule: (rule: RuleDraft, example: RuleExample) =>
    run(client.POST('/api/v0/province/rules/try', { body: { rule, example } })),
  sendRule: (body: RuleDraft, key: string) => run(client.POST('/api/v0/province/rules', { body, ...keyed(key) })),
  confirmYear: (year: number, body: Schemas['YearCalendar']) =>
    run(client.PUT('/api/v0/province/calendar/{year}', { ...at({ year }), body })),
  endRule: (id: string, until: string | null) =>
    run(client.POST('/api/v0/province/rules/{id}/end', { ...at({ id }), body: until === null ? {} : { until } })),
})
