// Tidies up after each test, and adds what jsdom lacks and Mantine asks for. This file runs again for each test file,
// but what it imports runs only once in a process.
import { afterEach, vi } from 'vitest'
import { cleanup, configure } from '@testing-library/react'
import { restoreBuiltIns } from './thrift'
import { stopTimers } from './timers'
import { failOnWarnings } from './warnings'

restoreBuiltIns()
configure({ asyncUtilTimeout: 20_000 })

afterEach(async () => {
  cleanup()
  await stopTimers()
  sessionStorage.clear()
  localStorage.clear()
  history.replaceState(null, '', '/')
  document.querySelector('iframe[data-slip]')?.remove()
  failOnWarnings()
})

class NoObserver {
  observe() {}
  unobserve() {}
  disconnect() {}
}
vi.stubGlobal('ResizeObserver', NoObserver)
vi.stubGlobal('matchMedia', (media: string) => ({
  media,
  matches: false,
  addEventListener() {},
  removeEventListener() {},
}))
Object.defineProperty(Element.prototype, 'scrollIntoView', {
  value: () => Promise.resolve(),
  writable: true,
  configurable: true,
}) // as Chromium's
Element.prototype.scrollTo = () => undefined
Object.defineProperty(document, 'fonts', { value: new EventTarget(), configurable: true })
Blob.prototype.arrayBuffer = function arrayBuffer() {
  return new Promise((resolve) => {
    const reader = new FileReader()
    reader.addEventListener('load', () => resolve(reader.result as ArrayBuffer))
    reader.readAsArrayBuffer(this)
  })
}
Blob.prototype.text = function text() {
  return new Promise((resolve) => {
    const reader = new FileReader()
    reader.addEventListener('load', () => resolve(typeof reader.result === 'string' ? reader.result : ''))
    reader.readAsText(this)
  })
}
// A frame has a window of its own, which can't print either.
document.addEventListener(
  'load',
  ({ target }) => {
    if (target instanceof HTMLIFrameElement && target.contentWindow) target.contentWindow.print = () => undefined
  },
  true,
)
