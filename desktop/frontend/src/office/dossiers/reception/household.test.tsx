// What the list of households offers at reception.
import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Collection, Procedure } from '../../../base/api/types'
import { fakeDrafts, keptDraft } from '../../../testkit/drafts'
import { boats, field, schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { nobody } from './person'
import { ReceptionPage } from './ReceptionPage'
import { spousesOf } from './spouses'
import { emptyDraft, fields, type Draft } from './state'
import type { ResidentCard } from '../../people/residents/calls'
import type { FakeApi } from '../../../testkit/calls'

const words = (text: string) => ({ vi: text, en: text })
const asks = (...names: string[]) => names.map((name) => ({ id: name, field: name, label: name, required: false }))
const parents = [
  { label: words('Mẹ'), name: 'TenMe', number: 'SoMe', born: '', sex: 'female' as const },
  { label: words('Cha'), name: 'TenCha', number: 'SoCha', born: '', sex: 'male' as const },
]
const dossiers: Collection = {
  ...boats,
  id: 'dossiers',
  fields: [
    ...[...Object.values(fields), 'Ai', 'So', 'SoMe', 'SoCha', 'SoDinhDanhVoChong'].map((name) => field(name, 'text')),
    ...['TenTre', 'TenMe', 'TenCha', 'TenVoChong'].map((name) => field(name, 'text', { person: true })),
    ...['DanTocTre', 'DanTocVoChong'].map((name) => field(name, 'code', { list: 'DanToc' })),
  ],
  person: { name: 'Ai', number: 'So', phone: '', address: '', email: '', born: '' },
  answers: {
    lines: fields.said,
    procedures: {
      birth: { applicant: parents, questions: asks('TenTre', 'DanTocTre', 'TenMe', 'SoMe', 'TenCha', 'SoCha') },
      parents: { applicant: parents, questions: asks('TenMe', 'TenCha', 'SoCha') },
      pupil: { applicant: [], questions: asks('TenTre', 'DanTocTre') },
      marriage: { applicant: [], questions: asks('TenVoChong', 'SoDinhDanhVoChong', 'DanTocVoChong') },
    },
  },
}

function member(name: string, relation: string, born: string, more: Partial<ResidentCard> = {}): ResidentCard {
  const home = { head: 'Lò Văn Inh', hamlet: 'Nà Mẫu', address: '' }
  return { id: name, name, relation, born, number: '', phone: '', status: 'present', since: '', ...home, ...more }
}

const mai = member('Vi Thị Mai', 'Con dâu', '1998', { number: '004198000001', phone: '0900000001', ethnicity: '02' })
const son = member('Lò Văn Sơn', 'Con', '1996', { number: '004096000002', ethnicity: '03' })
const head = member('Lò Văn Inh', 'Chủ hộ', '1960')
const wife = member('Lù Thị Lả', 'Vợ', '1962')
const pupil = member('Lò Văn Út', 'Con', '2015', { sex: 'nam', ethnicity: '03' })
const daughter = member('Lò Thị Ón', 'Con', '2000', { sex: 'nu' })
const members = [head, wife, son, mai, daughter, pupil]

async function receive(code: string, draft: Partial<Draft> = {}, more: Partial<FakeApi> = {}) {
  const person = { ...nobody, name: mai.name, number: mai.number }
  const session = await fakeApi().session()
  const items = [
    { code: '02', label: words('Tày') },
    { code: '03', label: words('Thái') },
  ]
  const codeLists = { ...schema.code_lists, DanToc: { ...schema.code_lists.Ben, items } } as typeof schema.code_lists
  const api = fakeApi({
    ...fakeDrafts(keptDraft('reception.dossiers', { ...emptyDraft, code, what: code, person, role: 'TenMe', ...draft }))
      .calls,
    session: () => Promise.resolve({ ...session, rights: [...session.rights, 'residents'] }),
    schema: () => Promise.resolve({ ...schema, code_lists: codeLists }),
    procedure: () => Promise.resolve({ code, fees: [], other_terms: [], cases: [] } as unknown as Procedure),
    due: () => Promise.resolve({ due_ms: null, provisional: false, steps: [], term: null, values: {} }),
    findResidents: vi.fn(() => Promise.resolve({ residents: members })),
    household: vi.fn(() => Promise.resolve({ id: 'h', head: head.name, hamlet: head.hamlet, members, reviews: [] })),
    ...more,
  })
  await draw(<ReceptionPage collection={dossiers} openWhole={() => undefined} />, { api })
  return api
}

const input = (label: string) => screen.getByLabelText<HTMLInputElement>(label, { selector: 'input' })
const offer = (name: string | RegExp) => screen.findByRole('button', { name })

it('proposes the other parent, and fills him in only when he is taken by keyboard', async () => {
  await receive('birth')
  await offer('Cùng hộ: Lò Văn Sơn (Con · 1996)')
  expect([input('TenCha').value, input('SoCha').value]).toEqual(['', ''])
  await userEvent.click(input('TenCha'))
  await userEvent.keyboard('{Tab}{Enter}')
  expect([input('TenCha').value, input('SoCha').value]).toEqual([son.name, son.number])
  expect(document.activeElement).toBe(input('TenCha'))
  expect(screen.queryByRole('button', { name: /Cùng hộ/ })).toBeNull()
})

it('offers a newborn either parent’s ethnicity', async () => {
  await receive('birth', { said: { TenCha: son.name } })
  await offer('Tày, như Vi Thị Mai')
  expect(input('DanTocTre').value).toBe('')
  await userEvent.click(await offer('Thái, như Lò Văn Sơn'))
  await waitFor(() => expect(input('DanTocTre').value).toBe('Thái'))
})

it.each([
  ['pupil', { TenTre: pupil.name }],
  ['marriage', { TenVoChong: son.name, SoDinhDanhVoChong: son.number }],
])('offers the listed person’s own ethnicity for a %s', async (code, said) => {
  await receive(code, { said })
  await offer('Theo danh sách hộ: Thái')
  expect(screen.queryByRole('button', { name: /Tày/ })).toBeNull()
})

it('asks the node for no ethnicity where the procedure asks for none', async () => {
  const api = await receive('parents')
  await offer(/Cùng hộ/)
  expect(vi.mocked(api.household).mock.calls).toEqual([['residents', mai.id, '', false]])
})

it('offers the listed telephone to somebody who wasn’t picked from the list', async () => {
  await receive('copy', { person: { ...nobody, name: mai.name, born: '1998', address: 'Nà Mẫu, Xã Ba Bể' } })
  await userEvent.click(await offer('Theo danh sách hộ: 0900000001'))
  expect(document.querySelector<HTMLInputElement>('[name="person-phone"]')?.value).toBe(mai.phone)
})

it.each([
  ['a namesake with another number', { number: '004198000009' }],
  ['a namesake in another hamlet', { born: '1998', address: 'Nà Ca' }],
  ['another name with her number', { name: 'Vi Thị Hoa', number: mai.number }],
])('offers nothing to %s', async (_, person) => {
  const api = await receive('birth', { person: { ...nobody, name: mai.name, ...person } })
  await waitFor(() => expect(api.findResidents).toHaveResolved())
  await userEvent.type(input('TenTre'), 'An')
  expect(api.household).not.toHaveBeenCalled()
  expect(screen.queryByRole('button', { name: /Cùng hộ|Theo danh sách hộ/ })).toBeNull()
})

it('reads no household for an officer without the right', async () => {
  const api = await receive('birth', {}, { session: fakeApi().session })
  await userEvent.type(await screen.findByLabelText('TenTre'), 'An')
  expect(api.findResidents).not.toHaveBeenCalled()
})

it('takes a spouse from the relations, and never a sibling, a child or somebody who is gone', () => {
  const spouses = (her: ResidentCard, sex: string, ...more: ResidentCard[]) =>
    spousesOf(her, [...members, ...more], sex, 2026).map(({ name }) => name)
  expect(spouses(wife, 'male')).toEqual([head.name])
  expect(spouses(head, 'female')).toEqual([wife.name])
  expect(spouses(son, 'female')).toEqual([mai.name])
  expect(spouses(daughter, 'male')).toEqual([])
  expect(spouses(daughter, 'male', member('Hà Văn Rể', 'Con rể', ''))).toEqual(['Hà Văn Rể'])
  const brothers = [member('Lò Văn Hai', 'Con trai', '1999'), member('Lò Văn Ba', 'Con', '1990', { status: 'died' })]
  expect(spouses(mai, 'male', ...brothers)).toEqual([son.name, 'Lò Văn Hai'])
})
