// One click, one record: a form sends the same idempotency key until the node has answered it.
import { useState } from 'react'
import { asProblem } from './problem'

export function newKey(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16))
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')
}

/** The option that gives a request its key. */
export const keyed = (key: string) => ({ headers: { 'Idempotency-Key': key } })

/** The node's answer to a key that has already created something from other content. */
export const isKeyUsed = (error: unknown) => asProblem(error).code === 'conflict'

/** Within this time after an answer, the same content is the second half of a double click. */
const doubleClickMs = 2_000

type SendOnce = <T>(content: unknown, send: (key: string) => Promise<T>) => Promise<T>

/**
 * The key stays through failures, since a request whose answer was lost may have been saved. It is replaced once the
 * form has been saved and is used again, or once the officer has been told that an earlier attempt was saved.
 */
export function sendOnce(now: () => number = () => performance.now()): SendOnce {
  let key = newKey()
  let saved: { content: string; atMs: number } | null = null
  return async (content, send) => {
    const text = JSON.stringify(content)
    if (saved !== null && (saved.content !== text || now() - saved.atMs > doubleClickMs)) {
      key = newKey()
      saved = null
    }
    const sent = key
    try {
      const answer = await send(sent)
      if (key === sent) saved = { content: text, atMs: now() }
      return answer
    } catch (error) {
      if (key === sent && isKeyUsed(error)) key = newKey()
      throw error
    }
  }
}

/** For a form that creates something. */
export function useSendOnce(): SendOnce {
  const [once] = useState(() => sendOnce())
  return once
}
