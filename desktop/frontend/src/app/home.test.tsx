import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { draw, fakeApi } from '../testkit/render'
import { useMatchedRoute } from './routes'

const Matched = () => useMatchedRoute().page

it('tells an account without rights so on its first page', async () => {
  const me = { ...(await fakeApi({}).session()), roles: [], rights: [] }
  await draw(<Matched />, { api: fakeApi({ session: () => Promise.resolve(me) }) })
  expect(await screen.findByRole('heading', { name: 'Tài khoản này hiện chưa có quyền nào' })).toBeDefined()
})

it.each([
  ['province', '/cash'],
  ['province', '/redating'],
  ['province', '/hamlet-notices'],
  ['province', '/scores/setup'],
  ['box', '/communes'],
  ['box', '/handed-back'],
  ['box', '/registers'],
  ['box', '/registers/new'],
] as const)('has no page at a node of the role %s for %s', async (role, address) => {
  const node = { ...(await fakeApi({}).node()), role }
  history.replaceState(null, '', address)
  await draw(<Matched />, { api: fakeApi({ node: () => Promise.resolve(node) }) })
  expect(await screen.findByRole('heading', { name: 'Không có trang này' })).toBeDefined()
})
