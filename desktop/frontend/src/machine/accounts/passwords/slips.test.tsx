import { screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Schemas } from '../../../base/api/calls'
import type { OfficeOfficer } from '../../../base/api/types'
import { MarkingPage } from '../../../privacy/restricted/MarkingPage'
import { schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { PasswordDialog } from '../signin/PasswordDialog'
import { SignInPage } from '../signin/SignInPage'
import { OfficersPage } from '../staff/OfficersPage'
import type { FakeApi } from '../../../testkit/calls'

const officer = (id: string, name: string, more: Partial<OfficeOfficer> = {}): OfficeOfficer => ({
  id,
  name,
  roles: [],
  fields: [],
  left: null,
  last_seen_ms: null,
  password_set: false,
  stand_in: '',
  ...more,
})

const officers = [
  officer('hoa', 'Hoa'),
  officer('lan', 'Lan'),
  officer('minh', 'Minh'),
  officer('thang', 'Thắng', { roles: ['lanh-dao'] }),
  officer('cu', 'Cũ', { left: '2026-01-01' }),
]

function office(here: string, more: Partial<FakeApi> = {}, state: Partial<Schemas['SharedPasswordsState']> = {}) {
  const machine = (name: string, kind: object) => ({
    device: name,
    name,
    here: name === here,
    main: false,
    marked: false,
    shared: false,
    ...kind,
  })
  const machines = [
    machine('Hộp', { main: true }),
    machine('PC 1', { shared: true }),
    machine('PC 2', { marked: true }),
    machine('PC 3', {}),
  ]
  return fakeApi({
    officeOfficers: () => Promise.resolve(officers),
    sharedPasswords: () =>
      Promise.resolve({
        shares: true,
        passwords: 1,
        behind: [],
        machines,
        with_password: ['hoa'],
        with_slip: ['lan'],
        ...state,
      }),
    signInSlips: vi.fn((ids: string[]) =>
      Promise.resolve(ids.map((id) => ({ officer: id, name: id, code: `CODE-${id}`, until_ms: 1_800_000_000_000 }))),
    ),
    ...more,
  })
}

async function openCodeOfHoa() {
  await screen.findByText('3 cán bộ chưa đặt mật khẩu chung')
  await userEvent.click(screen.getAllByRole('button', { name: /^Cấp mã đăng nhập/ })[0] as HTMLElement)
  await userEvent.click(await screen.findByRole('combobox'))
  return screen.getAllByRole('option', { hidden: true }).map((option) => option.textContent)
}

it('prints slips for those who have neither a password nor a slip', async () => {
  const api = office('Hộp')
  await draw(<OfficersPage schema={schema} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'In phiếu đăng nhập…' }))
  await userEvent.click(await screen.findByRole('button', { name: 'Cấp phiếu' }))
  expect(api.signInSlips).toHaveBeenCalledWith(['minh', 'thang'])
  await screen.findByRole('button', { name: 'In' })
  const paper = within(document.querySelector('[data-paper]') as HTMLElement)
  expect(paper.getAllByText(/^CODE-/).map((code) => code.textContent)).toEqual(['CODE-minh', 'CODE-thang'])
})

it('doesn’t claim that an officer has a shared password', async () => {
  await draw(<OfficersPage schema={schema} />, { api: office('Hộp') })
  await userEvent.click((await screen.findAllByRole('button', { name: /^Cấp mã đăng nhập/ }))[0] as HTMLElement)
  expect(await screen.findByText(/^Nếu cán bộ đã có mật khẩu chung/)).toBeDefined()
})

it('tells namesakes apart by their posts, in the choice and on paper', async () => {
  const namesakes = [officer('lan2', 'Lan', { post: 'Văn thư' }), officer('lan3', 'Lan', { post: 'Kế toán' })]
  const api = office('Hộp', { officeOfficers: () => Promise.resolve(namesakes) })
  await draw(<OfficersPage schema={schema} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'In phiếu đăng nhập…' }))
  await screen.findByRole('checkbox', { name: 'Lan, Kế toán' })
  await userEvent.click(screen.getByRole('button', { name: 'Cấp phiếu' }))
  await screen.findByRole('button', { name: 'In' })
  expect(document.querySelector('[data-paper] [data-slip=lan2]')?.textContent).toContain('Văn thư')
  expect(document.querySelector('[data-paper] [data-slip=lan3]')?.textContent).toContain('Kế toán')
})

