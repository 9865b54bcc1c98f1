// Reads a file in the page, finds its earlier entry, and stores it with its text.
import { useQuery } from '@tanstack/react-query'
import type { Api } from '../../../base/api/client'
import { useApi } from '../../../base/api/queries'
import type { Rec, RecordFile, Values } from '../../../base/api/types'
import { load } from '../../../base/loading'
import { earlierEntry, incoming } from '../numbering/doubts'
import { verdictOf } from '../signatures/verdict'
import type { Head } from './head'
import type { Reading } from './read'
import { signaturesCalls } from '../signatures/calls'
import { readingCalls } from './calls'

/** The register's field for each value of a document's head. */
export const fieldOf = {
  number: 'SoVanBan',
  date: 'NgayVanBan',
  issuer: 'CoQuan',
  kind: 'Loai',
  subject: 'TrichYeu',
} as const

export const parts = Object.keys(fieldOf) as (keyof Head)[]

export const valuesOf = (head: Head): Values =>
  Object.fromEntries(parts.flatMap((part) => (head[part]?.value ? [[fieldOf[part], head[part].value]] : [])))

/** What is worked out from a file stays true, and is forgotten with its page. */
export const once = { staleTime: 'static', gcTime: 0, retry: false, networkMode: 'always' } as const

const ids = new WeakMap<Blob, number>()
let lastId = 0

/** Tells files apart in the keys of queries, where all of them would look alike. */
export function idOf(file: Blob): number {
  if (!ids.has(file)) ids.set(file, ++lastId)
  return ids.get(file) ?? 0
}

const read = async (api: Api, file: Blob) =>
  (await load(() => import('./read'))).readDocument(file, api.with(readingCalls).scannedWords)

export function useReading(file: File | undefined) {
  const api = useApi()
  return useQuery({
    ...once,
    queryKey: ['reading', file && idOf(file)],
    queryFn: () => (file === undefined ? null : read(api, file)),
  })
}

async function hashOf(file: File): Promise<string> {
  const digest = await crypto.subtle.digest('SHA-256', new Uint8Array(await file.arrayBuffer()))
  return [...new Uint8Array(digest)].map((byte) => byte.toString(16).padStart(2, '0')).join('')
}

/** Finds the entry that has this very file, or else its number, date and issuer. */
export async function registeredAs(api: Api, file: File, { head }: Reading): Promise<Rec | null> {
  // Browsers hash only for pages that come over HTTPS or from this machine.
  const { id } = 'subtle' in crypto ? await api.with(readingCalls).registeredFile(await hashOf(file)) : { id: '' }
  return id === '' ? ((await earlierEntry(api, valuesOf(head), null)) ?? null) : api.record(incoming, id)
}

const addedFile = (before: Rec, saved: Rec) =>
  saved.files?.find(({ hash }) => !before.files?.some((old) => old.hash === hash))

/** Attaches a file with its text. One that wasn't read to its end is left to be read in the background. */
export async function attach(api: Api, record: Rec, file: File, { text, partial }: Reading): Promise<Rec> {
  const saved = await api.attachFile(record, file)
  const added = addedFile(record, saved)
  if (added !== undefined)
    await api.with(readingCalls).keepText(record.id, { file: added.hash, ...(!partial && { text: shorten(text) }) })
  return saved
}

/** Leaves out what a request has no room for. */
const shorten = (text: string) => text.slice(0, 1_300_000)

/** Returns the file that a save has added, if it may differ from what was signed. Its page tells all else. */
export async function changedAfterSigning(api: Api, before: Rec, saved: Rec): Promise<RecordFile | undefined> {
  const file = addedFile(before, saved)
  if (file === undefined) return undefined
  const verdict = verdictOf(await api.with(signaturesCalls).signatures(incoming, saved.id, file.hash))
  return ['changed', 'added', 'edited', 'unchecked'].includes(verdict) ? file : undefined
}

/** Reads a document's unread PDFs and any others named, and drops the words of those that were taken off. */
export async function updateText(api: Api, id: string, again: string[] = []): Promise<void> {
  const { files, stale } = await api.with(readingCalls).unreadFiles(id)
  if (stale) await api.with(readingCalls).keepText(id, { file: '' })
  for (const file of new Set([...files, ...again])) {
    const { readText } = await load(() => import('./read'), { background: true })
    const text = await readText(await api.fileContent(incoming, id, file), api.with(readingCalls).scannedWords)
    await api.with(readingCalls).keepText(id, { file, text: shorten(text) })
  }
}
