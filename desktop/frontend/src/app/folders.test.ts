import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { renderHook } from '@testing-library/react'
import { expect, it } from 'vitest'
import { matchRoute, useRouter } from 'wouter'
import { routeFiles, settingsFiles } from './folders'
import { routes } from './routes'

it('gives no address to the routes of two folders', () => {
  const { parser } = renderHook(useRouter).result.current
  const ownerOf = (route: (typeof routes)[number]) => routeFiles.findIndex((file) => file.routes?.includes(route))
  const addresses = routes.flatMap(({ path }) => [path, path.replace(/\/:\w+\?/g, '')])
  expect(routeFiles.length).toBeGreaterThan(20)
  for (const address of addresses.map((path) => path.replace(/[:?]/g, ''))) {
    const matching = routes.filter(({ path }) => matchRoute(parser, path, address)[0])
    expect(new Set(matching.map(ownerOf)).size, address).toBe(1)
  }
})

it('names a topic only for a page that exists', () => {
  const pages = routeFiles.flatMap(({ topics = {} }) => Object.keys(topics))
  expect(routes.map(({ page }) => page)).toEqual(expect.arrayContaining(pages))
})

it('gives each part of the settings to one folder', () => {
  const names = settingsFiles.flatMap(({ settings }) => Object.keys(settings))
  expect(names).toEqual([...new Set(names)])
})

// The lint's rule against cycles doesn't follow `import()`.
it('has no import cycle, not even through a lazy page', () => {
  const names = readdirSync('src', { recursive: true, encoding: 'utf8' })
  const files = new Set(names.filter((name) => /\.tsx?$/.test(name)).map((name) => join('src', name)))
  const importsOf = (file: string) =>
    [...readFileSync(file, 'utf8').matchAll(/(?:from |import[ (]\s*)'(\.[^']*)'/g)]
      .flatMap(([, to = '']) => ['.ts', '.tsx', '/index.ts', '/index.tsx'].map((end) => join(file, '..', to + end)))
      .filter((imported) => files.has(imported))
  const checked = new Set<string>()
  const check = (file: string, importers: string[]) => {
    if (importers.includes(file)) expect.fail([...importers.slice(importers.indexOf(file)), file].join(' imports '))
    if (checked.has(file)) return
    checked.add(file)
    for (const imported of importsOf(file)) check(imported, [...importers, file])
  }
  expect(importsOf(join('src', 'office', 'dossiers', 'cash', 'routes.tsx'))).toContain(
    join('src', 'office', 'dossiers', 'cash', 'CashPage.tsx'),
  )
  for (const file of files) check(file, [])
})
