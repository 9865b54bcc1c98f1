// What the pages read, as react-query hooks. Everything comes from the node on this
// machine, so no read waits for a line; what is shown stays while a new answer is read.
import { keepPreviousData, QueryClient, useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { createContext, useContext } from 'react'
import { changesWhen, followedMs, readsSettings, touches } from './changes'
import type { Api } from './client'
import { asProblem, Problem } from './problem'
import { useSharedQuery } from './sharedQuery'
import type { Collection, Page, Rec, Right, Search, SeparateRight, Values } from './types'
import type { Calls } from './calls'

const ApiContext = createContext<Api | null>(null)
export const ApiProvider = ApiContext.Provider

/** The calls of all these groups in one type. */
export type Joined<Groups> = Groups extends [Calls<infer First>, ...infer Rest] ? First & Joined<Rest> : unknown

/** The shared calls, together with those of the given folders. */
export function useApi<Groups extends Calls[]>(...groups: Groups): Api & Joined<Groups> {
  const api = useContext(ApiContext)
  if (api === null) throw new Error('useApi outside of ApiProvider')
  return groups.reduce<Api>((joined, calls) => joined.with(calls), api) as Api & Joined<Groups>
}

/** What isn't ready yet, as an index that is being made, is asked for again. */
const againMs = 3_000

export function createQueryClient(): QueryClient {
  return new QueryClient({
    defaultOptions: {
      // 'always': the browser's idea of being offline says nothing about the node beside it.
      queries: {
        networkMode: 'always',
        retry: false,
        staleTime: 2_000,
        refetchInterval: ({ state }) =>
          state.error !== null && asProblem(state.error).code === 'unavailable' ? againMs : false,
      },
      mutations: { networkMode: 'always', retry: false },
    },
  })
}

/** Sends a change. Whether it succeeds or not, the queries under `queryKey` are read again; `[]` means all of them. */
export function useWrite<Input = void, Output = unknown>(
  queryKey: string[],
  send: (input: Input) => Promise<Output>,
  options: { onSuccess?: (answer: Output) => void; gcTime?: number } = {},
) {
  const client = useQueryClient()
  return useMutation({
    ...options,
    mutationFn: (input: Input) => send(input),
    onSettled: () => client.invalidateQueries({ queryKey }),
  })
}

export const minuteMs = 60_000

// Every page needs these three.
export const nodeQuery = (api: Api) => ({ queryKey: ['node'], queryFn: api.node, staleTime: followedMs })
export const sessionQuery = (api: Api) => ({ queryKey: ['session'], queryFn: api.session, ...readsSettings })
export const schemaQuery = (api: Api) => ({
  queryKey: ['schema'],
  queryFn: api.schema,
  ...readsSettings,
  staleTime: Infinity,
})

export function useNode() {
  return useSharedQuery({ ...nodeQuery(useApi()), refetchInterval: minuteMs })
}

export const useAtProvince = () => useNode().data?.role === 'province'

/** What the node says about the signed-in officer and her session. Undefined until it has answered. */
export function useSignedIn() {
  return useSharedQuery(sessionQuery(useApi())).data
}

/** What the signed-in officer may do; nothing until the node has said it. */
export function useRights() {
  const data = useSignedIn()
  const may = (right: Right) => data?.rights.includes(right) === true
  return { may, leads: data?.leads === true, desk: data?.desk, known: data !== undefined }
}

/** Whether an administrator has withheld any of these rights. In the settings' registers, only exporting can be. */
export function useWithheld(collection: string | null, ...rights: SeparateRight[]): boolean {
  const withheld = useSignedIn()?.withheld ?? []
  const inSettings = useSchema().data?.collections.find(({ id }) => id === collection)?.place === 'settings'
  return !inSettings && rights.some((right) => withheld.includes(right))
}

/** Whether this officer may only look at a register: by the node, by their roles, or since it has a page of its own. */
export function useReadOnly(collection: Collection): boolean {
  const node = useNode().data
  const { may } = useRights()
  return (
    node?.read_only !== false ||
    collection.kept_by !== undefined ||
    !may(collection.place === 'settings' ? 'manage' : 'write')
  )
}

export function useSchema() {
  return useSharedQuery(schemaQuery(useApi()))
}

/** The index of a register that has just arrived is ready within moments, so the first refusals aren't shown. */
const quietRetries = 8
const quietRetryMs = 500

/** A list changes with its register, and when one of its records may have been delivered. */
export const readsList = (collection: string, search: Search) =>
  changesWhen((change, schema, page) => {
    if (page === undefined || search.tick !== undefined || search.derived === true) return true
    const moved = ({ tick }: Rec) => tick === 'here' || (tick === 'office' && change.delivered)
    return (page as Page).items.some(moved) || touches(change, schema, ({ id }) => id === collection)
  })

export function useSearchPage(collection: string, search: Search, enabled = true) {
  const api = useApi()
  const client = useQueryClient()
  const queryKey = ['records', collection, 'search', search]
  return useQuery({
    queryKey,
    ...readsList(collection, search),
    retry: (failures, error) =>
      asProblem(error).code === 'unavailable' &&
      failures < quietRetries &&
      client.getQueryState(queryKey)?.errorUpdateCount === 0,
    retryDelay: quietRetryMs,
    queryFn: ({ signal }) => api.search(collection, search, signal),
    enabled,
    placeholderData: keepPreviousData,
  })
}

export function useRecord(collection: string, id: string) {
  const api = useApi()
  return useQuery({ queryKey: ['records', collection, 'one', id], queryFn: () => api.record(collection, id) })
}

export function useHistory(collection: string, id: string, cursor: string | undefined) {
  const api = useApi()
  return useQuery({
    queryKey: ['records', collection, 'history', id, cursor],
    queryFn: () => api.history(collection, id, cursor),
    placeholderData: keepPreviousData,
  })
}

export function useDeletedPage(collection: string, cursor: string | undefined, enabled: boolean) {
  const api = useApi()
  return useQuery({
    queryKey: ['records', collection, 'deleted', cursor],
    queryFn: () => api.deleted(collection, cursor),
    enabled,
    placeholderData: keepPreviousData,
  })
}

export function useLinks(collection: string, id: string, enabled = true) {
  const api = useApi()
  return useQuery({ queryKey: ['records', collection, 'links', id], queryFn: () => api.links(collection, id), enabled })
}

/** Asks the officer whether a record should go back for signature. It is given the node's reason. */
export const SignAgainContext = createContext((_reason: string) => Promise.resolve(false))

/** Asks the officer why she makes a correction. It is given the node's question, and answers null if she gives up. */
export const ReasonContext = createContext((_question: string) => Promise.resolve<string | null>(null))

/** Sends a save, and sends it again with the officer's reason if the node says that it is a correction. */
export function useWithReason() {
  const ask = useContext(ReasonContext)
  return (send: (more: { reason?: string }) => Promise<Rec>) =>
    send({}).catch(async (error: unknown) => {
      const { code, status, detail, errors } = asProblem(error)
      if (!errors.some(({ location }) => location === 'reason')) throw error
      const reason = await ask(detail)
      if (reason === null) throw new Problem(code, status, detail)
      return send({ reason })
    })
}

/** `api.change`, which asks before it changes what was signed. If the officer declines, it fails with the reason. */
export function useChange(): Api['change'] {
  const api = useApi()
  const agrees = useContext(SignAgainContext)
  const withReason = useWithReason()
  const save: Api['change'] = (collection, id, change) =>
    withReason((more) => api.change(collection, id, { ...change, ...more }))
  return (collection, id, change) =>
    save(collection, id, change).catch(async (error: unknown) => {
      const { code, status, detail, errors } = asProblem(error)
      if (!errors.some(({ location }) => location === 'keep_signature')) throw error
      if (!(await agrees(detail))) throw new Problem(code, status, detail)
      return save(collection, id, { ...change, keep_signature: false })
    })
}

/** Saves some of a record's values, on the version that was seen. */
export function useSaveValues(record: Rec, onSaved?: (saved: Rec) => void) {
  const change = useChange()
  const accept = useAcceptRecord()
  return useMutation({
    mutationFn: (values: Values) => change(record.collection, record.id, { version: record.version, values }),
    onSuccess: (saved) => {
      accept(saved)
      onSaved?.(saved)
    },
  })
}

/** Deletes a record or takes its deletion back, on the version that was seen. */
export function useExistence(onDone: (record: Rec) => void) {
  const api = useApi()
  const accept = useAcceptRecord()
  return useMutation({
    mutationFn: ({ to, of }: { to: 'remove' | 'restore'; of: { collection: string; id: string; version: string } }) =>
      api[to](of.collection, of.id, of.version),
    onSuccess: (record) => {
      accept(record)
      onDone(record)
    },
  })
}

/** After a save: the answer is the record's new state, and everything else is read again. */
export function useAcceptRecord() {
  const client = useQueryClient()
  return (record: Rec) => {
    if (record.cells !== undefined) client.setQueryData(['records', record.collection, 'one', record.id], record)
    for (const key of ['records', 'kpis', 'node', 'inbox']) void client.invalidateQueries({ queryKey: [key] })
  }
}

/** Whether this is an office or a server of the Party or the Front, which have no dossiers and no centre. */
export function useApart(): boolean {
  const node = useNode().data
  return /\/(party|front)$/.test(node?.commune?.code ?? node?.scope ?? '')
}
