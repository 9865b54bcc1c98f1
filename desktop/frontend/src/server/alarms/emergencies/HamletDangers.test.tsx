import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import type { Schemas } from '../../../base/api/calls'
import type { FakeApi } from '../../../testkit/calls'
import { nodeState } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { HamletDangers } from './HamletDangers'

const missing: Schemas['HamletDanger'] = {
  commune: '01290',
  office: 'Xã Bảo Lâm',
  hamlet: 'Khe Mẫu',
  summary: { vi: '1 người mất tích', en: '1 missing' },
  received_ms: 0,
  waiting: true,
}

const schema: FakeApi['schema'] = async (...request) => {
  const whole = await fakeApi().schema(...request)
  return { ...whole, pack: { ...whole.pack, id: 'commune' } }
}

const show = (hamlets: Schemas['HamletDanger'][], more: Partial<FakeApi> = {}) =>
  draw(<HamletDangers />, { api: fakeApi({ schema, hamletDangers: () => Promise.resolve({ hamlets }), ...more }) })

it('tells a leader without the right to records the hamlet and the count', async () => {
  await show([missing], { session: async () => ({ ...(await fakeApi().session()), rights: ['figures'] }) })
  await screen.findByText('Khe Mẫu báo: 1 người mất tích.')
  expect(screen.queryByRole('link')).toBeNull()
})

it('leads from an entered casualty to the disaster report', async () => {
  await show([{ ...missing, waiting: false }])
  expect((await screen.findByRole('link', { name: 'Báo cáo ngay' })).getAttribute('href')).toBe('/reports')
})

it('tells the province that the commune has not confirmed it', async () => {
  await show([missing], { node: () => Promise.resolve({ ...nodeState, role: 'province' }) })
  const line = await screen.findByText('Xã Bảo Lâm, Khe Mẫu báo: 1 người mất tích.')
  expect(line.parentElement?.textContent).toContain('Xã chưa xác nhận.')
})

it('names the gravest of several hamlets in its title', async () => {
  await show([missing, { ...missing, hamlet: 'Đoài', summary: { vi: 'cháy', en: 'a fire' } }])
  expect(await screen.findByText('Khe Mẫu báo: 1 người mất tích. Còn 1 thôn khác báo tin khẩn.')).toBeDefined()
})
