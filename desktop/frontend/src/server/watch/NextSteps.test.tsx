import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { useState } from 'react'
import { expect, test, vi } from 'vitest'
import type { Office } from '../../base/api/types'
import { office } from '../../testkit/offices'
import { draw, fakeApi } from '../../testkit/render'
import { NextSteps } from './NextSteps'
import type { NextStep } from './calls'

const next = (name: string, step: NextStep['step'], ...machines: string[]) => ({ code: name, name, step, machines })
const show = (communes: NextStep[], offices: Office[]) =>
  draw(<NextSteps offices={offices} show={vi.fn()} />, {
    api: fakeApi({ nextSteps: () => Promise.resolve({ done: 5, communes }) }),
  })

test('communes are counted by their next step, and a count opens its list', async () => {
  const communes = [next('Cô Ba', 'protect', 'Máy 2'), next('Lý Bôn', 'unknown'), next('Yên Thổ', 'backup')]
  await show(
    communes,
    ['Cô Ba', 'Yên Thổ'].map((name) => office(name, { backup_warning: 'none' })),
  )
  expect(await screen.findByText('Triển khai: 5/8 xã đã xong')).toBeTruthy()
  expect(screen.getByRole('group', { name: 'Việc tiếp theo' })).toBeTruthy()
  expect(screen.getByRole('button', { name: 'Chưa rõ 1' })).toBeTruthy()
  expect(screen.queryByText(/chưa có bản sao lưu/)).toBeNull()
  await userEvent.click(screen.getByRole('button', { name: 'Chưa bảo vệ 1' }))
  expect(screen.getByRole('row', { name: /Cô Ba/ }).textContent).toMatch(/Bật bảo vệ.*Máy 2/)
  expect(screen.queryByText('Lý Bôn')).toBeNull()
})

test('once all are done the card is gone, and an old backup is still reported', async () => {
  await show([], [office('Yên Thổ', { backup_warning: 'old' })])
  expect(await screen.findByText(/bản sao lưu đã cũ/)).toBeTruthy()
  expect(screen.queryByText(/Triển khai/)).toBeNull()
})

test('the counts follow at once when another office appears', async () => {
  const nextSteps = vi
    .fn(() => Promise.resolve({ done: 0, communes: [next('Cô Ba', 'backup'), next('Lý Bôn', 'backup')] }))
    .mockResolvedValueOnce({ done: 0, communes: [next('Cô Ba', 'backup'), next('Lý Bôn', 'join')] })
  function Joining() {
    const [offices, setOffices] = useState([office('Cô Ba')])
    return (
      <>
        <button onClick={() => setOffices([...offices, office('Lý Bôn')])}>join</button>
        <NextSteps offices={offices} show={vi.fn()} />
      </>
    )
  }
  await draw(<Joining />, { api: fakeApi({ nextSteps }) })
  await screen.findByRole('button', { name: 'Chưa tham gia 1' })
  await userEvent.click(screen.getByRole('button', { name: 'join' }))
  await screen.findByRole('button', { name: 'Chưa sao lưu 2' })
  expect(screen.queryByRole('button', { name: /Chưa tham gia/ })).toBeNull()
})
