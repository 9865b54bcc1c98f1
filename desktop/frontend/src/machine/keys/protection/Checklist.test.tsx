import { useIsFetching } from '@tanstack/react-query'
import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it } from 'vitest'
import type { Schema } from '../../../base/api/types'
import { paths } from '../../../base/ui/router'
import { FirstSteps } from '../../../office/dossiers/reception/today/FirstSteps'
import { boats, field, nodeState, schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { Checklist } from './Checklist'

const text = (vi: string) => ({ vi, en: vi })
const fields = ['MaTTHC', 'TenTTHC', 'NgayTiepNhan', 'NgayHenTra', 'GiayToDaNhan', 'GiayToConThieu', 'NoiDungKhai']
const person = { name: 'Ai', number: '', phone: '', address: '', email: '', born: '' }
const office: Schema = {
  ...schema,
  collections: [{ ...boats, id: 'dossiers', person, fields: fields.map((name) => field(name, 'text')) }],
  code_lists: { Thon: { label: text('Thôn'), open: true, source: '', confidence: 'V', items: [] } },
}
const items = [
  { id: 'lock', done: true, title: text('Đã khóa'), detail: text('') },
  { id: 'leader', done: false, optional: true, page: 'officers', title: text('Một lãnh đạo'), detail: text('') },
]

function Pending() {
  return <p>Đang đọc: {useIsFetching()}</p>
}

async function open(dossiers: number, manages: boolean) {
  const session = { ...(await fakeApi().session()), rights: manages ? ['manage' as const] : [] }
  const api = fakeApi({
    session: () => Promise.resolve(session),
    checklist: () => Promise.resolve({ items }),
    search: (id) =>
      Promise.resolve({ items: [], total: id === 'dossiers' ? dossiers : 0, next: null, as_of_ms: nodeState.now_ms }),
  })
  await draw(
    <>
      <FirstSteps schema={office} />
      <Checklist schema={office} />
      <Pending />
    </>,
    { api },
  )
  await screen.findByRole('link', { name: 'Làm ngay: Một lãnh đạo' })
}

it('has a new office’s first entries, and is ready without them or a leader', async () => {
  await open(0, true)
  const line = await screen.findByRole('link', { name: 'Thiết lập văn phòng: còn 3 việc' })
  expect(line.getAttribute('href')).toBe(paths.settings)
  expect(screen.queryByText('Đã xong 1 trên 1 việc')).not.toBeNull()
  expect(screen.getByRole('link', { name: /Tên cơ quan/ }).getAttribute('href')).toBe(paths.new('office'))
  await userEvent.click(screen.getByRole('button', { name: /Các thôn/ }))
  await screen.findByRole('dialog', { name: 'Thêm các thôn' })
})

it.each([
  { dossiers: 20, manages: true },
  { dossiers: 0, manages: false },
])('asks only a new office’s administrator for the first entries: %o', async ({ dossiers, manages }) => {
  await open(dossiers, manages)
  await screen.findByText('Đang đọc: 0')
  expect(screen.queryByText(/Thiết lập văn phòng|Các thôn/)).toBeNull()
})
