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
