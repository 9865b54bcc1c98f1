// Files in and out. Long work answers in lines: progress, pieces of a file, and at last a result.
import { bytesOf } from './base64'
import { at, type Answer, type Http, type Run, type Schemas } from './calls'
import { Problem, problemFrom } from './problem'
import type { Search } from './types'
export type Written = Schemas['Written']
export type Printout = Schemas['Printout']
export type Table = Pick<Schemas['ShownTable'], 'columns'> & { rows: (string | number | null)[][] }
export type Format = Schemas['ShownTable']['format']

/** The total is 0 while it isn't known. */
export type Progress = { done: number; total: number }
export type Watch = { signal: AbortSignal; onProgress: (progress: Progress) => void }
export type Made<Result> = { result: Result; file: Blob }

type Line<Result> = { line?: Schemas['Piece']; result?: Result; problem?: { status: number } }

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
      if (line?.data !== undefined) pieces.push(bytesOf(line.data))
      if (line?.done !== undefined) onProgress({ done: line.done, total: line.total ?? 0 })
    }
  }
  throw new Problem('unreachable', 0, '')
}

export const streamed = ({ signal }: Watch) => ({ parseAs: 'stream' as const, signal })

/** Reads a streamed answer to its end. */
export const follow = async <Result>(run: Run, call: Promise<Answer>, { onProgress }: Watch) =>
  readLines<Result>(await run<ReadableStream<Uint8Array>>(call), onProgress)

export function sheetCalls(client: Http, run: Run) {
  return {
    printedList: (c: string, body: Omit<Schemas['PrintRequest'], 'search'> & { search?: Search }) =>
      run<Printout>(client.POST('/api/v0/collections/{c}/printed', { ...at({ c }), body })),
    exportList: (
      c: string,
      body: { search: Search; columns: string[]; format: Format; english: boolean; restricted: boolean },
      watch: Watch,
    ) =>
      follow<Written>(
        run,
        client.POST('/api/v0/collections/{c}/export', { ...at({ c }), body, ...streamed(watch) }),
        watch,
      ),
    exportTable: (body: Table & { title: string; heading?: string; format: Format }, watch: Watch) =>
      follow<Written>(run, client.POST('/api/v0/export', { body, ...streamed(watch) }), watch),
  }
}
