import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import type { Api } from '../api/client'
import type { Right } from '../api/types'
import { boats, nodeState, schema } from '../testing/pack'
import { draw, fakeApi } from '../testing/render'
import { useMenu } from './menu'

function Menu() {
  const { menu, others } = useMenu({ page: 'kpi' })
  return <p>{`${menu.map(({ label }) => label).join(', ')} / ${others.map(({ label }) => label).join(', ')}`}</p>
}

const collections = Object.entries({ dossiers: 'A', copies: 'B', petitions: 'C', tasks: 'D' }).map(([id, name]) => ({ ...boats, id, label: { vi: name, en: name } }))
const may = (...rights: Right[]): Partial<Api> => ({ session: () => Promise.resolve({ officer: { id: 'o', name: 'O' }, password_set: true, by_code: false, roles: [], rights }) })
const stick = { sticks: [{ path: '/media/usb', label: 'USB', free: 1 }], readers: [], ready: true }

it.each([
  ['an officer', may('read', 'write', 'figures'), 'Hôm nay, A, B, C, Tổng quan, Sổ khác / Việc cần xem, D, Máy này'],
  ['an officer with a stick', { ...may('read', 'write', 'figures'), sticks: () => Promise.resolve(stick) }, 'Hôm nay, A, B, C, Mang bằng USB, Sổ khác / Việc cần xem, D, Tổng quan, Máy này'],
  ['an administrator who sees no records', may('manage'), 'A, B, C, D, Cài đặt, Sổ khác / Máy này'],
  ['a province', { ...may('read', 'figures'), node: () => Promise.resolve({ ...nodeState, role: 'province' as const }) }, 'Tổng quan, A, B, C, D, Sổ khác / Máy này'],
])('has at most six entries for %s', async (_, answers, want) => {
  await draw(<Menu />, { api: fakeApi({ schema: () => Promise.resolve({ ...schema, collections }), ...answers }) })
  expect(await screen.findByText(want)).toBeDefined()
})
