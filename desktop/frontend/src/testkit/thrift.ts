// Spares React and jsdom work whose result no test reads. It reaches into both, so look here when you update either.
import { createRequire } from 'node:module'
import * as React from 'react'
import { vi } from 'vitest'

const require = createRequire(import.meta.url)

/** React captures a stack for each element, to adorn its warnings, until it has counted 10,000 in a second. */
function captureNoOwnerStacks() {
  const internals = Reflect.get(React, '__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE') as object
  Object.defineProperty(internals, 'recentlyCreatedOwnerStacks', { get: () => Infinity, set() {} })
}

/** What Testing Library reads to tell whether an element is seen, what it is called, and whether it takes a click. */
const read = ['display', 'visibility', 'content', 'pointer-events']

/** For each computed style, jsdom works out a dozen colours, some of them through all ancestors. */
function computeNoColours() {
  const rules = require('jsdom/lib/jsdom/living/helpers/style-rules') as object
  const resolved = Reflect.get(rules, 'propertiesWithResolvedValueImplemented') as object
  for (const name of Object.keys(resolved)) if (!read.includes(name)) Reflect.deleteProperty(resolved, name)
}

/** It also tries each rule of the browser's own style sheet, which it parses at the first call, on each element. */
function matchFewerRules() {
  const parseSheet = vi.spyOn(require('rrweb-cssom'), 'parse')
  getComputedStyle(document.body)
  const sheet = parseSheet.mock.results[0]?.value as { cssRules: Partial<CSSStyleRule>[] }
  parseSheet.mockRestore()
  sheet.cssRules = sheet.cssRules.filter(({ style }) => !style || read.some((name) => style.getPropertyValue(name)))
}

const { push } = Array.prototype
const { parse, stringify } = JSON

/** On Node 20, pdf.js replaces these with slow polyfills, which all later test files of the process would inherit. */
export function restoreBuiltIns() {
  Object.assign(Array.prototype, { push })
  Object.assign(JSON, { parse, stringify })
}

captureNoOwnerStacks()
computeNoColours()
matchFewerRules()
