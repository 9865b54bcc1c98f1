// The HTTP client: typed calls that return data or throw a Problem. Those for the session and for any register's
// records are here, and a feature's are in its folder's calls.ts.
import createClient from 'openapi-fetch'
import { at, fileBody, type Answer, type Http, type Run, until, type Calls, type Transport } from './calls'
import { draftCalls } from './drafts'
import { keyed } from './idempotency'
import { closeSession, sendInSession, sessionHeader } from './inSession'
import { asProblem, Problem, problemFrom } from './problem'
import type { paths } from './schema'
import { readSession } from './session'
import { sheetCalls } from './sheets'
import { together } from './together'
import type { DeletedPage, History, Page, Rec, Search, Values } from './types'

type ApiOptions = {
  baseUrl?: string
  fetch?: (request: Request) => Promise<Response>
  language: () => string
  /** Called when the node says that the session is over, before the Problem is thrown. It may say why. */
  onSignedOut: (why?: string) => void
}

type Extensible = {
  /** Returns these calls together with a folder's. The same group always gives the same object. */
  with<Self, Group>(this: Self, calls: Calls<Group>): Self & Group
}

export type Api = ReturnType<typeof sharedCalls> & Extensible

function extensible<Own extends object>(own: Own, transport: Transport): Own & Extensible {
  const extended = new Map<Calls, object>()
  const extend = (calls: Calls) => {
    if (!extended.has(calls)) extended.set(calls, extensible({ ...own, ...calls(transport) }, transport))
    return extended.get(calls)
  }
  return { ...own, with: extend as Extensible['with'] }
}

async function settle<T>(call: Promise<Answer>, onSignedOut: ApiOptions['onSignedOut']): Promise<T> {
  const answer = await call.catch((error: unknown) => {
    throw asProblem(error)
  })
  if (answer.response.ok) return answer.data as T
  const problem = problemFrom(answer.response.status, answer.error)
  if (problem.code === 'unauthenticated')
    onSignedOut(problem.errors.find(({ location }) => location === 'session')?.message)
  throw problem
}

export function createApi({ baseUrl = '', fetch = globalThis.fetch, language, onSignedOut }: ApiOptions): Api {
  const labelled = (request: Request, secret?: string) => {
    request.headers.set('Accept-Language', language())
    if (secret !== undefined) request.headers.set(sessionHeader, secret)
    return request
  }
  const inSession = (send: NonNullable<ApiOptions['fetch']>) =>
    createClient<paths>({ baseUrl, fetch: (request) => sendInSession((secret) => send(labelled(request, secret))) })
  // `anonymous` is for the routes that need no session.
  const anonymous = createClient<paths>({ baseUrl, fetch: (request) => fetch(labelled(request)) })
  const [alone, reads] = [inSession(fetch), inSession(together(fetch))]
  // Files and streams travel alone.
  const GET: Http['GET'] = (path, ...options) => (options[0]?.parseAs ? alone : reads).GET(path, ...options)
  const client = { ...alone, GET }
  // An answer to a request of an earlier session says nothing of the one that has begun since.
  const run: Run = <T>(call: Promise<Answer>) => {
    const asked = readSession()?.secret
    return settle<T>(call, (why) => {
      if (readSession()?.secret === asked) onSignedOut(why)
    })
  }
  // A wrong password is also a 401, but it is not the end of a session.
  const knock: Run = <T>(call: Promise<Answer>) => settle<T>(call, () => undefined)
  const transport = { client, run, anonymous, knock }
  return extensible(sharedCalls(transport, reads), transport)
}

