import { readFileSync } from 'node:fs'
import { runInNewContext } from 'node:vm'
import { expect, test, vi } from 'vitest'
import { readPending, writePending } from '../base/api/session'
import type { SignedIn } from '../base/api/types'
import type { signInCalls } from '../machine/accounts/signin/calls'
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
  return { document: start(new URL(replace.mock.calls[0]?.[0] ?? '').hash, system, localStorage, replace), replace }
}

/** Opens the window's own page. */
function start(hash: string, system: string, storage: Storage | undefined, replace = vi.fn<(to: string) => void>()) {
  const document = parse(windowFiles('start/index.html'))
  const Shell = {
    Left: () => Promise.resolve({ goesOn: true }),
    State: () => Promise.resolve({ page: 'http://127.0.0.1:8700/' }),
  }
  runInNewContext(windowFiles('start/closing.js', 'start/start.js'), {
    window: { go: { main: { Shell } }, runtime: { EventsOn: () => {} } },
    document,
    location: { replace, hash },
    localStorage: storage,
    navigator: { language: system },
    URL,
  })
  return document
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

test('the starting screen is in Vietnamese on an English system, until she has chosen English', () => {
  localStorage.clear()
  expect(start('', 'en-US', localStorage).documentElement.lang).toBe('vi')
  for (const chosen of ['en', 'vi']) {
    leave('close', chosen, 'fr')
    expect(start('', 'fr', localStorage).documentElement.lang).toBe(chosen)
  }
})

test("the window's own page opens in a web view that gives it no storage", () => {
  expect(start('', 'en-US', undefined).documentElement.lang).toBe('vi')
  expect(start('#close%20en', 'vi', undefined).documentElement.lang).toBe('en')
})
