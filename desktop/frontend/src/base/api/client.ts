// The HTTP client: typed calls that return data or throw a Problem.
import createClient from 'openapi-fetch'
import { askCalls } from './asks'
import { at, fileBody, type Answer, type Run } from './calls'
import { batchCalls } from './batches'
import { benefitCalls } from './benefits'
import { centreCalls } from './centre'
import { communeListCalls } from './communeLists'
import { draftCalls } from './drafts'
import { duplicateCalls } from './duplicates'
import { editorCalls } from './editor'
import { figureCalls } from './figures'
import { householdListCalls } from './householdLists'
import { keyed } from './idempotency'
import { closeSession, sendInSession, sessionHeader } from './inSession'
import { asProblem, Problem, problemFrom } from './problem'
import { privacyCalls } from './privacy'
import { residentCalls } from './residents'
import { programCalls } from './programs'
import { handbackCalls } from './handback'
import { mergerCalls } from './mergers'
import { scoreCalls } from './scores'
import { openDataCalls } from './opendata'
import { protectionCalls, unlockCalls, type RecoverySheet } from './protection'
import { relayCalls } from './relay'
import { reportCalls } from './reports'
import { roadmapCalls } from './roadmap'
import type { paths } from './schema'
import { readSession } from './session'
import { definitionCalls } from './definitions'
import { safetyCalls } from './safety'
import { sheetCalls } from './sheets'
import { signInCalls, stepCalls } from './signin'
import { atSetup, wizardCalls } from './wizard'
import { readingCalls } from './reading'
import { suggestionCalls } from './suggestions'
import type {
  Comparison,
  ConnectionChange,
  DeletedPage,
  EnterOrder,
  Expected,
  Founding,
  Heap,
  History,
  Inbox,
  InboxKind,
  InviteOrder,
  OfficeOfficer,
  DateDecision,
  OfficerFields,
  Page,
  PersonOf,
  ProvinceFounding,
  Rec,
  Search,
  SignInCode,
  StickOrder,
  Today,
  Values,
  Way,
  Whose,
} from './types'
import { submissionCalls } from './submissions'
import { blockingCalls } from './blocking'
import { dispatchCalls } from './dispatch'
import { bookCalls } from './books'
import { numberingCalls } from './numbering'
import { signatureCalls } from './signatures'
import { restrictedCalls } from './restricted'
import { diagnosisCalls } from './diagnosis'
import { firewallCalls } from './firewall'
import { watchCalls } from './watch'
import { wordCalls } from './word'

type ApiOptions = {
  baseUrl?: string
  fetch?: (request: Request) => Promise<Response>
  language: () => string
  /** Called when the node says that the session is over, before the Problem is thrown. It may say why. */
  onSignedOut: (why?: string) => void
}

