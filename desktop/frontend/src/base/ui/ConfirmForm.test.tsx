import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { draw } from '../../testkit/render'
import type { StoredSession } from '../api/session'
import { OwnPassword } from './ConfirmForm'
import { SessionProvider } from './session'

async function drawPassword(passwordSet: boolean) {
  const session = { passwordSet } as StoredSession
  const control = { session, signOut: vi.fn(), lock: vi.fn(), askPassword: vi.fn() }
  await draw(
    <SessionProvider value={control}>
      <OwnPassword value="" onChange={vi.fn()} />
    </SessionProvider>,
  )
  return control
}

it('asks an officer for the password that she has', async () => {
  await drawPassword(true)
  expect(screen.getByLabelText(/Mật khẩu của bạn/)).toHaveProperty('type', 'password')
})

it('lets an officer without a password set one, instead of asking for it', async () => {
  const { askPassword } = await drawPassword(false)
  expect(document.querySelector('input')).toBeNull()
  await userEvent.click(screen.getByRole('button', { name: 'Đặt mật khẩu trước' }))
  expect(askPassword).toHaveBeenCalledOnce()
})
