import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { Problem } from '../../../base/api/problem'
import { LockGate } from '../../../machine/keys/protection/LockGate'
import { draw, fakeApi } from '../../../testkit/render'
import type { FakeApi } from '../../../testkit/calls'

const plan = { needs_sheet: true, locked: false, sheet_day: '2026-03-01', others: [], readers: [] }
const entry = 'Máy chính đã hỏng hoặc mất?'
const press = async (name: string) => userEvent.click(await screen.findByRole('button', { name }))
const next = () => screen.getByRole('button', { name: 'Tiếp tục' })

async function drawRecovery(answers: Partial<FakeApi>) {
  const onEnter = vi.fn()
  const api = fakeApi({
    lockState: () => Promise.resolve({ locked: false, protected: true, proxied: false }),
    recoveryRequest: () => Promise.resolve({ request: '', office: '1234', office_day: '2026-03-01' }),
    ...answers,
  })
  await draw(
    <LockGate api={api} officer={null} onEnter={onEnter}>
      {(recovery) => recovery}
    </LockGate>,
    { api },
  )
  await press('Quên mật khẩu?')
  return { api, onEnter }
}

it('warns before it takes the sheet, and again once the unlocked PC knows what would be lost', async () => {
  let locked = true
  const { api, onEnter } = await drawRecovery({
    lockState: () => Promise.resolve({ locked, protected: true, proxied: false }),
    refoundingBySheet: () => Promise.resolve({ ...plan, locked, readers: locked ? [] : ['Máy chủ tịch'] }),
    unlockToRefound: () => Promise.resolve((locked = false)).then(() => ({})),
    refoundBySheet: vi.fn(() => Promise.resolve({})),
    recover: () => Promise.resolve({ sign_in_code: 'ABCD' }),
    signIn: vi
      .fn()
      .mockRejectedValueOnce(new Problem('internal', 500, 'Chưa đăng nhập được'))
      .mockResolvedValue({}),
  })
  await press(entry)
  await screen.findByText(/mọi ổ đĩa và bản sao lưu cũ/)
  expect(screen.queryByRole('textbox')).toBeNull()
  expect(next()).toHaveProperty('disabled', true)
  await userEvent.click(screen.getByRole('checkbox'))
  await press('Tiếp tục')
  await userEvent.type(screen.getByLabelText(/in ngày 01\/03\/2026/), '999')
  await press('Tiếp tục')

  await screen.findByText(/Hãy làm việc này ở Máy chủ tịch/)
  expect(next()).toHaveProperty('disabled', true)
  await userEvent.click(screen.getByRole('checkbox', { name: /chấp nhận mất/ }))
  await press('Tiếp tục')
  await press('Tiếp tục')
  await press('Tôi đã in hoặc chép xong')
  await userEvent.keyboard('000014')
  await press('Lập văn phòng mới')
  await screen.findByRole('alert')
  await press('Lập văn phòng mới')
  await waitFor(() => expect(onEnter).toHaveBeenCalledOnce())
  expect(api.refoundBySheet).toHaveBeenCalledExactlyOnceWith({
    office_sheet: '999',
    lose_restricted: true,
    officer: '',
    sheet: { code: '000014-006697', typed: '000014' },
  })
})

it('asks for no sheet where the node would refuse it', async () => {
  const obstacle = { vi: 'Máy chính đang kết nối.', en: '' }
  await drawRecovery({ refoundingBySheet: () => Promise.resolve({ ...plan, obstacle }) })
  await press(entry)
  await screen.findByText(obstacle.vi)
  expect(screen.queryByRole('button', { name: 'Tiếp tục' })).toBeNull()
})

it('is not offered in an office that has a province', async () => {
  await drawRecovery({ recoveryRequest: () => Promise.resolve({ request: '5678', office: '1234' }) })
  await screen.findByText('Mất cả tờ khôi phục?')
  expect(screen.queryByRole('button', { name: entry })).toBeNull()
})