export type Api = ReturnType<typeof createApi>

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
  const run: Run = <T>(call: Promise<Answer>) => {
    const asked = readSession()?.secret
    return settle<T>(call, (why) => {
      if (readSession()?.secret === asked) onSignedOut(why)
    })
  }
  // A wrong password is also a 401, but it is not the end of a session.
  const knock: Run = <T>(call: Promise<Answer>) => settle<T>(call, () => undefined)
  return {
    isDemo: async () => (await knock(anonymous.GET('/api/v0/setup'))).demo === true,
    /** Whether no office has been founded on this machine yet. */
    setupNeeded: async () => (await knock(anonymous.GET('/api/v0/setup'))).needed,
    communes: (secret: string, q: string, signal?: AbortSignal) =>
      knock(
        anonymous.GET('/api/v0/setup/communes', { params: { query: { q } }, ...atSetup(secret), ...until(signal) }),
      ),
    /** Whose page this is: it may be seen from another machine. */
    whose: async () => {
      const { machine = '', office = '' } = await knock<{ machine?: string; office?: string }>(
        anonymous.GET('/api/v0/setup'),
      )
      return [office, machine].filter((name) => name !== '').join(' · ')
    },
    /** Why nobody can sign in on a machine that the province has revoked; null on any other. */
    revoked: async () => {
      const { revoked, revoked_main: main = false, office } = await knock(anonymous.GET('/api/v0/setup'))
      return revoked ? { why: revoked, main, inOffice: office !== undefined } : null
    },
    /** How far the records have come of an office that this machine has joined; null: all are here. */
    arriving: async () => (await knock(anonymous.GET('/api/v0/setup'))).arriving ?? null,
    enterOffice: (secret: string, body: EnterOrder) =>
      knock(anonymous.POST('/api/v0/setup/join', { body, ...atSetup(secret) })),
    /** Returns the code that this machine shows. An address, or '' for none, changes where it calls. */
    joinCode: (secret: string, address?: string) =>
      knock(
        anonymous.POST('/api/v0/setup/join/code', {
          body: address === undefined ? {} : { address },
          ...atSetup(secret),
        }),
      ),
    entering: (secret: string) => knock(anonymous.GET('/api/v0/setup/join', atSetup(secret))),
    sameWords: (secret: string, same: boolean) =>
      knock(anonymous.PUT('/api/v0/setup/join/words', { body: { same }, ...atSetup(secret) })),
    enterSticks: (secret: string) => knock(anonymous.GET('/api/v0/setup/sticks', atSetup(secret))),
    enterByStick: (secret: string, body: { path: string; machine: string; sheet?: RecoverySheet }) =>
      knock(anonymous.POST('/api/v0/setup/join/stick', { body, ...atSetup(secret) })),
    found: (secret: string, body: Founding) => knock(anonymous.POST('/api/v0/setup', { body, ...atSetup(secret) })),
    checkFirstPassword: (secret: string, body: { name: string; password: string }) =>
      knock(anonymous.POST('/api/v0/setup/password-check', { body, ...atSetup(secret) })),
    provinces: (secret: string) => knock(anonymous.GET('/api/v0/setup/provinces', atSetup(secret))),
    foundProvince: (secret: string, body: ProvinceFounding) =>
      knock(anonymous.POST('/api/v0/setup/province', { body, ...atSetup(secret) })),
    officers: () => knock(anonymous.GET('/api/v0/officers')),
    signIn: (body: { code: string } | { officer: string; password: string }) =>
      knock(anonymous.POST('/api/v0/session', { body })),
    session: () => run(client.GET('/api/v0/session')),
    signOut: async () => {
      const secret = await closeSession()
      if (secret !== undefined)
        await knock(anonymous.DELETE('/api/v0/session', { headers: { [sessionHeader]: secret } }))
    },
    setPassword: (body: { password: string; current?: string }) =>
      knock(client.PUT('/api/v0/session/password', { body })),
    ...stepCalls(anonymous, knock),
    ...signInCalls(client, run),
    officeOfficers: () => run(client.GET('/api/v0/office/officers')),
    addOfficer: (body: OfficerFields, key: string) =>
      run<SignInCode & { officer: OfficeOfficer }>(client.POST('/api/v0/office/officers', { body, ...keyed(key) })),
    changeOfficer: (id: string, body: OfficerFields & { left?: string }) =>
      run(client.PUT('/api/v0/office/officers/{id}', { ...at({ id }), body })),
    officerCode: (id: string, device: string) =>
      run(client.POST('/api/v0/office/officers/{id}/code', { ...at({ id }), body: { device } })),
    machines: () => run(client.GET('/api/v0/office/machines')),
    attendance: () => run(client.GET('/api/v0/office/attendance')),
    setMachineUse: (device: string, inUse: boolean) =>
      run(client.PUT('/api/v0/office/machines/{id}/use', { ...at({ id: device }), body: { in_use: inUse } })),
    giveDigit: (device: string, digit: number) =>
      run(client.PUT('/api/v0/office/machines/{id}/digit', { ...at({ id: device }), body: { digit } })),
    visit: (to: string) => run(client.POST('/api/v0/visits', { body: { to } })),
    inviteMachine: () => run(client.POST('/api/v0/office/invitation')),
    addMachine: (body: { code: string; machine: string }) =>
      run(client.POST('/api/v0/office/invitation/code', { body })),
    invitation: () => run(client.GET('/api/v0/office/invitation')),
    agreeWords: (same: boolean) => run(client.PUT('/api/v0/office/invitation/words', { body: { same } })),
    inviteByStick: (code: string) => run(client.POST('/api/v0/office/invitation/stick', { body: { code } })),
    uninvite: () => run(client.DELETE('/api/v0/office/invitation')),
    keys: () => run(client.GET('/api/v0/office/keys')),
    update: () => run(client.GET('/api/v0/office/update')),
    updateNow: () => run(client.POST('/api/v0/office/update')),
    backups: () => run(client.GET('/api/v0/office/backup')),
    backUp: (to: string) => run(client.POST('/api/v0/office/backup', { body: { to } })),
    province: () => run(client.GET('/api/v0/province')),
    joinedCommunes: () => run(client.GET('/api/v0/province/joined')),
    ...askCalls(client, run),
    ...watchCalls(client, run),
    ...benefitCalls(client, run),
    ...handbackCalls(client, run),
    ...batchCalls(client, run),
    ...mergerCalls(client, run),
    ...scoreCalls(client, run),
    ...duplicateCalls(client, run),
    ...openDataCalls(client, run),
    ...wordCalls(client, run),
    ...diagnosisCalls(client, run),
    ...firewallCalls(client, run),
    ...protectionCalls(client, run),
    ...unlockCalls(anonymous, knock),
    ...wizardCalls(anonymous, knock),
    ...safetyCalls(client, run),
    ...definitionCalls(client, run),
    ...editorCalls(client, run),
    ...blockingCalls(client, run),
    ...privacyCalls(client, run),
    ...residentCalls(client, run),
    ...restrictedCalls(client, run),
    ...bookCalls(client, run),
    ...numberingCalls(client, run),
    ...signatureCalls(client, run),
    ...dispatchCalls(client, run),
    ...submissionCalls(client, run),
    ...roadmapCalls(client, run),
    offices: () => run(client.GET('/api/v0/province/offices')),
    office: (commune: string) => run(client.GET('/api/v0/province/offices/{commune}', at({ commune }))),
    expectOffice: (commune: string, body: Expected) =>
      run(client.PUT('/api/v0/province/offices/{commune}', { ...at({ commune }), body })),
    invite: (body: InviteOrder) => run(client.POST('/api/v0/province/invitations', { body })),
    letters: (communes: string[]) => run(client.POST('/api/v0/province/letters', { body: { communes } })),
    certify: (body: { passphrase?: string; stick?: string }) => run(client.POST('/api/v0/province/certify', { body })),
    setAdmission: (body: { on: boolean; passphrase: string }) =>
      run(client.PUT('/api/v0/province/admission', { body })),
    webSettings: () => run(client.GET('/api/v0/province/web')),
    changeWebSettings: (body: { page_name?: string; public?: string; public_proxies?: string[] }) =>
      run(client.PATCH('/api/v0/province/web', { body })),
    provinceMachines: () => run(client.GET('/api/v0/province/machines')),
    provinceMembers: () => run(client.GET('/api/v0/province/members')),
    revoke: (body: { machine: string; reason: string; password: string }) =>
      run(client.POST('/api/v0/province/machines/revoke', { body })),
    ...programCalls(client, run),
    acts: () => run(client.GET('/api/v0/office/acts')),
    connection: () => run(client.GET('/api/v0/node/connection')),
    changeConnection: (body: ConnectionChange) => run(client.PATCH('/api/v0/node/connection', { body })),
    probeWay: (body: Way) => run(client.POST('/api/v0/node/connection/probe', { body })),
    serverAddresses: () => run(client.GET('/api/v0/province/addresses')),
    publicSide: () => run(client.GET('/api/v0/province/public')),
    setPublicAddress: (address: string) => run(client.PUT('/api/v0/province/public', { body: { address } })),
    announceAddresses: (addresses: string[]) => run(client.PUT('/api/v0/province/addresses', { body: { addresses } })),
    joining: () => run(client.GET('/api/v0/office/province')),
    join: (code: string) => run(client.POST('/api/v0/office/province', { body: { code } })),
    joinByStick: (path: string) => run(client.POST('/api/v0/office/province/stick', { body: { path } })),
    enterProvince: (province: string) => run(client.PUT('/api/v0/office/province', { body: { province } })),
    stopJoining: () => run(client.DELETE('/api/v0/office/province')),
    calendar: (year: number) => run(client.GET('/api/v0/office/calendar', { params: { query: { year } } })),
    /** Dossiers whose date a day off moves. */
    promised: (day: string) => run(client.GET('/api/v0/office/days/{id}/promised', at({ id: day }))),
    redate: (day: string) => run(client.POST('/api/v0/office/days/{id}/promised', at({ id: day }))),
    node: () => run(client.GET('/api/v0/node')),
    schema: () => run(client.GET('/api/v0/schema')),
    search: (c: string, body: Search, signal?: AbortSignal) =>
      run<Page>(client.POST('/api/v0/collections/{c}/search', { ...at({ c }), body, ...until(signal) })),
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
    nextCopy: (c: string) => run(client.GET('/api/v0/collections/{c}/next', at({ c }))),
    countOn: (c: string, next: number) =>
      run(client.PUT('/api/v0/collections/{c}/next', { ...at({ c }), body: { next } })),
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
    printSlip: (c: string, id: string, form: string, which: { anew?: boolean; printed_ms?: number } = {}) =>
      run(
        client.POST('/api/v0/collections/{c}/records/{id}/slips/{form}', {
          params: { path: { c, id, form }, query: which },
        }),
      ),
    similar: async (c: string, values: Values) =>
      (
        await run<{ records: Rec[] }>(
          client.POST('/api/v0/collections/{c}/similar', { ...at({ c }), body: { values } }),
        )
      ).records,
    preview: (c: string, values: Values) =>
      run(client.POST('/api/v0/collections/{c}/preview', { ...at({ c }), body: { values } })),
    datesWaiting: () => run(client.GET('/api/v0/redating/waiting')),
    misdatedRecords: () => run(client.GET('/api/v0/redating')),
    decideDates: (body: DateDecision) => run(client.POST('/api/v0/redating', { body })),
    recordCash: (c: string, id: string) => run(client.GET('/api/v0/collections/{c}/records/{id}/cash', at({ c, id }))),
    refund: (c: string, id: string, body: { version: string; reason: string; amount?: number; cancels?: string }) =>
      run<Rec>(client.POST('/api/v0/collections/{c}/records/{id}/refunds', { ...at({ c, id }), body })),
    cash: (from: string, to: string) => run(client.GET('/api/v0/cash', { params: { query: { from, to } } })),
    procedures: (q: string, signal?: AbortSignal) =>
      run(client.POST('/api/v0/procedures/search', { body: { q }, ...until(signal) })),
    ...suggestionCalls(client, run),
    ...readingCalls(client, run),
    accents: (text: string, name: boolean) => run(client.POST('/api/v0/suggestions/accents', { body: { text, name } })),
    procedure: (code: string) => run(client.GET('/api/v0/procedures/{code}', at({ code }))),
    due: (body: { procedure: string; received_ms: number; term?: number }) => run(client.POST('/api/v0/due', { body })),
    people: (q: string, signal?: AbortSignal) =>
      run(client.POST('/api/v0/people/search', { body: { q }, ...until(signal) })),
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
    ...relayCalls(client, run),
    ...reportCalls(client, run),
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
    inboxCounts: () => run(client.GET('/api/v0/inbox/counts')),
    inbox: (query: { kind?: InboxKind; cursor?: string }) =>
      run<Inbox>(client.GET('/api/v0/inbox', { params: { query } })),
    findings: (c: string, id: string) =>
      run(client.GET('/api/v0/collections/{c}/records/{id}/findings', at({ c, id }))),
    settle: (c: string, id: string, body: { finding: string; choice: string }) =>
      run(client.POST('/api/v0/collections/{c}/records/{id}/settle', { ...at({ c, id }), body })),
    dismiss: (id: string) => run(client.POST('/api/v0/inbox/{id}/dismiss', at({ id }))),
    ...figureCalls(client, run),
    ...centreCalls(client, run),
    sticks: () => run(client.GET('/api/v0/sticks')),
    stick: (path: string) => run(client.POST('/api/v0/sticks/inspect', { body: { path } })),
    swapStick: (body: StickOrder) => run(client.POST('/api/v0/sticks/swap', { body })),
    links: (c: string, id: string) => run(client.GET('/api/v0/collections/{c}/records/{id}/links', at({ c, id }))),
    reminders: (everyone: boolean, limit: number) =>
      run(client.GET('/api/v0/reminders', { params: { query: { everyone, limit } } })),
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
      run(client.POST('/api/v0/find', { body: { q, limit: 4 }, ...until(signal) })),
    personOf: (c: string, id: string) =>
      run<PersonOf>(client.GET('/api/v0/collections/{c}/records/{id}/person', at({ c, id }))),
    /** Reads a list that the official system exported; nothing is changed by it. */
    compareList: (file: File) => run<Comparison>(client.POST('/api/v0/portal/list', fileBody(file))),
    ...sheetCalls(client, run),
    ...householdListCalls(client, run),
    ...communeListCalls(client, run),
    takeFromList: (records: { collection: string; id: string; version: Rec['version']; values: Values }[]) =>
      run(client.POST('/api/v0/portal/take', { body: { records } })),
    cutLine: (device: string, cut: boolean) =>
      run(client.POST('/api/v0/demo/lines/{device}', { ...at({ device }), body: { cut } })),
  }
}

export { Problem }
