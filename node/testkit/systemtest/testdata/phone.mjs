// A hamlet's phone without its screens. It runs the scripts that a server of any release gives it, on one storage.
// Each line of input is a command in JSON. Each line of output says what the phone then has.
import { randomBytes } from 'node:crypto'
import { mkdtempSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join, resolve } from 'node:path'
import { createInterface } from 'node:readline'

const { IDBFactory, IDBKeyRange } = createRequire(resolve('../../../desktop/frontend/package.json'))('fake-indexeddb')
globalThis.IDBKeyRange = IDBKeyRange
const [database, newId] = [new IDBFactory(), () => randomBytes(16).toString('hex')]
let page, store

async function load(site) {
  const folder = mkdtempSync(join(process.argv[2], 'page'))
  const text = async (name) => (await fetch(site + name)).text()
  writeFileSync(join(folder, 'package.json'), '{"type":"module"}')
  for (const name of (await text('sw.js')).match(/(?<=')\w+\.js(?=')/g))
    writeFileSync(join(folder, name), await text(name))
  page = { ...(await import(join(folder, 'store.js'))), ...(await import(join(folder, 'sender.js'))) }
  store = new page.Store(database)
}

/** Fills in a form, or answers a request. */
async function write({ form, name, value }) {
  const { slip } = await store.run((t) => t.settings())
  const requests = (slip.questions ?? []).map((request) => ({ ...request, hamlet: slip.hamlet_code }))
  const definition = [...slip.forms, ...requests].find(({ id }) => id === form)
  const draft = new page.Draft(store, newId, definition)
  draft.content.typed[name] = value
  await draft.write({ answers: [{ name, label: name, value }], alarm: '', written_ms: Date.now() })
  if (definition.hamlet) await store.run((t) => t.noteOpened({ form, hamlet: definition.hamlet, atMs: 0 }))
}

for await (const line of createInterface({ input: process.stdin })) {
  const command = JSON.parse(line)
  if (command.load) await load(command.load)
  if (command.scan) await store.run((t) => t.set({ scanned: command.scan }))
  if (command.form) await write(command)
  const sender = new page.Sender(store, (path, request) => fetch(command.send + path, request), Date.now)
  if (command.send) await sender.run(() => undefined)
  const [forms, { slip }] = await store.run((t) => Promise.all([t.forms(), t.settings()]))
  const [states, requests] = [forms.map(({ state }) => state), (slip?.questions ?? []).map(({ title }) => title)]
  console.log(JSON.stringify({ hamlet: slip?.hamlet, states, requests, trouble: sender.trouble }))
}
