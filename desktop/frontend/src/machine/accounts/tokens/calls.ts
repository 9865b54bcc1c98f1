// Tokens for other programs, and the description of what they can ask.
import { at, type Schemas, type Transport } from '../../../base/api/calls'
import { keyed } from '../../../base/api/idempotency'

export type Token = Schemas['Token']
export type TokenScope = Schemas['Scope']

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
  tags?: string[]
  'x-codeSamples'?: { source: string }[]
  summary?: string
  description?: string
  security?: Record<string, unknown>[]
  parameters?: { name: string; required?: boolean; description?: string; schema: Shape }[]
  requestBody?: Content
  responses: Record<string, Content>
}
export type Description = {
  tags: { name: string; description: string }[]
  paths: Record<string, Record<string, Operation>>
  components: { schemas: Record<string, Shape> }
}

export const descriptionPath = '/api/v0/openapi.json'

export const tokensCalls = ({ client, run }: Transport) => ({
  tokens: () => run(client.GET('/api/v0/office/tokens')),
  makeToken: (body: TokenScope, key: string) => run(client.POST('/api/v0/office/tokens', { body, ...keyed(key) })),
  revokeToken: (name: string) => run(client.DELETE('/api/v0/office/tokens/{name}', at({ name }))),
  // The description doesn't list itself, so it borrows the type of a path without parameters.
  description: () => run<Description>(client.GET(descriptionPath as '/api/v0/node')),
})
