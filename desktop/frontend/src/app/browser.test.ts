import { readFileSync } from 'node:fs'
import { runInNewContext } from 'node:vm'
import { expect, test } from 'vitest'

function pageIn(setUp: string, mixesColors: boolean) {
  const body = { innerHTML: 'the page' }
  const browser = { document: { body }, CSS: { supports: () => mixesColors } }
  runInNewContext(`${setUp};${readFileSync('public/browser.js', 'utf8')}`, browser)
  return body.innerHTML
}

test('only a browser that is too old gets a sentence in place of the page', () => {
  expect(pageIn('', true)).toBe('the page')
  expect(pageIn('', false)).toContain('quá cũ')
  expect(pageIn('delete Array.prototype.toSorted', true)).toContain('quá cũ')
})

test('the sentence names the versions that the page is built for, and the window accepts no older one', () => {
  const [, chrome, firefox] = /'chrome(\d+)'.*'firefox(\d+)'/.exec(readFileSync('vite.config.ts', 'utf8')) ?? []
  expect(pageIn('', false)).toContain(`Edge ${chrome}, Firefox ${firefox}`)
  const [, webView] = /oldestWebView = "(\d+)\./.exec(readFileSync('../window/window_windows.go', 'utf8')) ?? []
  expect(Number(webView)).toBeGreaterThanOrEqual(Number(chrome))
})
