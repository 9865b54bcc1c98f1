// The HTTP client: typed calls that return data or throw a Problem.
import createClient from 'openapi-fetch'
import { asksApi } from './asks'
import { centreCalls } from './centre'
import { figureCalls } from './figures'
import { keyed } from './idempotency'
import { closeSession, sendInSession, sessionHeader } from './inSession'
import { asProblem, Problem, problemFrom } from './problem'
import { programCalls } from './programs'
import { reportCalls } from './reports'
import { roadmapCalls } from './roadmap'
import type { components, paths } from './schema'
import { readSession } from './session'
import { sheetCalls } from './sheets'
import { suggestionCalls } from './suggestions'
import type {
  Accents,
  Acts,
  Arriving,
  BackupMade,
  Backups,
  Calendar,
  Certifying,
  Comparison,
  CoveredDevice,
  DeletedPage,
  EnterOrder,
  Entering,
  Expected,
  Found,
  DueAnswer,
  Founding,
  Heap,
  History,
  Inbox,
  InboxCounts,
  InboxKind,
  InviteOrder,
  Joining,
  Invitation,
  Keys,
  Links,
  NextCopy,
  NodeState,
  OfficeHistory,
  OfficeOfficer,
  OfficeUpdate,
  Officer,
  OfficerFields,
  Page,
  PersonOf,
  Person,
  Place,
  PrintedHtml,
  Procedure,
  ProcedureFound,
  ProvinceCommunes,
  ProvinceMachine,
  ProvinceFounding,
  ProvinceOffices,
  Promised,
  Rec,
  Reminders,
  Revoked,
  Schema,
  Search,
  Session,
  SignInCode,
  SignedIn,
  StickContents,
  StickOrder,
  StickPlace,
  StickPlaces,
  StickSwapped,
  Taken,
  Today,
  Values,
  Whose,
} from './types'
import { submissionCalls } from './submissions'
import { firewallCalls } from './firewall'
import { watchCalls } from './watch'

export type ApiOptions = {
  baseUrl?: string
  fetch?: (request: Request) => Promise<Response>
  language: () => string
  /** Called when the node says that the session is over, before the Problem is thrown. */
  onSignedOut: () => void
}

export type Api = ReturnType<typeof createApi>

type Answer = { data?: unknown; error?: unknown; response: Response }

/** The paths are the contract's; `T` narrows what JSON Schema leaves open (see types.ts). */
async function settle<T>(call: Promise<Answer>, onSignedOut: () => void): Promise<T> {
  const answer = await call.catch((error: unknown) => {
    throw asProblem(error)
  })
  if (answer.response.ok) return answer.data as T
  const problem = problemFrom(answer.response.status, answer.error)
  if (problem.code === 'unauthenticated') onSignedOut()
  throw problem
}

/** A question that was asked anew, or whose page is gone, is not waited for. */
const until = (signal: AbortSignal | undefined) => (signal === undefined ? {} : { signal })

