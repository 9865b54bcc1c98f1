// Tokens for other programs, and the description of what they can ask.
import type { Client } from 'openapi-fetch'
import { keyed } from './idempotency'
import type { components, paths } from './schema'

export type Token = components['schemas']['Token']
export type TokenScope = components['schemas']['Scope']

/** As much of JSON Schema and OpenAPI as the node's description uses. */
export type Shape = {
  $ref?: string
  type?: string | string[]
  description?: string
  enum?: string[]
  items?: Shape
  properties?: Record<string, Shape>
  additionalProperties?: boolean | Shape
  required?: string[]
}
export type Content = { content?: Record<string, { schema?: Shape }> }
export type Operation = {
  summary?: string
  description?: string
  security?: Record<string, unknown>[]
  parameters?: { name: string; required?: boolean; description?: string; schema: Shape }[]
  requestBody?: Content
  responses: Record<string, Content>
}
export type Description = {
  paths: Record<string, Record<string, Operation>>
  components: { schemas: Record<string, Shape> }
}

export const descriptionPath = '/api/v0/openapi.json'

type Run = <T>(call: Promise<{ data?: unknown; error?: unknown; response: Response }>) => Promise<T>

export const programCalls = (client: Client<paths>, run: Run) => ({
  tokens: () => run<components['schemas']['Tokens']>(client.GET('/api/v0/office/tokens')),
  makeToken: (body: TokenScope, key: string) =>
    run<{ secret: string }>(client.POST('/api/v0/office/tokens', { body, ...keyed(key) })),
  revokeToken: (name: string) =>
    run<undefined>(client.DELETE('/api/v0/office/tokens/{name}', { params: { path: { name } } })),
  // The description doesn't list itself, so it borrows the type of a path without parameters.
  description: () => run<Description>(client.GET(descriptionPath as '/api/v0/node')),
})
