import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Schema } from '../../../base/api/types'
import { schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { Systems } from './Systems'

it('counts the dossiers without a channel, and takes their source’s usual one', async () => {
  const system = {
    id: 'a',
    name: 'Cổng',
    until: '2026-11-26',
    ended: false,
    no_channel: 253,
    following: 41,
    closed: 212,
  }
  const changePortalSystem = vi.fn().mockResolvedValue({ systems: [] })
  const items = [{ code: '2', label: { vi: 'Trực tuyến', en: 'Online' } }]
  const withChannels = { ...schema, code_lists: { KenhThucHien: { items } } } as unknown as Schema
  await draw(<Systems schema={withChannels} />, {
    api: fakeApi({ portalSystems: () => Promise.resolve({ systems: [system] }), changePortalSystem }),
  })
  await screen.findByText(/Chưa rõ kênh nộp: 253 hồ sơ/)
  const user = userEvent.setup()
  await user.click(screen.getByRole('button', { name: 'Kênh nộp thường dùng' }))
  await screen.findByText(/41 hồ sơ đã nhập.*212 hồ sơ thuộc năm đã khóa sổ vẫn giữ nguyên/)
  await user.click(await screen.findByRole('radio', { name: 'Trực tuyến' }))
  await user.keyboard('{Enter}')
  await waitFor(() => expect(changePortalSystem).toHaveBeenCalledWith(expect.objectContaining({ id: 'a' }), '2'))
})
