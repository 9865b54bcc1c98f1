import { screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, onTestFinished, vi } from 'vitest'
import { draw } from '../../testkit/render'
import type { Demo, Machine, Request } from './calls'
import { TourPage } from './TourPage'

const well: Machine = { link: 'connected', waiting: 0, attention: 0, provinces: 0 }

function serve(answer: (request: Request) => Pick<Demo, 'stage' | 'machines'>) {
  const fetch = vi.spyOn(globalThis, 'fetch').mockImplementation((_, init) => {
    const request = JSON.parse(init?.body as string) as Request
    return Promise.resolve(Response.json({ passphrase: '', ...answer(request) }))
  })
  onTestFinished(() => fetch.mockRestore())
}

const button = (name: string, scope = document.body) => within(scope).getByRole<HTMLButtonElement>('button', { name })

it('shows the progress, and opens only the roles and steps whose machines are ready', async () => {
  serve(() => ({
    stage: 2,
    machines: { laptop: well, box: well, province: { waiting: 0, attention: 3, provinces: 0 } },
  }))
  await draw(<TourPage />)
  await screen.findByRole('progressbar', { name: /Đang tạo trung ương/ })
  screen.getByText('3 xã cần xử lý')
  expect(button('Vào vai cán bộ').disabled).toBe(false)
  expect(button('Mở điện thoại').disabled).toBe(false)
  expect(button('Vào vai trung ương').disabled).toBe(true)
  expect(screen.getAllByRole('button', { name: 'Cắt mạng' })).toHaveLength(2)
  const starts = screen.getAllByRole<HTMLButtonElement>('button', { name: 'Bắt đầu' })
  expect(starts.map(({ disabled }) => disabled)).toEqual([false, false, false, false, false, false, false, true])
})

it('shows saves waiting behind a cut link, and arriving once it is restored', async () => {
  let laptop: Machine = { ...well, link: 'cut', waiting: 2 }
  serve(({ link, cut }) => {
    if (link === 'laptop' && cut === false) laptop = well
    return { stage: 4, machines: { laptop, box: well, province: well, centre: well } }
  })
  await draw(<TourPage />)
  await screen.findByText('2 lần lưu chờ ở đây')
  expect(screen.queryByRole('progressbar')).toBeNull()
  await userEvent.click(button('Nối lại', screen.getByRole('group', { name: /từ máy xách tay/ })))
  await screen.findByText('2 lần lưu vừa tới tỉnh')
})
