import { screen, waitFor } from '@testing-library/react'
import { expect, it } from 'vitest'
import { dotted } from '../../../base/format/text'
import { boat, boats, schema } from '../../../testkit/pack'
import { draw, fakeApi } from '../../../testkit/render'
import { useWaitingDocuments } from './waiting'
import type { FakeApi } from '../../../testkit/calls'

function Waiting() {
  const errands = useWaitingDocuments({ ...schema, collections: [{ ...boats, id: 'outgoing' }] })
  return errands.map(({ to, name, text, detail, action }) => <li key={to}>{dotted(name, text, detail, action)}</li>)
}

it("names arrivals, signed documents and the officer's own drafts, and says which were sent back", async () => {
  const documents = [
    boat({ TrangThai: 'signed', NguoiSoan: 'o2' }, { id: 'a', title: 'A' }),
    boat({ TrangThai: 'draft', NguoiSoan: 'o1', LyDo: 'Thiếu số liệu' }, { id: 'b', title: 'B' }),
    boat({ TrangThai: 'draft', NguoiSoan: 'o1' }, { id: 'c', title: 'C' }),
    boat({ TrangThai: 'draft', NguoiSoan: 'o1' }, { id: 's', title: 'Trả lời tố cáo của ông B', secret: true }),
    boat({ TrangThai: 'draft', NguoiSoan: 'o2' }, { id: 'd', title: 'D' }),
  ]
  const search: FakeApi['search'] = (_, { filters }) => {
    const items = documents.filter(({ values }) => filters?.every(({ field, value }) => values[field] === value))
    return Promise.resolve({ items, total: items.length, next: null, as_of_ms: 0 })
  }
  const arrivals = () =>
    Promise.resolve({ total: 3, first: [{ collection: 'documents', id: 'e', number: '12/UBND', subject: 'E' }] })
  await draw(<Waiting />, { api: fakeApi({ search, arrivals }) })
  await waitFor(() =>
    expect(screen.getAllByRole('listitem').map((item) => item.textContent)).toEqual([
      'Văn bản đến · 12/UBND E · Xem và vào sổ',
      'Văn bản đến · và 2 văn bản nữa',
      'Văn bản đi · A · đã ký, chưa ban hành',
      'Văn bản đi · B · bị trả lại',
      'Văn bản đi · C · đang soạn',
      'Văn bản đi · Nội dung hạn chế người xem · đang soạn',
    ]),
  )
})
