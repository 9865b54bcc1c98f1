// Prints a line of JSON for each PDF in a folder, read by the page's own code. `make read-documents` runs it with the
// folder and the programs that recognise a scan's words and check signatures.
import { execFileSync } from 'node:child_process'
import { openAsBlob, readdirSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { runnerImport } from 'vite'

const [folder, wordsProgram, signaturesProgram] = process.argv.slice(2)
if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) {
  console.error('Name a folder of PDF files: make read-documents DIR=folder')
  process.exit(2)
}

const root = join(import.meta.dirname, '..')
const { module: reader } = await runnerImport(join(root, 'src/office/documents/pdftext/read.ts'), { root })
const ocr = async (picture) =>
  JSON.parse(execFileSync(wordsProgram, { input: Buffer.from(picture, 'base64'), stdio: 'pipe' }))

for (const file of readdirSync(folder).sort()) {
  const path = resolve(folder, file)
  if (!/\.pdf$/i.test(file) || !statSync(path).isFile()) continue
  const { head, source, unread, ocrError } = await reader.readDocument(await openAsBlob(path), ocr)
  const values = ['number', 'date', 'issuer', 'kind', 'subject'].map((name) => [name, head[name]?.value ?? ''])
  const problem = unread ?? ocrError?.message
  const { signatures, valid_signatures } = JSON.parse(execFileSync(signaturesProgram, [path]))
  console.log(JSON.stringify({ file, ...Object.fromEntries(values), signatures, valid_signatures, source, problem }))
}
