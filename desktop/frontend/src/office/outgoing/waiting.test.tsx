import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { SessionProvider, type SessionControl } from '../../base/ui/session'
import { boat, boats, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { WaitingDocuments } from './Waiting'
import type { FakeApi } from '../../testkit/calls'

it("names signed documents and the officer's own drafts, and says which were sent back", async () => {
  const documents = [
    boat({ TrangThai: 'signed', NguoiSoan: 'o2' }, { id: 'a', title: 'A' }),
    boat({ TrangThai: 'draft', NguoiSoan: 'o1', LyDo: 'Thiếu số liệu' }, { id: 'b', title: 'B' }),
    boat({ TrangThai: 'draft', NguoiSoan: 'o1' }, { id: 'c', title: 'C' }),
    boat({ TrangThai: 'draft', NguoiSoan: 'o2' }, { id: 'd', title: 'D' }),
  ]
  const search: FakeApi['search'] = (_, { filters }) => {
    const items = documents.filter(({ values }) => filters?.every(({ field, value }) => values[field] === value))
    return Promise.resolve({ items, total: items.length, next: null, as_of_ms: 0 })
  }
  const page = <WaitingDocuments schema={{ ...schema, collections: [{ ...boats, id: 'outgoing' }] }} />
  const control = { session: { officer: { id: 'o1' } } } as SessionControl
  await draw(<SessionProvider value={control}>{page}</SessionProvider>, { api: fakeApi({ search }) })
  await screen.findByText('A')
  await screen.findByText('C')
  expect(screen.getByRole('region').textContent).toBe('Văn bản đi:A đã ký, chưa ban hànhB bị trả lạiC đang soạn')
})
