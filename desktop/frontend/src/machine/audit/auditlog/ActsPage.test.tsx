import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { draw, fakeApi } from '../../../testkit/render'
import { ActsPage } from './ActsPage'

it.each([
  ['Máy chủ tỉnh Cao Bằng, Tỉnh Cao Bằng', 'Máy chủ tỉnh Cao Bằng'],
  ['Máy chính, Xã Bảo Lâm', 'Máy chính, Xã Bảo Lâm'],
  ['Máy chính', 'Máy chính'],
])('names the office of an event once: %s', async (where, shown) => {
  const words = { vi: 'Sao lưu', en: 'Backup' }
  const act = { at_ms: 1, by: 'Mẫu', kind: words, about: '', sentence: words, reason: words, why: '', where }
  await draw(<ActsPage />, { api: fakeApi({ acts: () => Promise.resolve({ acts: [act], total: 1 }) }) })
  expect(await screen.findByText(shown)).toBeDefined()
})
