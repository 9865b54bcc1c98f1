import { useIsFetching } from '@tanstack/react-query'
import { screen, waitFor } from '@testing-library/react'
import type { ReactNode } from 'react'
import { expect, it, vi } from 'vitest'
import type { Session } from '../../../base/api/types'
import type { FakeApi } from '../../../testkit/calls'
import { draw, fakeApi } from '../../../testkit/render'
import { PasswordDialog } from './PasswordDialog'
import { SharedPasswordAlert } from './SecondPassword'
import { Steps } from './Steps'

const hoa: Session = { officer: { id: 'hoa', name: 'Hoa' }, password_set: false, by_code: true, roles: [], rights: [] }
const administrator: Session = { ...hoa, rights: ['manage'] }
const main = { device: 'a', name: 'A', here: true, main: true, marked: false, shared: false }
const laptop = { device: 'b', name: 'B', here: false, main: false, marked: false, shared: true }
const answer = <T,>(value: T) => vi.fn(() => Promise.resolve(value))
const sharing = (passwords: number, machines: (typeof main)[]) =>
  answer({ shares: true, passwords, machines, behind: [], with_password: [], with_slip: [] })

function Loading({ children }: { children: ReactNode }) {
  return (
    <div data-testid="page" aria-busy={useIsFetching() > 0}>
      {children}
    </div>
  )
}

/** Returns the page's text after the node has answered everything. */
async function read(page: ReactNode, answers: Partial<FakeApi>) {
  await draw(<Loading>{page}</Loading>, { api: fakeApi(answers) })
  await waitFor(() => expect(screen.getByTestId('page').getAttribute('aria-busy')).toBe('false'))
  return screen.getByTestId('page').textContent
}

it.each([
  ['an officer with a code', hoa, true, /chỉ dùng ở máy này.*xin người quản trị/],
  ['an administrator with a code', administrator, true, /chỉ dùng ở máy này.*Cài đặt › Cán bộ/],
  ['an officer with a slip', { ...hoa, shared: true }, true, /Để mở khóa máy chính.*xin người quản trị/],
  ['an administrator with a slip', { ...administrator, shared: true }, true, /Để đăng nhập ở máy chính/],
  ['nobody who has both', { ...hoa, reused: true }, true, /^(?!.*thứ hai)/],
  ['nobody at a province', administrator, false, /^(?!.*thứ hai)/],
])('tells %s of the second password', async (_, session, atOffice, text) => {
  const steps = <Steps pending={{ ...session, secret: 's' }} reloaded={false} onStep={vi.fn()} onCancel={vi.fn()} />
  expect(await read(steps, { atOffice: answer(atOffice) })).toMatch(text)
})

it('tells her in the dialog too', async () => {
  const api = fakeApi({ session: answer(hoa), sharedPasswords: sharing(0, [main]) })
  await draw(<PasswordDialog opened passwordSet onDone={vi.fn()} onLater={vi.fn()} />, { api })
  expect(await screen.findByText(/mật khẩu thứ hai.*xin người quản trị/)).toBeDefined()
})

it.each([
  ['an officer', hoa, 0, [main, laptop], /chưa đặt mật khẩu chung.*xin người quản trị/],
  ['an administrator', administrator, 0, [main, laptop], /chưa đặt mật khẩu chung.*Cài đặt › Cán bộ/],
  ['nobody who has set it', hoa, 1, [main, laptop], /^$/],
  ['nobody in an office with one machine', hoa, 0, [main], /^$/],
  ['nobody whose other PC is marked', hoa, 0, [main, { ...laptop, marked: true, shared: false }], /^$/],
])('reminds %s of the shared password', async (_, session, passwords, machines, text) => {
  const answers = { session: answer(session), sharedPasswords: sharing(passwords, machines) }
  expect(await read(<SharedPasswordAlert />, answers)).toMatch(text)
})
