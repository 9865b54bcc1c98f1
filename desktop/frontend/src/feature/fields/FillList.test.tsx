import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Session, Values } from '../../base/api/types'
import { boat, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { EmptyListOffer } from './FillList'

const both = (vi: string) => ({ vi, en: vi })

function withList(id: string, names: string[]) {
  const items = names.map((code) => ({ code, label: both(code) }))
  const list = { label: both(id), source: null, confidence: '?' as const, open: true, items }
  return Promise.resolve({ ...schema, code_lists: { [id]: list } })
}

it('saves each typed name once, and goes on where it failed', async () => {
  const saved: string[] = []
  const create = vi.fn((_: string, values: Values) => {
    if (create.mock.calls.length === 2) return Promise.reject(new Error('đĩa đầy'))
    saved.push(String(values.Ten))
    return Promise.resolve(boat())
  })
  await draw(<EmptyListOffer list="Thon" />, { api: fakeApi({ create, schema: () => withList('Thon', saved) }) })
  await userEvent.click(await screen.findByRole('button', { name: 'Thêm các thôn' }))
  await userEvent.type(await screen.findByRole('textbox'), 'Nà Một{Enter}nà  một{Enter}{Enter}Pác Hai')
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await screen.findByRole('alert')
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(saved).toEqual(['Nà Một', 'Pác Hai'])
  expect(screen.queryByText(/Chưa có thôn/)).toBeNull()
})

it('tells an officer who may not fill a list who can', async () => {
  const session: Session = { ...(await fakeApi().session()), rights: ['read', 'write'] }
  const api = fakeApi({ session: () => Promise.resolve(session), schema: () => withList('BoPhan', []) })
  await draw(<EmptyListOffer list="BoPhan" />, { api })
  expect(await screen.findByText(/Người quản trị thêm trong Cài đặt/)).toBeDefined()
  expect(screen.queryByRole('button')).toBeNull()
})

it.each([
  ['03646', true],
  ['03646/party', false],
])("proposes the People's Committee's departments at the office %s: %s", async (code, proposes) => {
  const node = { ...(await fakeApi().node()), commune: { code, name: 'Xã Thử' } }
  const api = fakeApi({ node: () => Promise.resolve(node), schema: () => withList('BoPhan', []) })
  await draw(<EmptyListOffer list="BoPhan" />, { api })
  await userEvent.click(await screen.findByRole('button'))
  expect((await screen.findByRole<HTMLTextAreaElement>('textbox')).value.includes('UBND')).toBe(proposes)
})
