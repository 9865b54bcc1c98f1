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