export function createApi({ baseUrl = '', fetch = globalThis.fetch, language, onSignedOut }: ApiOptions) {
  const send = (request: Request, secret?: string) => {
    request.headers.set('Accept-Language', language())
    if (secret !== undefined) request.headers.set(sessionHeader, secret)
    return fetch(request)
  }
  // `anonymous` is for the routes that need no session.
  const anonymous = createClient<paths>({ baseUrl, fetch: (request) => send(request) })
  const client = createClient<paths>({ baseUrl, fetch: (request) => sendInSession((secret) => send(request, secret)) })
  // An answer to a request of an earlier session says nothing of the one that has begun since.
  const run = <T>(call: Promise<Answer>) => {
    const asked = readSession()?.secret
    return settle<T>(call, () => {
      if (readSession()?.secret === asked) onSignedOut()
    })
  }
  // A wrong password is also a 401, but it is not the end of a session.
  const knock = <T>(call: Promise<Answer>) => settle<T>(call, () => undefined)
  const atSetup = (secret: string) => ({ headers: { 'X-Vungxa-Setup': secret } })
  return {
    /** Whether no office has been founded on this machine yet. */
    setupNeeded: async () => (await knock<{ needed: boolean }>(anonymous.GET('/api/v0/setup'))).needed,
    communes: (secret: string, q: string, signal?: AbortSignal) =>
      knock<Place[]>(
        anonymous.GET('/api/v0/setup/communes', { params: { query: { q } }, ...atSetup(secret), ...until(signal) }),
      ),
    /** Whose page this is: it may be seen from another machine. */
    whose: async () => {
      const { machine = '', office = '' } = await knock<{ machine?: string; office?: string }>(
        anonymous.GET('/api/v0/setup'),
      )
      return [office, machine].filter((name) => name !== '').join(' · ')
    },
    /** How far the records have come of an office that this machine has joined; null: all are here. */
    arriving: async () => (await knock<{ arriving?: Arriving }>(anonymous.GET('/api/v0/setup'))).arriving ?? null,
    enterOffice: (secret: string, body: EnterOrder) =>
      knock<Entering>(anonymous.POST('/api/v0/setup/join', { body, ...atSetup(secret) })),
    entering: (secret: string) => knock<Entering>(anonymous.GET('/api/v0/setup/join', atSetup(secret))),
    sameWords: (secret: string, same: boolean) =>
      knock<Entering>(anonymous.PUT('/api/v0/setup/join/words', { body: { same }, ...atSetup(secret) })),
    enterSticks: (secret: string) => knock<StickPlace[]>(anonymous.GET('/api/v0/setup/sticks', atSetup(secret))),
    enterByStick: (secret: string, body: { path: string; machine: string }) =>
      knock<Entering>(anonymous.POST('/api/v0/setup/join/stick', { body, ...atSetup(secret) })),
    found: (secret: string, body: Founding) =>
      knock<{ officer: string }>(anonymous.POST('/api/v0/setup', { body, ...atSetup(secret) })),
    provinces: (secret: string) =>
      knock<{ code: string; name: string }[]>(anonymous.GET('/api/v0/setup/provinces', atSetup(secret))),
    foundProvince: (secret: string, body: ProvinceFounding) =>
      knock<{ officer: string }>(anonymous.POST('/api/v0/setup/province', { body, ...atSetup(secret) })),
    officers: () => knock<Officer[]>(anonymous.GET('/api/v0/officers')),
    signIn: (body: { code: string } | { officer: string; password: string }) =>
      knock<SignedIn>(anonymous.POST('/api/v0/session', { body })),
    session: () => run<Session>(client.GET('/api/v0/session')),
    signOut: async () => {
      const secret = await closeSession()
      if (secret !== undefined)
        await knock(anonymous.DELETE('/api/v0/session', { headers: { [sessionHeader]: secret } }))
    },
    setPassword: (body: { password: string; current?: string }) =>
      knock<undefined>(client.PUT('/api/v0/session/password', { body })),
    officeOfficers: () => run<OfficeOfficer[]>(client.GET('/api/v0/office/officers')),
    addOfficer: (body: OfficerFields, key: string) =>
      run<SignInCode & { officer: OfficeOfficer }>(client.POST('/api/v0/office/officers', { body, ...keyed(key) })),
    changeOfficer: (id: string, body: OfficerFields & { left?: string }) =>
      run<OfficeOfficer>(client.PUT('/api/v0/office/officers/{id}', { params: { path: { id } }, body })),
    officerCode: (id: string, device: string) =>
      run<SignInCode>(client.POST('/api/v0/office/officers/{id}/code', { params: { path: { id } }, body: { device } })),
    machines: () => run<CoveredDevice[]>(client.GET('/api/v0/office/machines')),
    giveDigit: (device: string, digit: number) =>
      run<CoveredDevice[]>(
        client.PUT('/api/v0/office/machines/{id}/digit', { params: { path: { id: device } }, body: { digit } }),
      ),
    visit: (to: string) => run<{ name: string; url: string }>(client.POST('/api/v0/visits', { body: { to } })),
    inviteMachine: () => run<Invitation>(client.POST('/api/v0/office/invitation')),
    invitation: () => run<Invitation>(client.GET('/api/v0/office/invitation')),
    agreeWords: (same: boolean) => run<Invitation>(client.PUT('/api/v0/office/invitation/words', { body: { same } })),
    inviteByStick: (code: string) =>
      run<Invitation>(client.POST('/api/v0/office/invitation/stick', { body: { code } })),
    uninvite: () => run<undefined>(client.DELETE('/api/v0/office/invitation')),
    keys: () => run<Keys>(client.GET('/api/v0/office/keys')),
    update: () => run<OfficeUpdate>(client.GET('/api/v0/office/update')),
    updateNow: () => run<unknown>(client.POST('/api/v0/office/update')),
    backups: () => run<Backups>(client.GET('/api/v0/office/backup')),
    backUp: (to: string) => run<BackupMade>(client.POST('/api/v0/office/backup', { body: { to } })),
    province: () => run<ProvinceCommunes>(client.GET('/api/v0/province')),
    joinedCommunes: () => run<{ code: string; name: string }[]>(client.GET('/api/v0/province/joined')),
    ...asksApi(client, run),
    ...watchCalls(client, run),
    ...firewallCalls(client, run),
    ...submissionCalls(client, run),
    ...roadmapCalls(client, run),
    offices: () => run<ProvinceOffices>(client.GET('/api/v0/province/offices')),
    office: (commune: string) =>
      run<OfficeHistory>(client.GET('/api/v0/province/offices/{commune}', { params: { path: { commune } } })),
    expectOffice: (commune: string, body: Expected) =>
      run<undefined>(client.PUT('/api/v0/province/offices/{commune}', { params: { path: { commune } }, body })),
    invite: (body: InviteOrder) => run<{ communes: string[] }>(client.POST('/api/v0/province/invitations', { body })),
    letters: (communes: string[]) =>
      run<{ html: string }>(client.POST('/api/v0/province/letters', { body: { communes } })),
    certify: (body: { passphrase?: string; stick?: string }) =>
      run<Certifying>(client.POST('/api/v0/province/certify', { body })),
    provinceMachines: () => run<ProvinceMachine[]>(client.GET('/api/v0/province/machines')),
    provinceMembers: () => run<components['schemas']['ProvinceMembers']>(client.GET('/api/v0/province/members')),
    revoke: (body: { machine: string; reason: string; password: string }) =>
      run<Revoked>(client.POST('/api/v0/province/machines/revoke', { body })),
    ...programCalls(client, run),
    acts: () => run<Acts>(client.GET('/api/v0/office/acts')),
    joining: () => run<Joining>(client.GET('/api/v0/office/province')),
    join: (code: string) => run<Joining>(client.POST('/api/v0/office/province', { body: { code } })),
    joinByStick: (path: string) => run<Joining>(client.POST('/api/v0/office/province/stick', { body: { path } })),
    enterProvince: (province: string) => run<Joining>(client.PUT('/api/v0/office/province', { body: { province } })),
    stopJoining: () => run<Joining>(client.DELETE('/api/v0/office/province')),
    calendar: (year: number) => run<Calendar>(client.GET('/api/v0/office/calendar', { params: { query: { year } } })),
    /** Dossiers whose date a day off moves. */
    promised: (day: string) =>
      run<Promised[]>(client.GET('/api/v0/office/days/{id}/promised', { params: { path: { id: day } } })),
    redate: (day: string) =>
      run<Promised[]>(client.POST('/api/v0/office/days/{id}/promised', { params: { path: { id: day } } })),
    node: () => run<NodeState>(client.GET('/api/v0/node')),
    schema: () => run<Schema>(client.GET('/api/v0/schema')),
    search: (c: string, body: Search, signal?: AbortSignal) =>
      run<Page>(client.POST('/api/v0/collections/{c}/search', { params: { path: { c } }, body, ...until(signal) })),
    record: (c: string, id: string) =>
      run<Rec>(client.GET('/api/v0/collections/{c}/records/{id}', { params: { path: { c, id } } })),
    create: (c: string, values: Values, key: string) =>
      run<Rec>(
        client.POST('/api/v0/collections/{c}/records', { params: { path: { c } }, body: { values }, ...keyed(key) }),
      ),
    change: (c: string, id: string, body: { version: Rec['version']; values: Values; again?: boolean }) =>
      run<Rec>(client.PATCH('/api/v0/collections/{c}/records/{id}', { params: { path: { c, id } }, body })),
    nextCopy: (c: string) => run<NextCopy>(client.GET('/api/v0/collections/{c}/next', { params: { path: { c } } })),
    countOn: (c: string, next: number) =>
      run<NextCopy>(client.PUT('/api/v0/collections/{c}/next', { params: { path: { c } }, body: { next } })),
    remove: (c: string, id: string, version: Rec['version']) =>
      run<Rec>(
        client.POST('/api/v0/collections/{c}/records/{id}/delete', { params: { path: { c, id } }, body: { version } }),
      ),
    restore: (c: string, id: string, version: Rec['version']) =>
      run<Rec>(
        client.POST('/api/v0/collections/{c}/records/{id}/restore', { params: { path: { c, id } }, body: { version } }),
      ),
    deleted: (c: string, cursor: string | undefined) =>
      run<DeletedPage>(
        client.GET('/api/v0/collections/{c}/deleted', {
          params: { path: { c }, query: cursor === undefined ? {} : { cursor } },
        }),
      ),
    move: (c: string, id: string, move: string, body: { version: Rec['version']; values: Values }) =>
      run<Rec>(
        client.POST('/api/v0/collections/{c}/records/{id}/moves/{move}', { params: { path: { c, id, move } }, body }),
      ),
    printSlip: (c: string, id: string, form: string, which: { anew?: boolean; printed_ms?: number } = {}) =>
      run<PrintedHtml>(
        client.POST('/api/v0/collections/{c}/records/{id}/slips/{form}', {
          params: { path: { c, id, form }, query: which },
        }),
      ),
    similar: async (c: string, values: Values) =>
      (
        await run<{ records: Rec[] }>(
          client.POST('/api/v0/collections/{c}/similar', { params: { path: { c } }, body: { values } }),
        )
      ).records,
    procedures: (q: string, signal?: AbortSignal) =>
      run<ProcedureFound[]>(client.GET('/api/v0/procedures', { params: { query: { q } }, ...until(signal) })),
    ...suggestionCalls(client, run),
    accents: (text: string, name: boolean) =>
      run<Accents>(client.POST('/api/v0/suggestions/accents', { body: { text, name } })),
    procedure: (code: string) =>
      run<Procedure>(client.GET('/api/v0/procedures/{code}', { params: { path: { code } } })),
    due: (body: { procedure: string; received_ms: number; term?: number }) =>
      run<DueAnswer>(client.POST('/api/v0/due', { body })),
    people: (q: string, signal?: AbortSignal) =>
      run<Person[]>(client.GET('/api/v0/people', { params: { query: { q } }, ...until(signal) })),
    /** What this officer has typed into a form and not saved. */
    draft: async (key: string) =>
      (await run<{ form: object | null }>(client.GET('/api/v0/drafts/{key}', { params: { path: { key } } }))).form,
    keepDraft: (key: string, form: object) =>
      run<undefined>(
        client.PUT('/api/v0/drafts/{key}', {
          params: { path: { key } },
          body: { form: form as Record<string, never> },
        }),
      ),
    dropDraft: (key: string) => run<undefined>(client.DELETE('/api/v0/drafts/{key}', { params: { path: { key } } })),
    attachFile: (c: string, id: string, file: File) =>
      run<Rec>(
        client.POST('/api/v0/collections/{c}/records/{id}/files', {
          params: { path: { c, id }, query: { name: file.name } },
          body: file as unknown as string, // binary in the contract
          bodySerializer: (body) => body,
          headers: { 'Content-Type': 'application/octet-stream' },
        }),
      ),
    detachFile: (c: string, id: string, hash: string) =>
      run<Rec>(
        client.DELETE('/api/v0/collections/{c}/records/{id}/files/{hash}', { params: { path: { c, id, hash } } }),
      ),
    ...reportCalls(client, run),
    fileContent: (c: string, id: string, hash: string) =>
      run<Blob>(
        client.GET('/api/v0/collections/{c}/records/{id}/files/{hash}', {
          params: { path: { c, id, hash } },
          parseAs: 'blob',
        }),
      ),
    history: (c: string, id: string, cursor: string | undefined) =>
      run<History>(
        client.GET('/api/v0/collections/{c}/records/{id}/history', {
          params: { path: { c, id }, query: cursor === undefined ? {} : { cursor } },
        }),
      ),
    inboxCounts: () => run<InboxCounts>(client.GET('/api/v0/inbox/counts')),
    inbox: (query: { kind?: InboxKind; cursor?: string }) =>
      run<Inbox>(client.GET('/api/v0/inbox', { params: { query } })),
    dismiss: (id: string) => run<undefined>(client.POST('/api/v0/inbox/{id}/dismiss', { params: { path: { id } } })),
    ...figureCalls(client, run),
    ...centreCalls(client, run),
    sticks: () => run<StickPlaces>(client.GET('/api/v0/sticks')),
    stick: (path: string) => run<StickContents>(client.POST('/api/v0/sticks/inspect', { body: { path } })),
    swapStick: (body: StickOrder) => run<StickSwapped>(client.POST('/api/v0/sticks/swap', { body })),
    links: (c: string, id: string) =>
      run<Links>(client.GET('/api/v0/collections/{c}/records/{id}/links', { params: { path: { c, id } } })),
    reminders: (everyone: boolean, limit: number) =>
      run<Reminders>(client.GET('/api/v0/reminders', { params: { query: { everyone, limit } } })),
    today: (heap: Heap | null, limit: number, whose: Whose | null, signal?: AbortSignal, byRisk = false) =>
      run<Today>(
        client.GET('/api/v0/today', {
          params: {
            query: {
              limit,
              ...(byRisk ? { order: 'risk' } : {}),
              ...(heap === null ? {} : { heap }),
              ...(whose === null ? {} : { whose }),
            },
          },
          ...until(signal),
        }),
      ),
    find: (q: string, signal?: AbortSignal) =>
      run<Found>(client.GET('/api/v0/find', { params: { query: { q, limit: 4 } }, ...until(signal) })),
    personOf: (c: string, id: string) =>
      run<PersonOf>(client.GET('/api/v0/collections/{c}/records/{id}/person', { params: { path: { c, id } } })),
    /** Reads a list that the official system exported; nothing is changed by it. */
    compareList: (file: File) =>
      run<Comparison>(
        client.POST('/api/v0/portal/list', {
          body: file as unknown as string, // binary in the contract
          bodySerializer: (body) => body,
          headers: { 'Content-Type': 'application/octet-stream' },
        }),
      ),
    ...sheetCalls(client, run),
    takeFromList: (records: { collection: string; id: string; version: Rec['version']; values: Values }[]) =>
      run<Taken>(client.POST('/api/v0/portal/take', { body: { records } })),
    cutLine: (device: string, cut: boolean) =>
      run<undefined>(client.POST('/api/v0/demo/lines/{device}', { params: { path: { device } }, body: { cut } })),
  }
}

export { Problem }
