// What the groups of calls of all folders share.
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

/** What calls are made with. `anonymous` sends no session, and a 401 to `knock` doesn't end one. */
export type Transport = { client: Http; run: Run; anonymous: Http; knock: Run }

/** A folder's group of calls, as its calls.ts exports it. */
export type Calls<Group = object> = (transport: Transport) => Group

/** The options of a call whose only parameters are in its path. */
export const at = <Path>(path: Path) => ({ params: { path } })

/** The options of a call that sends a file as it is. */
export const fileBody = (file: File) => ({
  body: file as unknown as string, // binary in the contract
  bodySerializer: (body: unknown) => body,
  headers: { 'Content-Type': 'application/octet-stream' },
})

/** A question that was asked anew, or whose page is gone, is not waited for. */
export const until = (signal: AbortSignal | undefined) => (signal === undefined ? {} : { signal })
