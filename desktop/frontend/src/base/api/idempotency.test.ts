import { expect, it } from 'vitest'
import { sendOnce } from './idempotency'
import { Problem } from './problem'

function form() {
  const clock = { ms: 0 }
  const once = sendOnce(() => clock.ms)
  const keys: string[] = []
  const send = (content: string, failure?: Problem) =>
    once(content, (key) => {
      keys.push(key)
      return failure === undefined ? Promise.resolve() : Promise.reject(failure)
    }).catch(() => undefined)
  return { clock, send, distinctKeys: () => new Set(keys).size }
}

it('sends one key for a double click, before and just after the answer', async () => {
  const { send, distinctKeys } = form()
  await Promise.all([send('a'), send('a')])
  await send('a')
  expect(distinctKeys()).toBe(1)
})

it('keeps the key after a lost answer, however late and whatever was typed since', async () => {
  const { clock, send, distinctKeys } = form()
  await send('a', new Problem('unreachable', 0, ''))
  clock.ms += 3_600_000
  await send('b')
  expect(distinctKeys()).toBe(1)
})

it('takes a new key when a saved form is used again, or the node says that the key is used', async () => {
  const { clock, send, distinctKeys } = form()
  await send('a')
  await send('b')
  clock.ms += 10_000
  await send('b', new Problem('conflict', 409, ''))
  await send('b')
  expect(distinctKeys()).toBe(4)
})
