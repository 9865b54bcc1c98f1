// Calls for what a province and its offices send each other: questions, requests for help, rules.
import type { Client } from 'openapi-fetch'
import { keyed } from './idempotency'
import type { components, paths } from './schema'
import type { Values } from './types'

type Schemas = components['schemas']
export type Asks = Schemas['Asks']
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

type Run = <T>(call: Promise<{ data?: unknown; error?: unknown; response: Response }>) => Promise<T>

const one = (id: string) => ({ params: { path: { id } } })

export const asksApi = (client: Client<paths>, run: Run) => ({
  provinceAsks: (commune: string) =>
    run<Asks>(client.GET('/api/v0/province/asks', { params: { query: commune === '' ? {} : { commune } } })),
  provinceAsk: (id: string) => run<Ask>(client.GET('/api/v0/province/asks/{id}', one(id))),
  askOffices: (body: Schemas['AskOrder'], key: string) =>
    run<Ask>(client.POST('/api/v0/province/asks', { body, ...keyed(key) })),
  withdrawAsk: (id: string) => run<undefined>(client.DELETE('/api/v0/province/asks/{id}', one(id))),
  answerHelp: (id: string, text: string) =>
    run<undefined>(client.PUT('/api/v0/province/help/{id}', { ...one(id), body: { text } })),
  officeAsks: () => run<Asks>(client.GET('/api/v0/asks')),
  replyToProvince: (id: string, text: string, key: string) =>
    run<undefined>(client.POST('/api/v0/asks/{id}/replies', { ...one(id), body: { text }, ...keyed(key) })),
  askHelp: (text: string, page: string, key: string) =>
    run<undefined>(client.POST('/api/v0/help', { body: { text, page }, ...keyed(key) })),
  readHelp: (id: string) => run<undefined>(client.POST('/api/v0/help/{id}/read', one(id))),
  rules: () => run<Rules>(client.GET('/api/v0/rules')),
  seeRules: () => run<undefined>(client.POST('/api/v0/rules/seen')),
  tryRule: (rule: RuleDraft, example: RuleExample) =>
    run<RuleTrial>(client.POST('/api/v0/province/rules/try', { body: { rule, example } })),
  sendRule: (body: RuleDraft, key: string) =>
    run<{ id: string }>(client.POST('/api/v0/province/rules', { body, ...keyed(key) })),
  endRule: (id: string, until: string | null) =>
    run<undefined>(
      client.POST('/api/v0/province/rules/{id}/end', { ...one(id), body: until === null ? {} : { until } }),
    ),
})
