import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, onTestFinished, vi } from 'vitest'
import { boats, nodeState, schema } from '../testkit/pack'
import { draw, fakeApi } from '../testkit/render'
import { AllPlaces } from './AllPlaces'
import { OtherPage } from './OtherPage'
import { groups, parts } from './settings/parts'

it('groups what is not in the menu, says how much a register holds, and searches without accents', async () => {
  const collections = ['A', 'B', 'Đơn thư'].map((vi, i) => ({ ...boats, id: `r${i}`, label: { vi, en: vi } }))
  const api = fakeApi({ schema: () => Promise.resolve({ ...schema, collections }) })
  await draw(<OtherPage route={{ page: 'other' }} />, { api })
  await within(await screen.findByRole('region', { name: 'Các sổ' })).findByRole('link', { name: 'Đơn thư 1 mục' })
  expect(within(screen.getByRole('region', { name: 'Máy và trợ giúp' })).getByText('Máy này')).toBeDefined()
  await userEvent.keyboard('/DON')
  expect(screen.getAllByRole('link').map((link) => link.getAttribute('href'))).toEqual(['/c/r2'])
})

it.each([
  ['in a plain demo', null, true],
  ["to the tour's visitor", { link: 'http://127.0.0.1:8708/tour#key=abc', stop: '' }, false],
])('decides whether to list the page for cutting links %s', async (_, visit, isListed) => {
  sessionStorage.setItem('vungxa.tour', JSON.stringify(visit))
  onTestFinished(() => sessionStorage.removeItem('vungxa.tour'))
  const node = vi.fn(() => Promise.resolve({ ...nodeState, demo: true }))
  await draw(<OtherPage route={{ page: 'other' }} />, { api: fakeApi({ node }) })
  await screen.findByText('Máy này')
  await waitFor(() => expect(node).toHaveResolved())
  await waitFor(() => expect(screen.queryByText('Trình diễn') !== null).toBe(isListed))
})

const many = Array.from({ length: 30 }, (_, i) => ({ ...boats, id: `r${i}`, label: { vi: `Sổ số ${i}`, en: `${i}` } }))
const crowded = () => fakeApi({ schema: () => Promise.resolve({ ...schema, collections: many }) })
const addresses = () => screen.getAllByRole('link').map((link) => link.getAttribute('href'))

it('shows every entry unfolded, however many registers there are', async () => {
  await draw(<OtherPage route={{ page: 'other' }} />, { api: crowded() })
  await screen.findByText('Sổ số 29')
  expect(addresses()).toEqual(expect.arrayContaining(many.slice(5).map(({ id }) => `/c/${id}`)))
  expect(screen.queryByRole('button', { name: /^Xem thêm/ })).toBeNull()
})

it.each([
  ['a register', 'so so 29', '/c/r29'],
  ['a register of the menu', 'so so 0', '/c/r0'],
  ['a setting', 'sao luu', '/settings/backup'],
  ['a setting by its keywords', 'tet', '/settings/calendar'],
])('finds %s', async (_, typed, address) => {
  const page = (
    <AllPlaces route={{ page: 'other' }}>
      <OtherPage route={{ page: 'other' }} />
    </AllPlaces>
  )
  await draw(page, { api: crowded() })
  await screen.findByText('Sổ số 29')
  await userEvent.type(screen.getByRole('searchbox'), typed)
  expect(addresses()).toContain(address)
})

it('gives every part of the settings a place in their menu', () => {
  const placed = Object.values(groups).flatMap((topics) => Object.values(topics).flat())
  expect([...parts.keys()].filter((id) => !placed.includes(id))).toEqual([])
})

it('lists the incoming documents beside the outgoing ones, even before their phase', async () => {
  const collections = Object.entries({ documents: 'Văn bản đến', outgoing: 'Văn bản đi' }).map(([id, vi]) => ({
    ...boats,
    id,
    label: { vi, en: vi },
  }))
  const roadmap = { phases: [], phase: 1, since: '', lacks: [], news: [], later: ['c/documents'] }
  const officeAsks = vi.fn(() => Promise.resolve({ asks: [], helps: [], unseen_rules: 0, roadmap }))
  const api = fakeApi({ schema: () => Promise.resolve({ ...schema, collections }), officeAsks })
  await draw(<OtherPage route={{ page: 'other' }} />, { api })
  await screen.findByText('Văn bản đi')
  await waitFor(() => expect(officeAsks).toHaveResolved())
  await userEvent.type(screen.getByRole('searchbox'), 'van ban den')
  expect(addresses()).toEqual(['/c/documents'])
})
