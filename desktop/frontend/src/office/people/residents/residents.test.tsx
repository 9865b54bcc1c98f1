import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { useState } from 'react'
import { expect, it, vi } from 'vitest'
import { nobody } from '../../dossiers/reception/person'
import { PersonCard } from '../../dossiers/reception/PersonCard'
import { draw, fakeApi } from '../../../testkit/render'
import { LifeEvents } from './LifeEvents'
import type { LifeEvent, ResidentCard } from './calls'
import type { FakeApi } from '../../../testkit/calls'

const pao: ResidentCard = {
  id: 'r1',
  name: 'Nông Văn Pảo',
  born: '1952',
  number: '004052000001',
  phone: '',
  relation: 'Chủ hộ',
  status: 'present',
  since: '',
  head: 'Nông Văn Pảo',
  hamlet: 'Nà Mẫu',
  address: '',
}

async function withTheRight(answers: Partial<FakeApi>) {
  const session = await fakeApi().session()
  return fakeApi({
    session: () => Promise.resolve({ ...session, rights: [...session.rights, 'residents'] }),
    residentSources: () =>
      Promise.resolve({ lists: [{ kind: 'residents', source: 'Công an xã', date: '2026-11-01' }] }),
    ...answers,
  })
}

function Reception() {
  const [person, setPerson] = useState(nobody)
  return <PersonCard person={person} set={setPerson} wrong={false} hamlet={null} />
}

const field = (name: string) => document.querySelector<HTMLInputElement>(`[name="person-${name}"]`) as HTMLInputElement

it('fills in a resident only when the officer picks her, and names the list', async () => {
  const api = await withTheRight({ findResidents: () => Promise.resolve({ residents: [pao] }) })
  await draw(<Reception />, { api })
  await userEvent.type(field('name'), 'pao')
  const option = await screen.findByText(/hộ Nông Văn Pảo/)
  expect(await screen.findByText(/Công an xã, ngày 01\/11\/2026/)).toBeDefined()
  await userEvent.keyboard('{Enter}')
  expect(field('number').value).toBe('')
  await userEvent.click(option)
  expect([field('number').value, field('born').value]).toEqual([pao.number, '1952'])
  expect(field('address').value).toMatch(/^Nà Mẫu/)
})

it('asks for no residents without the right', async () => {
  const api = fakeApi()
  await draw(<Reception />, { api })
  await userEvent.type(field('name'), 'pao')
  await waitFor(() => expect(api.people).toHaveBeenCalled())
  expect(api.findResidents).not.toHaveBeenCalled()
})

it('records a death that matches only by name after the officer has chosen the person', async () => {
  const death: LifeEvent = {
    dossier: 'd1',
    code: 'BL-1',
    kind: 'death',
    name: pao.name,
    number: '',
    born: '',
    died: '2026-11-20',
    candidates: [pao],
    sure: false,
    verdict: 'open',
    decided_by: '',
    resident: '',
  }
  const decideLifeEvent = vi.fn(() => Promise.resolve({ events: [] }))
  const members = [pao, { ...pao, id: 'r2', name: 'Lý Thị Mai', relation: 'Vợ' }]
  const api = await withTheRight({
    lifeEvents: () => Promise.resolve({ events: [death] }),
    household: () => Promise.resolve({ id: 'h1', head: pao.name, hamlet: pao.hamlet, members, reviews: [] }),
    decideLifeEvent,
  })
  await draw(<LifeEvents />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'Ghi đã mất' }))
  const dialog = within(await screen.findByRole('dialog'))
  expect(await dialog.findByText(/Cùng hộ: Lý Thị Mai \(Vợ\)$/)).toBeDefined()
  await userEvent.click(dialog.getByRole('button', { name: 'Ghi đã mất' }))
  expect(await dialog.findByText('Hãy chọn một người.')).toBeDefined()
  expect(decideLifeEvent).not.toHaveBeenCalled()
  await userEvent.click(dialog.getByRole('radio'))
  await userEvent.click(dialog.getByRole('button', { name: 'Ghi đã mất' }))
  await waitFor(() => expect(decideLifeEvent).toHaveBeenCalledWith('d1', { verdict: 'accepted', resident: 'r1' }))
})
