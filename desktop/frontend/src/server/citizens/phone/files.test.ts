import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import ts from 'typescript'
import { expect, it } from 'vitest'

const folder = '../../node/server/citizens/phone/page'
const names = readdirSync(folder)
const textOf = (name: string) => readFileSync(join(folder, name), 'utf8')
const scripts = names.filter((name) => name.endsWith('.js'))

it('weighs at most 60 KB compressed', () => {
  const sizes = names.map((name) => gzipSync(readFileSync(join(folder, name))).length)
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThanOrEqual(60_000)
})

it('has the service worker keep every file', () => {
  const kept = /const files = \[(.*?)\]/s.exec(textOf('sw.js'))?.[1]?.match(/[\w./]+/g)
  expect(kept?.toSorted()).toEqual(['./', ...names.filter((name) => name !== 'sw.js' && name !== 'index.html')])
})

it.each(scripts)('writes %s in the syntax of 2018, and sets no markup', (name) => {
  const compiled = (target: ts.ScriptTarget) =>
    ts.transpile(textOf(name), { target, module: ts.ModuleKind.ESNext, useDefineForClassFields: true })
  expect(compiled(ts.ScriptTarget.ES2018)).toBe(compiled(ts.ScriptTarget.ESNext))
  expect(textOf(name)).not.toMatch(/innerHTML|outerHTML|insertAdjacentHTML|document\.write/)
})