it('offers one officer a slip first, and codes only for machines that take no shared password', async () => {
  const api = office('Hộp')
  await draw(<OfficersPage schema={schema} />, { api })
  expect(await openCodeOfHoa()).toEqual([
    'Mọi máy thường (phiếu đăng nhập)',
    'Hộp (máy chính, mật khẩu riêng)',
    'PC 2 (đã đánh dấu, mật khẩu riêng)',
    'PC 3 (chưa nhận mật khẩu chung)',
  ])
  await userEvent.click(screen.getByRole('button', { name: 'Cấp phiếu' }))
  expect(api.signInSlips).toHaveBeenCalledWith(['hoa'])
})

const box = { device: 'Hộp', name: 'Hộp', here: true, main: true, marked: false, shared: false }
const pc = { device: 'PC 1', name: 'PC 1', here: false, main: false, marked: false, shared: true }

it('proposes the own code of a main machine that is the only one', async () => {
  const officerCode = vi.fn(() => Promise.resolve({ code: 'AAAA-BBBB-CCCC', device_name: 'Hộp', until_ms: 0 }))
  await draw(<OfficersPage schema={schema} />, { api: office('Hộp', { officerCode }, { machines: [box] }) })
  expect(await openCodeOfHoa()).toEqual(['Hộp (máy chính, mật khẩu riêng)', 'Mọi máy thường (phiếu đăng nhập)'])
  await userEvent.click(screen.getByRole('dialog').querySelector('button[type=submit]') as HTMLElement)
  await screen.findByText('AAAA-BBBB-CCCC')
  expect(officerCode).toHaveBeenCalledWith('hoa', '')
})

it.each([
  ['the only machine', [box], /phiếu không mở khóa được Hộp.*cần mã riêng/],
  ['marked', [{ ...box, marked: true }, pc], /Hộp đã được đánh dấu.*cần mã riêng/],
  ['one of several', [box, pc], /^(?!.*cần mã riêng)/],
])('says whether slips are enough for a main machine that is %s', async (_, machines, text) => {
  await draw(<OfficersPage schema={schema} />, { api: office('Hộp', {}, { machines }) })
  await userEvent.click(await screen.findByRole('button', { name: 'In phiếu đăng nhập…' }))
  const make = await screen.findByRole('button', { name: 'Cấp phiếu' })
  expect(screen.getByRole('dialog').textContent).toMatch(text)
  await userEvent.click(make)
  await screen.findByRole('button', { name: 'In' })
  expect(screen.getByRole('dialog').textContent).toMatch(text)
})

it('sends an administrator at a PC to the main machine for slips', async () => {
  await draw(<OfficersPage schema={schema} />, { api: office('PC 1') })
  expect(await openCodeOfHoa()).toEqual(['PC 3 (chưa nhận mật khẩu chung)'])
  expect(screen.getAllByText('Phiếu đăng nhập được in trên trang của máy chính, Hộp.')).toHaveLength(2)
  expect(screen.queryByRole('button', { name: 'In phiếu đăng nhập…' })).toBeNull()
})

it.each([
  [true, /đổi mật khẩu chung cho.*có 2 mật khẩu.*mật khẩu cũ của bạn: PC 3/],
  [false, /mật khẩu riêng của máy này. Mật khẩu này phải khác/],
])('says which password is being changed (shared: %s)', async (shared, text) => {
  const session = await fakeApi().session()
  const api = office(
    'Hộp',
    { session: () => Promise.resolve({ ...session, shared }) },
    { passwords: 2, behind: ['PC 3'] },
  )
  await draw(<PasswordDialog opened passwordSet onDone={() => {}} onLater={() => {}} />, { api })
  await screen.findByText(/^Bạn đang đổi/)
  expect(screen.getByRole('dialog').textContent).toMatch(text)
  // Only a shared password changes on other machines too.
  expect(screen.queryByText(/ở các máy khác được mã hóa bằng mật khẩu hiện tại/) !== null).toBe(shared)
})

