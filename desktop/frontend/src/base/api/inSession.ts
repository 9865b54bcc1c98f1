// Requests that need a session. None is sent without one, and signing out waits for those under way. Otherwise the
// sign-out could overtake a request, and the node would refuse it, even if it carried the last keys of a draft.
import { readSession, writeSession } from './session'

export const sessionHeader = 'X-Vungxa-Session'

/** Signing out and reloading wait no longer than this for a slow request, such as a long export. */
const longestWaitMs = 10_000

const underWay = new Set<Promise<Response>>()

/** The secret of the session that is being closed, for what the pages send as they disappear. */
let closing: string | undefined

/** Calls `send` with the session's secret. Without a session it answers 401 itself, as the node would. */
export function sendInSession(send: (secret: string) => Promise<Response>): Promise<Response> {
  const secret = readSession()?.secret ?? closing
  if (secret === undefined) return Promise.resolve(Response.json({ code: 'unauthenticated' }, { status: 401 }))
  const answer = send(secret)
  const forget = () => underWay.delete(answer)
  underWay.add(answer)
  answer.then(forget, forget)
  return answer
}

/** Forgets the session at once, and resolves to its secret when the node has answered all of its requests. */
export async function closeSession(): Promise<string | undefined> {
  const secret = readSession()?.secret
  writeSession(null)
  closing = secret
  await new Promise((resolve) => setTimeout(resolve)) // React unmounts the pages in the meantime.
  closing = undefined
  await requestsAnswered()
  return secret
}

/** Resolves when the node has answered the requests that are under way, or has taken too long. */
export async function requestsAnswered(): Promise<void> {
  let timer: ReturnType<typeof setTimeout> | undefined
  const timeout = new Promise((resolve) => (timer = setTimeout(resolve, longestWaitMs)))
  await Promise.race([Promise.allSettled(underWay), timeout])
  clearTimeout(timer)
}
