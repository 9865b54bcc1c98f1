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
