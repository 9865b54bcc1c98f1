// Importing a file into a register.
import { type Schemas, fileBody, type Transport } from '../../base/api/calls'
import { type Watch, streamed, follow } from '../../base/api/sheets'

export type CommuneList = Schemas['CommuneList']
export type Distribution = Schemas['Distribution']

export type Preview = Schemas['ImportPreview']
export type PreviewColumn = Schemas['ImportColumn']
export type ImportReport = Schemas['ImportReport']
export type Layout = Schemas['FileLayout']
export type SheetChoice = Schemas['SheetChoice']

export type Similar = Schemas['SimilarRows']

/** What becomes of the rows that resemble records. It counts only for the pairs whose version she has `seen`. */
export type Decisions = { seen: string; all?: string; rows?: Record<number, string> }

/** A person's answers; the node finds out whatever is missing. */
export type Choices = {
  sheets?: SheetChoice[]
  dates?: string
  accents?: string[]
  columns?: Record<string, string>
  values?: Record<string, string>
  words?: Record<string, Record<string, string>>
}

/** `overwrite` also applies the rows that would be held back. */
export type ImportMode = { dry: boolean; overwrite?: boolean; similar?: Decisions | undefined }

const upload = (c: string, file: File, choices: Choices, { similar, ...mode }: ImportMode) => ({
  params: {
    path: { c },
    query: { choices: JSON.stringify({ sheets: [], ...choices, similar: similar ?? {} }), cautious: true, ...mode },
  },
  ...fileBody(file),
})

export const importsCalls = ({ client, run }: Transport) => ({
  lookAtFile: (c: string, file: File, choices: Choices) =>
    run(client.POST('/api/v0/collections/{c}/import/look', upload(c, file, choices, { dry: true }))),
  importFile: (c: string, file: File, choices: Choices, mode: ImportMode, watch: Watch) =>
    follow<ImportReport>(
      run,
      client.POST('/api/v0/collections/{c}/import', { ...upload(c, file, choices, mode), ...streamed(watch) }),
      watch,
    ),
})
