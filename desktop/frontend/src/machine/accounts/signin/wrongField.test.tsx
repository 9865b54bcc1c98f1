import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test, vi } from 'vitest'
import type { SignedIn } from '../../../base/api/types'
import { draw, fakeApi } from '../../../testkit/render'
import { SignInPage } from './SignInPage'

/** Types into one field of a node that accepts only one request, and returns all that it was sent. */
async function signInWith(field: string, typed: string, accepted: object) {
  const signIn = vi.fn((body: object) =>
    JSON.stringify(body) === JSON.stringify(accepted)
      ? Promise.resolve({} as SignedIn)
      : Promise.reject(new Error('refused')),
  )
  const api = fakeApi({ signIn, officers: () => Promise.resolve([]), namesHidden: () => Promise.resolve(true) })
  const onEnter = vi.fn()
  await draw(<SignInPage api={api} code={null} reason="none" officer="lan" onEnter={onEnter} />, { api })
  await screen.findByRole('textbox', { name: /tên/ })
  await userEvent.type(document.querySelector(`[name=${field}]`) as HTMLElement, `${typed}{Enter}`)
  await waitFor(() => expect(onEnter.mock.calls.length > 0 || screen.queryByRole('alert') !== null).toBe(true))
  return { entered: onEnter.mock.calls.length > 0, tries: signIn.mock.calls.length }
}

test.each(['01AB-CDEF-GHJK-MNPQ', 'kmnp 2345 bcfg 6789x'])('the slip %s works in the field for codes', async (slip) => {
  expect(await signInWith('code', slip, { officer: 'lan', password: slip })).toEqual({ entered: true, tries: 1 })
})

test('a one-time code works in the field for passwords', async () => {
  const code = 'KMNP-2345-BCFGH'
  expect(await signInWith('password', code, { code })).toEqual({ entered: true, tries: 2 })
})

test('any other wrong password is tried once', async () => {
  expect(await signInWith('password', 'Hoasen@2027', {})).toEqual({ entered: false, tries: 1 })
})
