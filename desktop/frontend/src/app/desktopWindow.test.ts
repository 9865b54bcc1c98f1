import { readFileSync } from 'node:fs'
import { runInNewContext } from 'node:vm'
import { expect, test, vi } from 'vitest'
import { readPending, writePending } from '../base/api/session'
import type { SignedIn } from '../base/api/types'
import type { signInCalls } from '../machine/signin/calls'
import { fakeApi } from '../testkit/render'
import { forDesktopWindow } from './desktopWindow'

test('closing the window removes the pages before it signs out', async () => {
  const steps: string[] = []
  const api = fakeApi({ signOut: () => Promise.resolve(void steps.push('sign out')) })
  await forDesktopWindow(api, () => steps.push('remove')).close()
  expect(steps).toEqual(['remove', 'sign out'])
})

test('closing the window ends a sign-in that still owes a step', async () => {
  writePending({ secret: 'half' } as SignedIn)
  const abandonSession = vi.fn<ReturnType<typeof signInCalls>['abandonSession']>()
  await forDesktopWindow(fakeApi<typeof signInCalls>({ signOut: async () => {}, abandonSession }), () => {}).close()
  expect(abandonSession).toHaveBeenCalledWith('half')
  expect(readPending()).toBeNull()
})

const windowFiles = (...names: string[]) => names.map((name) => readFileSync(`../window/${name}`, 'utf8')).join('\n')
const parse = (html: string) => new DOMParser().parseFromString(html, 'text/html')

/** Leaves a node's page by the window's scripts, and opens the window's own page at the address that they go to. */
function leave(how: 'close' | 'back', chosen: string, system: string) {
  const replace = vi.fn<(address: string) => void>()
  runInNewContext(
    `${windowFiles('inpage/window.js', 'inpage/leaving.js')};vungxa.${how}('wails://wails/', Date.now())`,
    {
      window: {},
      document: parse(`<html lang="${chosen}">`),
      location: { replace, pathname: '/c/dossiers', search: '?q=a%20b' },
      addEventListener: () => {},
    },
  )
  const document = parse(windowFiles('start/index.html'))
  const Shell = {
    Left: () => Promise.resolve({ goesOn: true }),
    State: () => Promise.resolve({ page: 'http://127.0.0.1:8700/' }),
  }
  runInNewContext(windowFiles('start/closing.js', 'start/start.js'), {
    window: { go: { main: { Shell } }, runtime: { EventsOn: () => {} } },
    document,
    location: { replace, hash: new URL(replace.mock.calls[0]?.[0] ?? '').hash },
    navigator: { language: system },
    URL,
  })
  return { document, replace }
}

test.each([
  ['en', 'vi', 'Close the window'],
  ['vi', 'en-US', 'Đóng cửa sổ'],
])("the window's own page speaks the chosen %s on a system in %s", async (chosen, system, button) => {
  expect(leave('close', chosen, system).document.getElementById('close')?.textContent).toBe(button)
  const { document, replace } = leave('back', chosen, system)
  expect(document.documentElement.lang).toBe(chosen)
  await vi.waitFor(() => expect(replace).toHaveBeenLastCalledWith('http://127.0.0.1:8700/c/dossiers?q=a%20b'))
})