function sharedCalls({ client, run, anonymous, knock }: Transport, reads: Http) {
  return {
    isDemo: async () => (await knock(anonymous.GET('/api/v0/setup'))).demo === true,
    isPractice: async () => (await knock(anonymous.GET('/api/v0/setup'))).practice === true,
    /** Whether no office has been founded on this machine yet. */
    setupNeeded: async () => (await knock(anonymous.GET('/api/v0/setup'))).needed,
    signIn: (body: { code: string } | { officer: string; password: string }) =>
      knock(anonymous.POST('/api/v0/session', { body })),
    session: () => run(client.GET('/api/v0/session')),
    signOut: async () => {
      const secret = await closeSession()
      if (secret !== undefined)
        await knock(anonymous.DELETE('/api/v0/session', { headers: { [sessionHeader]: secret } }))
    },
    node: () => run(client.GET('/api/v0/node')),
    schema: () => run(client.GET('/api/v0/schema')),
    search: (c: string, body: Search, signal?: AbortSignal) =>
      run<Page>(reads.POST('/api/v0/collections/{c}/search', { ...at({ c }), body, ...until(signal) })),
    record: (c: string, id: string) => run<Rec>(client.GET('/api/v0/collections/{c}/records/{id}', at({ c, id }))),
    create: (c: string, values: Values, key: string) =>
      run<Rec>(client.POST('/api/v0/collections/{c}/records', { ...at({ c }), body: { values }, ...keyed(key) })),
    // No signature is given up unasked; see useChange.
    change: (
      c: string,
      id: string,
      change: { version: Rec['version']; values: Values; again?: boolean; keep_signature?: boolean; reason?: string },
    ) =>
      run<Rec>(
        client.PATCH('/api/v0/collections/{c}/records/{id}', {
          ...at({ c, id }),
          body: { keep_signature: true, ...change },
        }),
      ),
    remove: (c: string, id: string, version: Rec['version']) =>
      run<Rec>(client.POST('/api/v0/collections/{c}/records/{id}/delete', { ...at({ c, id }), body: { version } })),
    restore: (c: string, id: string, version: Rec['version']) =>
      run<Rec>(client.POST('/api/v0/collections/{c}/records/{id}/restore', { ...at({ c, id }), body: { version } })),
    deleted: (c: string, cursor: string | undefined) =>
      run<DeletedPage>(
        client.GET('/api/v0/collections/{c}/deleted', {
          params: { path: { c }, query: cursor === undefined ? {} : { cursor } },
        }),
      ),
    move: (c: string, id: string, move: string, body: { version: Rec['version']; values: Values; reason?: string }) =>
      run<Rec>(client.POST('/api/v0/collections/{c}/records/{id}/moves/{move}', { ...at({ c, id, move }), body })),
    takeBack: (c: string, id: string, body: { step: string; reason: string }) =>
      run<Rec>(client.POST('/api/v0/collections/{c}/records/{id}/take-back', { ...at({ c, id }), body })),
    similar: async (c: string, values: Values) =>
      (
        await run<{ records: Rec[] }>(
          client.POST('/api/v0/collections/{c}/similar', { ...at({ c }), body: { values } }),
        )
      ).records,
    ...draftCalls(client, run),
    attachFile: ({ collection: c, id, version }: Pick<Rec, 'collection' | 'id' | 'version'>, file: File) =>
      run<Rec>(
        client.POST('/api/v0/collections/{c}/records/{id}/files', {
          params: { path: { c, id }, query: { version }, header: { 'X-File-Name': encodeURIComponent(file.name) } },
          ...fileBody(file),
        }),
      ),
    detachFile: (c: string, id: string, hash: string) =>
      run<Rec>(client.DELETE('/api/v0/collections/{c}/records/{id}/files/{hash}', at({ c, id, hash }))),
    fileContent: (c: string, id: string, hash: string) =>
      run<Blob>(
        client.GET('/api/v0/collections/{c}/records/{id}/files/{hash}', { ...at({ c, id, hash }), parseAs: 'blob' }),
      ),
    history: (c: string, id: string, cursor: string | undefined) =>
      run<History>(
        client.GET('/api/v0/collections/{c}/records/{id}/history', {
          params: { path: { c, id }, query: cursor === undefined ? {} : { cursor } },
        }),
      ),
    links: (c: string, id: string) => run(client.GET('/api/v0/collections/{c}/records/{id}/links', at({ c, id }))),
    ...sheetCalls(client, run),
  }
}

export { Problem }
