import { screen, waitFor } from '@testing-library/react'
import { expect, it } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { PracticeMark } from './PracticeMark'
import { printHtml } from './print'

const mark = 'Bản tập huấn, dữ liệu giả'
const slip = '<html><body><h1>Phiếu hẹn</h1></body></html>'

function printed(html: string) {
  printHtml(html)
  return document.querySelector<HTMLIFrameElement>('iframe[data-slip]')?.srcdoc
}

it('marks the page of a practice node, and the documents that it prints', async () => {
  await draw(<PracticeMark />, { api: fakeApi({ isPractice: () => Promise.resolve(true) }) })
  await screen.findByRole('complementary', { name: mark })
  expect(printed(slip)).toMatch(new RegExp(`</h1><p [^>]*position: fixed[^>]*>${mark}</p></body></html>$`))
  expect(printed('<h1>Thư mời</h1>')).toContain(mark)
})

it('leaves a real node’s page and documents as they are', async () => {
  const api = fakeApi()
  await draw(<PracticeMark />, { api })
  await waitFor(() => expect(api.isPractice).toHaveResolved())
  expect(screen.queryByText(mark)).toBeNull()
  expect(printed(slip)).toBe(slip)
})
