// Directives and their effects.
import { at, type Schemas, type Transport } from '../../base/api/calls'
import { keyed } from '../../base/api/idempotency'

export type Directive = Schemas['DirectivesDirective']
export type DirectiveDraft = Schemas['DirectivesDraft']
export type DirectiveStep = Schemas['DirectiveStep']['step']
export type Effect = Schemas['DirectivesEffect']
export type Comparison = Schemas['DirectivesComparison']

export const directivesCalls = ({ client, run }: Transport) => ({
  directives: (limit: number) => run(client.GET('/api/v0/directives', { params: { query: { limit } } })),
  directive: (id: string) => run(client.GET('/api/v0/directives/{id}', at({ id }))),
  overviewDirectives: (limit: number) =>
    run(client.GET('/api/v0/overview/directives', { params: { query: { limit } } })),
  overviewDirective: (id: string) => run(client.GET('/api/v0/overview/directives/{id}', at({ id }))),
  previewDirective: (body: DirectiveDraft) => run(client.POST('/api/v0/directives/preview', { body })),
  issueDirective: (body: DirectiveDraft, key: string) =>
    run(client.POST('/api/v0/directives', { body, ...keyed(key) })),
  stepDirective: (id: string, step: DirectiveStep) =>
    run(client.PATCH('/api/v0/directives/{id}', { ...at({ id }), body: { step } })),
  /** Without `communes`, it reminds all that haven't acknowledged the directive. */
  remindDirective: (id: string, communes: string[] = []) =>
    run(client.POST('/api/v0/directives/{id}/remind', { ...at({ id }), body: { communes } })),
})
