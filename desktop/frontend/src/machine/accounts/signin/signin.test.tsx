import { act, fireEvent, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { useEffect, type ReactNode } from 'react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { readSession, writePending, writeSession, type StoredSession } from '../../../base/api/session'
import type { Session } from '../../../base/api/types'
import { SessionGate, type Phase } from '../../../app/SessionGate'
import { expire, onSignedOut } from '../../../testkit/expiry'
import { draw, fakeApi } from '../../../testkit/render'
import { Dialog } from '../../../base/ui/Dialog'
import { StaleCodesAlert } from './StaleCodes'
import { UnreadNotices } from './UnreadNotices'
import type { FakeApi } from '../../../testkit/calls'

const hoa = { id: 'hoa', name: 'Lò Thị Hòa' }
const stored: StoredSession = { secret: 's1', officer: hoa, passwordSet: true, byCode: false }
const session: Session = { officer: hoa, password_set: true, by_code: false, roles: [], rights: [], idle_seconds: 300 }
const answer = <T,>(value: T) => vi.fn(() => Promise.resolve(value))

async function gate(first: Phase, answers: Partial<FakeApi>, page: ReactNode = <h1>Trang</h1>) {
  const api = fakeApi({ namesHidden: answer(true), officers: answer([]), session: answer(session), ...answers })
  writeSession(first.kind === 'in' ? stored : null)
  await draw(
    <SessionGate api={api} first={first} code={null} onSignedOut={onSignedOut}>
      {page}
    </SessionGate>,
    { api },
  )
  return api
}

beforeEach(() => sessionStorage.clear())
afterEach(() => vi.useRealTimers())

it('takes a typed name, and shows no page until the second factor is given', async () => {
  const api = await gate(
    { kind: 'out', reason: 'none' },
    {
      signIn: answer({ ...session, secret: 's2', next_step: 'second_factor' as const }),
      verifySecondFactor: answer(undefined),
      sessionOf: answer(session),
    },
  )
  await userEvent.type(await screen.findByLabelText('Họ tên hoặc tên đăng nhập'), 'hoa')
  await userEvent.type(screen.getByLabelText('Mật khẩu'), 'x{Enter}')
  const code = await screen.findByLabelText('Mã trong ứng dụng, hoặc mã dự phòng')
  expect(readSession()).toBeNull()
  expect(screen.queryByText('Trang')).toBeNull()
  await userEvent.type(code, '123456{Enter}')
  await screen.findByText('Trang')
  expect(api.signIn).toHaveBeenCalledWith({ officer: 'hoa', password: 'x' })
  expect(api.verifySecondFactor).toHaveBeenCalledWith('s2', '123456')
})

it('shows no form until it knows whether names are hidden', async () => {
  let tell: (hidden: boolean) => void = () => undefined
  const known = new Promise<boolean>((resolve) => (tell = resolve))
  const never = new Promise<never>(() => undefined)
  await gate({ kind: 'out', reason: 'none' }, { namesHidden: () => known, officers: () => never })
  await screen.findByRole('heading', { name: 'Vùng Xa' })
  expect(document.querySelector('form')).toBeNull()
  tell(true)
  expect(await screen.findByLabelText('Họ tên hoặc tên đăng nhập')).toBe(document.activeElement)
  expect(screen.getByLabelText('Mã hoặc đường dẫn đăng nhập')).toBeDefined()
})

it('asks again whether names are hidden, if the node has not answered', async () => {
  vi.useFakeTimers({ shouldAdvanceTime: true })
  const namesHidden = answer(true).mockRejectedValueOnce(new TypeError('Failed to fetch'))
  await gate({ kind: 'out', reason: 'none' }, { namesHidden })
  await screen.findByRole('alert')
  await act(() => vi.advanceTimersByTimeAsync(3_000))
  expect(await screen.findByLabelText('Họ tên hoặc tên đăng nhập')).toBeDefined()
})

it('does not set up the second factor again after a reload at the printed codes', async () => {
  writePending({ ...session, secret: 's2', next_step: 'enrol' })
  const api = await gate({ kind: 'out', reason: 'none' }, { sessionOf: answer(session) })
  await screen.findByText('Trang')
  expect(api.sessionOf).toHaveBeenCalledWith('s2')
})

it('reports real actions sparingly, and locks after the time that the node sets', async () => {
  const api = await gate({ kind: 'in', session: stored }, {})
  await waitFor(() => {
    fireEvent.keyDown(document.body)
    expect(api.reportActivity).toHaveBeenCalled()
  })
  vi.useFakeTimers()
  fireEvent.keyDown(document.body)
  await act(() => vi.advanceTimersByTimeAsync(299_000))
  expect(api.reportActivity).toHaveBeenCalledOnce()
  expect(api.signOut).not.toHaveBeenCalled()
  await act(() => vi.advanceTimersByTimeAsync(2_000))
  expect(api.signOut).toHaveBeenCalledOnce()
})

it('hides an open dialog during a lock, and gives it back with what was typed', async () => {
  const onClose = vi.fn()
  const dialog = (
    <Dialog title="Sửa" onClose={onClose}>
      <input aria-label="draft" />
    </Dialog>
  )
  await gate({ kind: 'in', session: stored }, { signIn: answer({ ...session, secret: 's2' }) }, dialog)
  await userEvent.type(screen.getByLabelText('draft'), 'dở dang')
  expire()
  expect(screen.queryByRole('dialog')).toBeNull()
  await userEvent.type(await screen.findByLabelText('Mật khẩu'), '{Escape}x{Enter}')
  expect(await screen.findByRole('textbox', { name: 'draft' })).toHaveProperty('value', 'dở dang')
  expect(onClose).not.toHaveBeenCalled()
})

it('never saves one officer’s last draft in the session of the next', async () => {
  const sessionsAtSaving: (string | undefined)[] = []
  const saveLate = () => queueMicrotask(() => sessionsAtSaving.push(readSession()?.secret))
  function SavesWhenLeft() {
    useEffect(() => saveLate, [])
    return null
  }
  const pao = { ...session, officer: { id: 'pao', name: 'Vàng A Páo' }, secret: 's3' }
  await gate({ kind: 'in', session: stored }, { signIn: answer(pao) }, <SavesWhenLeft />)
  expire()
  await userEvent.type(await screen.findByLabelText('Mật khẩu'), 'x{Enter}')
  await waitFor(() => expect(readSession()?.secret).toBe('s3'))
  expect(sessionsAtSaving).toEqual([undefined])
})

it('marks as read only the notices that it has shown', async () => {
  const unreadNotices = vi.fn<FakeApi['unreadNotices']>().mockResolvedValue([])
  unreadNotices.mockResolvedValueOnce([{ id: 'n1', at_ms: 0, vi: 'Lan đã tự cấp vai trò.', en: '' }])
  const { api } = await draw(<UnreadNotices />, {
    api: fakeApi({ unreadNotices, readNotices: answer({ notices: [] }) }),
  })
  await userEvent.click(await screen.findByRole('button', { name: /Đã đọc/ }))
  await waitFor(() => expect(screen.queryByText(/tự cấp/)).toBeNull())
  expect(api.readNotices).toHaveBeenCalledWith(['n1'])
})

it('asks for new printed codes after a rollback, until she has them', async () => {
  let stale = true
  await gate(
    { kind: 'in', session: stored },
    {
      session: () => Promise.resolve({ ...session, printed_codes: 9, stale_codes: stale }),
      beginSecondFactor: answer({ key: 'ABCD', picture: 'data:,' }),
      finishSecondFactor: () => {
        stale = false
        return Promise.resolve({ codes: ['AAAA-BBBB'] })
      },
    },
    <StaleCodesAlert />,
  )
  await userEvent.click(await screen.findByRole('button', { name: 'Lấy mã dự phòng mới' }))
  await userEvent.type(await screen.findByLabelText('Mật khẩu hiện tại'), 'mùa lúa chín{Enter}')
  await userEvent.type(await screen.findByLabelText('Sáu chữ số mà ứng dụng đang hiện'), '123456{Enter}')
  await userEvent.click(await screen.findByLabelText('Tôi đã in hoặc chép lại các mã này'))
  await userEvent.click(screen.getByRole('button', { name: 'Tiếp tục' }))
  await waitFor(() => expect(screen.queryByText(/có thể lại có hiệu lực/)).toBeNull())
})
