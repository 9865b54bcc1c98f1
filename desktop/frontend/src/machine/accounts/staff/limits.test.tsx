import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Schema } from '../../../base/api/types'
import { RecordActions } from '../../../feature/record/RecordActions'
import { boat, schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { ExportMenu } from '../../../base/ui/ExportMenu'
import { OfficerLimits } from './OfficerLimits'
import { OfficersPage } from './OfficersPage'
import type { FakeApi } from '../../../testkit/calls'

const words = (text: string) => ({ vi: text, en: text })
const office: Schema = {
  ...schema,
  roles: [
    { id: 'a', label: words('Chuyên môn'), hint: words(''), rights: ['read'], withholds: ['export', 'delete'] },
    { id: 'b', label: words('Một cửa'), hint: words(''), rights: ['read'], withholds: ['delete'] },
  ],
}

it('proposes the rights of a new officer by her roles, and sends what the administrator changes', async () => {
  const addOfficer = vi.fn<FakeApi['addOfficer']>(() => new Promise(() => {}))
  const api = fakeApi({ addOfficer, officeOfficers: () => Promise.resolve([]) })
  await draw(<OfficersPage schema={office} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: /^Thêm cán bộ/ }))
  await userEvent.type(await screen.findByLabelText('Họ tên'), 'Hoa')
  const exports = screen.getByLabelText<HTMLInputElement>('Xuất dữ liệu ra tệp')
  await userEvent.click(screen.getByLabelText('Chuyên môn'))
  expect(exports.checked).toBe(false)
  await userEvent.click(screen.getByLabelText('Một cửa'))
  expect(exports.checked).toBe(true)
  await userEvent.click(screen.getByLabelText('Sửa hoặc miễn phí, lệ phí'))
  await userEvent.type(screen.getByLabelText('Họ tên'), '{Enter}')
  expect(addOfficer.mock.calls[0]?.[0]).toMatchObject({ roles: ['a', 'b'], withheld: ['delete', 'fee'] })
})

it('sends the proposed rights also if the administrator touches none', async () => {
  const addOfficer = vi.fn<FakeApi['addOfficer']>(() => new Promise(() => {}))
  const api = fakeApi({ addOfficer, officeOfficers: () => Promise.resolve([]) })
  await draw(<OfficersPage schema={office} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: /^Thêm cán bộ/ }))
  await userEvent.click(await screen.findByLabelText('Chuyên môn'))
  await userEvent.type(screen.getByLabelText('Họ tên'), 'Hoa{Enter}')
  expect(addOfficer.mock.calls[0]?.[0]).toMatchObject({ withheld: ['export', 'delete'] })
})

it('offers neither deleting nor fees at a province', async () => {
  const form = { schema: office, officer: null, roles: [], fields: [], limits: {} }
  await draw(<OfficerLimits {...form} setFields={vi.fn()} setLimits={vi.fn()} atProvince />, { api: fakeApi() })
  expect(screen.getAllByRole<HTMLInputElement>('checkbox').map(({ value }) => value)).toEqual(['export', 'deleted'])
})

it('hides exporting and deleting from an officer who may not', async () => {
  const signedIn = await fakeApi().session()
  const api = fakeApi({ session: () => Promise.resolve({ ...signedIn, withheld: ['export', 'delete'] }) })
  const buttons = (
    <>
      <ExportMenu title="Sổ" offers={[{ name: 'Sổ', make: vi.fn() }]} />
      <RecordActions moves={[]} take={() => undefined} record={boat()} />
    </>
  )
  await draw(buttons, { api })
  await waitFor(() => expect(screen.queryAllByRole('button')).toEqual([]))
  await userEvent.keyboard('{Delete}')
  expect(screen.queryByRole('dialog')).toBeNull()
})