it("moves a slip's code to the password, and waits for the name, when it is typed as a one-time code", async () => {
  const api = fakeApi({ namesHidden: () => Promise.resolve(true), officers: () => Promise.resolve([]) })
  await draw(<SignInPage api={api} code={null} reason="none" officer={null} onEnter={() => {}} />, { api })
  await userEvent.type(await screen.findByLabelText('Mã hoặc đường dẫn đăng nhập'), 'ABCD-EFGH-JKMN-PQRS{Enter}')
  expect(screen.getByLabelText<HTMLInputElement>('Mật khẩu').value).toBe('ABCD-EFGH-JKMN-PQRS')
  expect(api.signIn).not.toHaveBeenCalled()
})

it("offers the leader's code for a machine as soon as it is marked", async () => {
  const machines = [{ device: 'PC 1', name: 'PC 1', marked: false, self: false, all_keys: false }]
  const marking = { offices: [{ encrypts: false, province: false, machines }], exposed: 0, waiting: [] }
  const leader = { id: 'lanh-dao', label: schema.pack.label, hint: schema.pack.label, rights: [], oversees: true }
  const api = office('Hộp', {
    schema: () => Promise.resolve({ ...schema, roles: [leader] }),
    marking: () => Promise.resolve(marking),
    markMachine: vi.fn<FakeApi['markMachine']>().mockResolvedValue(marking),
    officerCode: vi.fn(() => Promise.resolve({ code: 'AAAA-BBBB-CCCC', device_name: 'PC 1', until_ms: 0 })),
  })
  await draw(<MarkingPage />, { api })
  await userEvent.click(await screen.findByRole('button', { name: /^Đánh dấu.* PC 1$/ }))
  await screen.findByText(/^Máy đã đánh dấu không nhận mật khẩu chung/)
  await userEvent.type(document.querySelector('input[name=password]') as HTMLElement, 'mật khẩu{Enter}')
  await userEvent.click(await screen.findByRole('button', { name: 'Mã đăng nhập của Thắng' }))
  await screen.findByText('AAAA-BBBB-CCCC')
  expect(api.officerCode).toHaveBeenCalledWith('thang', 'PC 1')
})

it('asks for no code when the main machine is marked', async () => {
  const machines = [{ device: 'Hộp', name: 'Hộp', marked: false, self: true, all_keys: false }]
  const marking = { offices: [{ encrypts: false, province: false, machines }], exposed: 0, waiting: [] }
  const markMachine = vi.fn<FakeApi['markMachine']>().mockResolvedValue(marking)
  await draw(<MarkingPage />, { api: office('Hộp', { marking: () => Promise.resolve(marking), markMachine }) })
  await userEvent.click(await screen.findByRole('button', { name: /^Đánh dấu.* Hộp$/ }))
  await screen.findByText(/^Máy đã đánh dấu không nhận mật khẩu chung/)
  await userEvent.type(document.querySelector('input[name=password]') as HTMLElement, 'mật khẩu{Enter}')
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(markMachine).toHaveBeenCalledOnce()
})

it('leads from an accepted list straight to the slips of the new officers', async () => {
  const listed = [...officers]
  const row = { name: 'Páo', post: '', roles: ['mot-cua'], add: true, state: 'new' as const }
  const api = office('Hộp', {
    officeOfficers: () => Promise.resolve([...listed]),
    previewStaff: () => Promise.resolve({ rows: [row] }),
    acceptStaff: () => {
      listed.push(officer('pao', 'Páo'))
      return Promise.resolve({ added: ['pao'] })
    },
  })
  await draw(<OfficersPage schema={schema} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'Tỉnh đề xuất 1 cán bộ' }))
  await userEvent.click(screen.getByRole('button', { name: 'Thêm 1 cán bộ' }))
  await userEvent.click(await screen.findByRole('button', { name: 'Cấp phiếu' }))
  expect(api.signInSlips).toHaveBeenCalledWith(['minh', 'thang', 'pao'])
})
