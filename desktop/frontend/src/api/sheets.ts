// Files in and out. Long work answers in lines: progress, pieces of a file, and at last a result.
import type { Client } from 'openapi-fetch'
import { Problem, problemFrom } from './problem'
import type { components, paths } from './schema'
import type { Search } from './types'

type Schemas = components['schemas']
export type Preview = Schemas['ImportPreview']
export type PreviewColumn = Schemas['ImportColumn']
export type ImportReport = Schemas['ImportReport']
export type Written = Schemas['Written']
export type Table = Pick<Schemas['ShownTable'], 'columns'> & { rows: (string | number | null)[][] }
export type Format = Schemas['ShownTable']['format']

/** A person's answers; the node finds out whatever is missing. */
export type Choices = {
  sheet?: string
  header?: number
  dates?: string
  accents?: string[]
  columns?: Record<string, string>
  values?: Record<string, string>
  words?: Record<string, Record<string, string>>
}

/** `overwrite` also applies the rows that would be held back. */
export type ImportMode = { dry: boolean; overwrite?: boolean }

/** The total is 0 while it isn't known. */
export type Progress = { done: number; total: number }
export type Watch = { signal: AbortSignal; onProgress: (progress: Progress) => void }
export type Made<Result> = { result: Result; file: Blob }

type Line<Result> = { line?: Schemas['Piece']; result?: Result; problem?: { status: number } }
type Run = <T>(call: Promise<{ data?: unknown; error?: unknown; response: Response }>) => Promise<T>

/** An answer that ends without a result is a failure: half a file must not be saved. */
export async function readLines<Result>(
  body: ReadableStream<Uint8Array>,
  onProgress: Watch['onProgress'],
): Promise<Made<Result>> {
  const reader = body.getReader()
  const decoder = new TextDecoder()
  const pieces: BlobPart[] = []
  let rest = ''
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const lines = (rest + decoder.decode(chunk.value, { stream: true })).split('\n')
    rest = lines.pop() ?? ''
    for (const { line, result, problem } of lines.map((text) => JSON.parse(text) as Line<Result>)) {
      if (problem !== undefined) throw problemFrom(problem.status, problem)
      if (result !== undefined) return { result, file: new Blob(pieces, { type: 'application/octet-stream' }) }
      if (line?.data !== undefined) pieces.push(Uint8Array.from(atob(line.data), (byte) => byte.charCodeAt(0)))
      if (line?.done !== undefined) onProgress({ done: line.done, total: line.total ?? 0 })
    }
  }
  throw new Problem('unreachable', 0, '')
}

export function sheetCalls(client: Client<paths>, run: Run) {
  const upload = (c: string, file: File, choices: Choices, mode: ImportMode) => ({
    params: { path: { c }, query: { choices: JSON.stringify(choices), cautious: true, ...mode } },
    body: file as unknown as string, // binary in the contract
    bodySerializer: (body: unknown) => body,
    headers: { 'Content-Type': 'application/octet-stream' },
  })
  return {
    lookAtFile: (c: string, file: File, choices: Choices) =>
      run<Preview>(client.POST('/api/v0/collections/{c}/import/look', upload(c, file, choices, { dry: true }))),
    importFile: async (c: string, file: File, choices: Choices, mode: ImportMode, { signal, onProgress }: Watch) =>
      readLines<ImportReport>(
        await run(
          client.POST('/api/v0/collections/{c}/import', {
            ...upload(c, file, choices, mode),
            parseAs: 'stream',
            signal,
          }),
        ),
        onProgress,
      ),
    exportList: async (
      c: string,
      body: { search: Search; columns: string[]; format: Format; english: boolean },
      { signal, onProgress }: Watch,
    ) =>
      readLines<Written>(
        await run(
          client.POST('/api/v0/collections/{c}/export', { params: { path: { c } }, body, parseAs: 'stream', signal }),
        ),
        onProgress,
      ),
    exportTable: async (body: Table & { title: string; format: Format }, { signal, onProgress }: Watch) =>
      readLines<Written>(await run(client.POST('/api/v0/export', { body, parseAs: 'stream', signal })), onProgress),
  }
}
