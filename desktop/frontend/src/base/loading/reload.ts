// Only a reload is sure to bring a missing part: an update removes the old files, and a browser may remember a failed
// import. This file finds out whether a reload would do harm.
import { requestsAnswered } from '../api/inSession'
import { sleep } from '../api/sleep'
import { sendUnsentTyping } from '../drafts/leaving'

const searchBox = '[type="search"], [aria-keyshortcuts="/"]'
/** No draft keeps a chosen file. */
const keptField = '[data-draft-kept] :not([type="file"])'

/** The path of the page on which she last did something. Null until she does. */
let lastUsedPath: string | null = null
let typedFields: Element[] = []

for (const type of ['click', 'keydown', 'input', 'drop']) {
  window.addEventListener(type, () => (lastUsedPath = location.pathname), true)
}
window.addEventListener(
  'input',
  ({ target }) => {
    if (!(target instanceof Element) || target.matches(searchBox)) return
    typedFields = [...typedFields.filter((field) => field.isConnected && field !== target), target]
  },
  true,
)

/**
 * Reports whether she has come from another page and has done nothing here yet. It is false after a reload, so
 * reloads that depend on it can't form a loop.
 */
export const hasJustArrived = () => lastUsedPath !== null && lastUsedPath !== location.pathname

function mayLoseTyping(): boolean {
  // Forms already object to this event. We ask them ourselves, because not every window shows the browser's question.
  const formObjects = !window.dispatchEvent(new Event('beforeunload', { cancelable: true }))
  return formObjects || typedFields.some((field) => field.isConnected && !field.matches(keptField))
}

const longestWaitMs = 20_000

/** Without an answer, a reload would leave the browser's error page, from which the desktop window has no way back. */
const nodeAnswers = () =>
  fetch('/', { method: 'HEAD', signal: AbortSignal.timeout(longestWaitMs) }).then(
    ({ ok }) => ok,
    () => false,
  )

export type Obstacle = 'unreachable' | 'typing'

/** Sends the drafts, and returns what then stands in the way of a reload, or null. */
export async function prepareReload(): Promise<Obstacle | null> {
  sendUnsentTyping()
  await sleep(0) // The client takes a moment to start a request.
  await requestsAnswered()
  if (!(await nodeAnswers())) return 'unreachable'
  return mayLoseTyping() ? 'typing' : null
}
