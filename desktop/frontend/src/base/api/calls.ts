// What the groups of calls in this folder share.
import type { Client } from 'openapi-fetch'
import type { components, paths } from './schema'

export type Schemas = components['schemas']
export type Http = Client<paths>
export type Answer<Data = unknown> = { data?: Data; error?: unknown; response: Response }

/**
 * Returns a call's data, or throws a Problem. The data has the type that the contract gives it. A call names a type
 * only to narrow what JSON Schema leaves open (see types.ts).
 */
export type Run = {
  <Data>(call: Promise<Answer<Data>>): Promise<Data>
  <Narrowed>(call: Promise<Answer>): Promise<Narrowed>
}

/** The options of a call whose only parameters are in its path. */
export const at = <Path>(path: Path) => ({ params: { path } })

/** The options of a call that sends a file as it is. */
export const fileBody = (file: File) => ({
  body: file as unknown as string, // binary in the contract
  bodySerializer: (body: unknown) => body,
  headers: { 'Content-Type': 'application/octet-stream' },
})
