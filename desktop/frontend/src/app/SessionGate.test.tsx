import { fireEvent, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { Problem } from '../base/api/problem'
import { readSession, writeSession, type StoredSession } from '../base/api/session'
import { expire, onSignedOut } from '../testkit/expiry'
import { draw, fakeApi } from '../testkit/render'
import { useSession } from '../base/ui/session'
import { SessionGate, type Phase } from './SessionGate'

const hoa = { id: 'o1', name: 'Lò Thị Hòa' }
const pao = { id: 'o2', name: 'Vàng A Páo' }
const session: StoredSession = { secret: 's1', officer: hoa, passwordSet: true, byCode: false }

function Page() {
  const { session: mine, signOut } = useSession()
  return (
    <>
      <h1>{mine.officer.name}</h1>
      <input aria-label="draft" />
      <button onClick={signOut}>out</button>
    </>
  )
}

const rest = { by_code: false, roles: [], rights: [] }

async function gate(
  first: Phase,
  signIn = vi.fn(() => Promise.resolve({ secret: 's2', officer: hoa, password_set: true, ...rest })),
  code: string | null = null,
) {
  const api = fakeApi({ signIn, officers: () => Promise.resolve([hoa, pao]) })
  await draw(
    <SessionGate api={api} first={first} code={code} onSignedOut={onSignedOut}>
      <Page />
    </SessionGate>,
    { api },
  )
  return { api, signIn }
}

beforeEach(() => writeSession(session))

it('hides a half-written form when the session ends and gives it back to the same officer', async () => {
  await gate({ kind: 'in', session })
  await userEvent.type(screen.getByLabelText('draft'), 'dở dang')
  expire()
  expect(readSession()).toBeNull()
  expect(screen.queryByRole('textbox', { name: 'draft' })).toBeNull()
  expect(screen.getByText(/Phiên làm việc đã hết.*đang nhập dở vẫn còn/)).toBeDefined()
  await userEvent.type(await screen.findByLabelText('Mật khẩu'), 'mật khẩu{Enter}')
  await waitFor(() => expect(screen.getByRole('textbox', { name: 'draft' })).toHaveProperty('value', 'dở dang'))
  expect(readSession()?.secret).toBe('s2')
})

it('ends its session and keeps its typing when the officer leaves the desk in another tab', async () => {
  const { api } = await gate({ kind: 'in', session })
  const signOut = vi.mocked(api.signOut).mockResolvedValue()
  await userEvent.type(screen.getByLabelText('draft'), 'dở dang')
  fireEvent(window, new StorageEvent('storage', { key: 'another key', newValue: 'now' }))
  expect(signOut).not.toHaveBeenCalled()
  fireEvent(window, new StorageEvent('storage', { key: 'vungxa.leaving', newValue: 'now' }))
  expect(signOut).toHaveBeenCalledOnce()
  expect(screen.queryByRole('textbox', { name: 'draft' })).toBeNull()
  await userEvent.type(await screen.findByLabelText('Mật khẩu'), 'mật khẩu{Enter}')
  await waitFor(() => expect(screen.getByRole('textbox', { name: 'draft' })).toHaveProperty('value', 'dở dang'))
})

it('locks when another officer signs in in another tab, but not when its own does', async () => {
  const { api } = await gate({ kind: 'in', session })
  const signOut = vi.mocked(api.signOut).mockResolvedValue()
  fireEvent(window, new StorageEvent('storage', { key: 'vungxa.signedIn', newValue: hoa.id }))
  expect(signOut).not.toHaveBeenCalled()
  fireEvent(window, new StorageEvent('storage', { key: 'vungxa.signedIn', newValue: pao.id }))
  expect(signOut).toHaveBeenCalledOnce()
  expect(screen.queryByRole('textbox', { name: 'draft' })).toBeNull()
})

it.each([
  [false, 'Phiên làm việc đã hết. Đăng nhập lại để tiếp tục.'],
  [true, 'Máy đang khóa'],
])('says nothing of kept typing in a tab where nothing was typed (machine locked: %s)', async (locked, title) => {
  const { api } = await gate({ kind: 'in', session })
  vi.mocked(api.lockState).mockResolvedValue({ locked, protected: locked, proxied: false })
  expire()
  await screen.findByText(title)
  await screen.findByLabelText('Mật khẩu')
  expect(screen.queryByText(/đang nhập dở/)).toBeNull()
})

it('shows the reason that the node gives for ending the session', async () => {
  await gate({ kind: 'in', session })
  expire('Dữ liệu đã được khôi phục.')
  expect((await screen.findByRole('alert')).textContent).toContain('Dữ liệu đã được khôi phục.')
})

it('takes the whole link where a code is asked for, and says that opening it here would lose what was typed', async () => {
  const { signIn } = await gate({ kind: 'in', session })
  await userEvent.type(screen.getByLabelText('draft'), 'dở dang')
  expire()
  expect(await screen.findByText(/trong thẻ này, kẻo mất/)).toBeDefined()
  await userEvent.type(
    await screen.findByLabelText('Mã hoặc đường dẫn đăng nhập'),
    ' http://127.0.0.1:4701/#code=AAAA-BBBB-CCCC {Enter}',
  )
  await waitFor(() => expect(screen.getByRole('textbox', { name: 'draft' })).toHaveProperty('value', 'dở dang'))
  expect(signIn).toHaveBeenCalledExactlyOnceWith({ code: 'AAAA-BBBB-CCCC' })
})

it('gives nothing of it to another officer', async () => {
  await gate(
    { kind: 'in', session },
    vi.fn(() => Promise.resolve({ secret: 's3', officer: pao, password_set: true, ...rest })),
  )
  await userEvent.type(screen.getByLabelText('draft'), 'dở dang')
  expire()
  await userEvent.type(await screen.findByLabelText('Mật khẩu'), 'x{Enter}')
  await screen.findByRole('heading', { name: pao.name })
  expect(screen.getByRole('textbox', { name: 'draft' })).toHaveProperty('value', '')
})

it('uses the code of the link once, shows the page, and asks for nothing', async () => {
  const signIn = vi.fn(() => Promise.resolve({ secret: 's2', officer: hoa, password_set: false, ...rest }))
  await gate({ kind: 'out', reason: 'none' }, signIn, 'AAAA-BBBB')
  await screen.findByRole('heading', { name: hoa.name })
  expect(signIn).toHaveBeenCalledExactlyOnceWith({ code: 'AAAA-BBBB' })
  expect(screen.queryByRole('dialog')).toBeNull()
  await userEvent.click(screen.getByText('out'))
  await screen.findByText('Đã đăng xuất.')
  expect(signIn).toHaveBeenCalledOnce()
})

it('says what the node says of a code that is no longer good, and leaves the password to try', async () => {
  const refused = vi.fn(() => Promise.reject(new Problem('unauthenticated', 401, 'Mã này đã dùng.')))
  await gate({ kind: 'out', reason: 'none' }, refused, 'AAAA')
  expect(await screen.findByText('Mã này đã dùng.')).toBeDefined()
  expect(screen.getByLabelText('Mật khẩu')).toBeDefined()
})

it('hides the pages at once on signing out, even when the node can not be told', async () => {
  const { api } = await gate({ kind: 'in', session })
  vi.mocked(api.signOut).mockRejectedValueOnce(new Problem('unreachable', 0, ''))
  await userEvent.click(screen.getByText('out'))
  expect(await screen.findByText('Đã đăng xuất.')).toBeDefined()
  expect(screen.queryByLabelText('draft')).toBeNull()
})

it.each([
  { who: 'another officer', next: pao, reloads: false, path: '/' },
  { who: 'another officer, after a reload,', next: pao, reloads: true, path: '/' },
  { who: 'the same officer', next: hoa, reloads: false, path: '/c/boats/1' },
])('shows $who the page $path after a change of officer', async ({ next, reloads, path }) => {
  history.replaceState(null, '', '/c/boats/1')
  const signIn = vi.fn(() => Promise.resolve({ secret: 's3', officer: next, password_set: true, ...rest }))
  if (reloads) writeSession(null)
  await gate(reloads ? { kind: 'out', reason: 'none' } : { kind: 'in', session }, signIn)
  if (!reloads) await userEvent.click(screen.getByText('out'))
  await userEvent.type(await screen.findByLabelText('Mã hoặc đường dẫn đăng nhập'), 'AAAA-BBBB{Enter}')
  await screen.findByRole('heading', { name: next.name })
  expect(location.pathname).toBe(path)
})

it("follows another officer's link to the page that it names", async () => {
  history.replaceState(null, '', '/c/boats/1')
  const signIn = vi.fn(() => Promise.resolve({ secret: 's3', officer: pao, password_set: true, ...rest }))
  await gate({ kind: 'out', reason: 'none' }, signIn, 'AAAA-BBBB')
  await screen.findByRole('heading', { name: pao.name })
  expect(location.pathname).toBe('/c/boats/1')
})

it('leaves the settings when the officer signs out', async () => {
  history.replaceState(null, '', '/settings/officers')
  await gate({ kind: 'in', session })
  await userEvent.click(screen.getByText('out'))
  expect(location.pathname).toBe('/')
})

it("leads the tour's visitor back to her stop when her session has ended", async () => {
  const link = 'http://127.0.0.1:8708/tour#key=abc'
  sessionStorage.setItem('vungxa.tour', JSON.stringify({ link, stop: 'merge' }))
  onTestFinished(() => sessionStorage.removeItem('vungxa.tour'))
  await gate({ kind: 'in', session })
  expect(screen.queryByRole('link')).toBeNull()
  expire()
  await screen.findByLabelText('Mật khẩu')
  expect(screen.getByRole('link', { name: 'Trở lại phần tham quan' }).getAttribute('href')).toContain(
    `${link}&next=merge`,
  )
})
