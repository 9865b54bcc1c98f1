import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { PersonPage } from './PersonPage'

const blank = {
  version: 'v1',
  about: '',
  code: '',
  who: '',
  phone: '',
  missing: [],
  due: null,
  status: null,
  next: null,
}
const task = (id: string, secret: boolean) => ({ ...blank, collection: 'boats', id, secret })

async function open(...tasks: ReturnType<typeof task>[]) {
  const person = { name: 'Lý Văn Mẫu', number: '', phone: '', address: '', email: '', born: '', tasks }
  const personHoldings = vi.fn(() => Promise.resolve({ records: [] }))
  const api = fakeApi({ personOf: () => Promise.resolve(person), personHoldings })
  await draw(<PersonPage schema={schema} collection="boats" id="restricted" />, { api })
  await screen.findByRole('heading', { name: person.name })
  return personHoldings
}

const request = { name: 'Yêu cầu về dữ liệu cá nhân' }

it('answers a request from another of her records if the page was opened from a restricted one', async () => {
  const personHoldings = await open(task('restricted', true), task('ordinary', false))
  await userEvent.click(await screen.findByRole('button', request))
  await waitFor(() => expect(personHoldings).toHaveBeenCalledWith('boats', 'ordinary'))
})

it('offers no request if all her records are restricted', async () => {
  await open(task('restricted', true))
  expect(screen.queryByRole('button', request)).toBeNull()
})
