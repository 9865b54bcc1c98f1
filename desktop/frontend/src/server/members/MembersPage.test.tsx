import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { MembersPage } from './MembersPage'

it.each([
  ['p/04', 'province'],
  ['n', 'centre'],
])('gives a server of the scope %s the commands of a %s', async (scope, level) => {
  const node = { ...(await fakeApi({}).node()), role: 'province' as const, scope }
  await draw(<MembersPage />, { api: fakeApi({ node: () => Promise.resolve(node) }) })
  expect(await screen.findByText(new RegExp(`^vungxa ${level} member add`))).toBeDefined()
})
