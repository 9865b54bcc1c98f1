import { cleanup, screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { Problem } from '../../../base/api/problem'
import type { SignedIn } from '../../../base/api/types'
import { paths } from '../../../base/ui/router'
import { SignInPage } from '../../accounts/signin/SignInPage'
import { draw, fakeApi } from '../../../testkit/render'
import { signedInAs } from '../../../testkit/signedIn'
import { KeysPage } from './KeysPage'
import { LockGate } from './LockGate'
import { NotForRealData, ProtectionOffer, useLacksProtection } from './notices'
import type { FakeApi } from '../../../testkit/calls'

const signedIn = { secret: 's', officer: { id: 'hoa', name: 'Nông Thị Hoa' } } as SignedIn

async function drawLocked(proxied = false) {
  let locked = true
  const api = fakeApi({
    lockState: () => Promise.resolve({ locked, protected: true, proxied }),
    unlock: vi.fn<FakeApi['unlock']>(({ password }) => {
      if (password === 'sai') return Promise.reject(new Problem('unauthenticated', 401, 'Mật khẩu này không mở được.'))
      locked = false
      return Promise.resolve({})
    }),
    signIn: vi.fn(() => Promise.resolve(signedIn)),
    recover: vi.fn(() => Promise.resolve({ sign_in_code: 'AAAA' })),
  })
  const onEnter = vi.fn()
  await draw(
    <LockGate api={api} officer={null} onEnter={onEnter}>
      {(recovery) => (
        <>
          <p>the sign-in page</p>
          {recovery}
        </>
      )}
    </LockGate>,
    { api },
  )
  await screen.findByText('Máy đang khóa')
  return { api, onEnter }
}

it('unlocks and signs in with one password, and lists no names', async () => {
  const { api, onEnter } = await drawLocked()
  await userEvent.keyboard('hoa{Tab}sai{Enter}')
  await screen.findByText('Chưa mở được máy')
  expect(screen.queryByText(/đang nhập dở/)).toBeNull()
  expect(api.signIn).not.toHaveBeenCalled()
  await userEvent.keyboard(' rồi sửa{Enter}')
  await waitFor(() => expect(onEnter).toHaveBeenCalledWith({ signedIn }))
  expect(api.signIn).toHaveBeenCalledExactlyOnceWith({ officer: 'hoa', password: 'sai rồi sửa' })
  expect(api.officers).not.toHaveBeenCalled()
})

it('says that typing is kept, and why a password that has unlocked the machine hasn’t signed her in', async () => {
  let locked = true
  const api = fakeApi({
    lockState: () => Promise.resolve({ locked, protected: true, proxied: false }),
    unlock: () => Promise.resolve((locked = false)).then(() => ({})),
    namesHidden: () => Promise.resolve(true),
    signIn: () => Promise.reject(new Problem('unauthenticated', 401, 'Tên hoặc mật khẩu không đúng.')),
  })
  const props = { api, officer: 'hoa', keepsTyping: true, onEnter: vi.fn() }
  await draw(
    <LockGate {...props}>
      {(_, refusal) => <SignInPage {...props} code={null} reason="none" refusal={refusal} />}
    </LockGate>,
    { api },
  )
  await screen.findByText(/đang nhập dở vẫn còn/)
  await userEvent.keyboard('đúng rồi')
  await userEvent.type(screen.getByRole('textbox'), 'x{Enter}')
  await screen.findByRole('button', { name: 'Dùng mã' })
  await screen.findByText('Tên hoặc mật khẩu không đúng.')
  await screen.findByDisplayValue('hoax')
})

it('resets nobody’s password when the sheet only unlocks', async () => {
  const { api } = await drawLocked()
  await userEvent.click(screen.getByRole('button', { name: 'Dùng tờ khôi phục' }))
  await userEvent.keyboard('000014')
  await userEvent.click(screen.getByRole('button', { name: 'Mở khóa' }))
  await screen.findByText('the sign-in page')
  expect(api.unlock).toHaveBeenCalledWith({ code: '000014' })
  expect(api.recover).not.toHaveBeenCalled()
  expect(screen.queryByRole('button', { name: 'Dùng tờ khôi phục' })).not.toBeNull()
})

it('offers the sheet through a proxy only to unlock', async () => {
  await drawLocked(true)
  await userEvent.click(screen.getByRole('button', { name: 'Dùng tờ khôi phục' }))
  expect(screen.queryByRole('checkbox')).toBeNull()
  await userEvent.keyboard('000014')
  await userEvent.click(screen.getByRole('button', { name: 'Mở khóa' }))
  await screen.findByText('the sign-in page')
  expect(screen.queryByRole('button', { name: 'Dùng tờ khôi phục' })).toBeNull()
})

it('lets in an administrator who has forgotten her password', async () => {
  const { api, onEnter } = await drawLocked()
  await userEvent.click(screen.getByRole('button', { name: 'Dùng tờ khôi phục' }))
  await userEvent.keyboard('000014')
  await userEvent.click(screen.getByRole('checkbox'))
  await userEvent.click(screen.getByRole('button', { name: 'Đặt lại mật khẩu' }))
  await waitFor(() => expect(onEnter).toHaveBeenCalledWith({ signedIn }))
  expect(api.signIn).toHaveBeenCalledWith({ code: 'AAAA' })
})

it('converts the machine, and then warns of the old backups', async () => {
  let done = false
  const api = fakeApi({
    protection: () => Promise.resolve(done ? { protected: true, demo: false } : { protected: false, demo: false }),
    keyHolders: () => Promise.resolve({ officers: [], max_officers: 12, province: false, others: [] }),
    protect: vi.fn(() => Promise.resolve((done = true)).then(() => ({}))),
  })
  await draw(
    signedInAs(
      <>
        <NotForRealData />
        <KeysPage />
      </>,
    ),
    { api },
  )
  await screen.findByText('Chưa được bảo vệ', { selector: 'small' })
  await userEvent.click(await screen.findByRole('button', { name: 'Bật bảo vệ' }))
  await userEvent.click(await screen.findByRole('button', { name: 'Tôi đã in hoặc chép xong' }))
  await userEvent.keyboard('000014006697')
  await userEvent.type(screen.getByLabelText(/^Mật khẩu của bạn/), 'mùa lúa chín{Enter}')
  await screen.findByText(/bản sao lưu làm trước lúc này/)
  expect(api.protect).toHaveBeenCalledExactlyOnceWith({
    password: 'mùa lúa chín',
    sheet: { code: '000014-006697', typed: '000014006697' },
  })
  expect(screen.queryByText('Chưa được bảo vệ')).toBeNull()
})

const unprotected = () => Promise.resolve({ protected: false, demo: false })
const noHolders = () => Promise.resolve({ officers: [], max_officers: 12, province: false, others: [] })

async function drawOffer(secret: string) {
  cleanup()
  const api = fakeApi({ protection: unprotected })
  await draw(
    signedInAs(
      <>
        <NotForRealData />
        <ProtectionOffer />
      </>,
      secret,
    ),
    { api },
  )
}

it('leads an administrator to protection once in each session', async () => {
  sessionStorage.clear()
  await drawOffer('first')
  await userEvent.click(await screen.findByRole('button', { name: 'Để sau' }))
  await drawOffer('first')
  await screen.findByText('Chưa được bảo vệ')
  expect(screen.queryByRole('dialog')).toBeNull()

  await drawOffer('second')
  await userEvent.click(await screen.findByRole('button', { name: 'Bật bảo vệ' }))
  expect(location.pathname).toBe(paths.setting('keys'))
  expect(screen.queryByRole('dialog')).toBeNull()
})

it.each([
  ['real', false, true],
  ['made-up', true, false],
])('knows whether a machine with %s data lacks protection', async (_, practice, lacks) => {
  const Says = () => <p>{String(useLacksProtection())}</p>
  const isPractice = () => Promise.resolve(practice)
  await draw(<Says />, { api: fakeApi({ protection: unprotected, isPractice }) })
  await screen.findByText(String(lacks))
})

it('offers the button only once every officer has a slip', async () => {
  const lan = { id: 'lan', name: 'Vừ Thị Lan', by_slip: true }
  let officers = [lan]
  const signInSlips = vi.fn<FakeApi['signInSlips']>(() => {
    officers = []
    return Promise.resolve([{ officer: lan.id, name: lan.name, code: 'AAAA-BBBB', until_ms: 0 }])
  })
  const api = fakeApi({
    protection: unprotected,
    keyHolders: noHolders,
    officeSheet: () => Promise.resolve({ main: true, visited: false, shares: false, machines: [] }),
    protectionConditions: () => Promise.resolve({ officers }),
    signInSlips,
  })
  await draw(signedInAs(<KeysPage />), { api })
  const protect = await screen.findByRole<HTMLButtonElement>('button', { name: 'Bật bảo vệ' })
  expect(protect.disabled).toBe(true)
  await userEvent.click(screen.getByRole('button', { name: 'In phiếu cho họ' }))
  await screen.findAllByText('AAAA-BBBB')
  expect(signInSlips).toHaveBeenCalledExactlyOnceWith(['lan'])
  await waitFor(() => expect(protect.disabled).toBe(false))
})

it('gives a server the command that also makes its key, and no button', async () => {
  const officers = [{ id: 'lan', name: 'Vừ Thị Lan', by_slip: false }]
  const protectionConditions = () => Promise.resolve({ officers, key_of: 'server' as const })
  await draw(signedInAs(<KeysPage />), {
    api: fakeApi({ protection: unprotected, keyHolders: noHolders, protectionConditions }),
  })
  await screen.findByText(/^vungxa protect/)
  screen.getByRole('link', { name: /Cấp mã đăng nhập/ })
  expect(screen.queryByRole('button', { name: 'Bật bảo vệ' })).toBeNull()
})
