import { fireEvent, screen } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import type { OpenFinding, Rec } from '../../base/api/types'
import { boat, boats, field, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { ConflictPanel } from './ConflictPanel'

it("doesn't show the id of a document's template", async () => {
  const collection = { ...boats, id: 'outgoing', fields: [field('Mau', 'text')] }
  const siblings = ['9f86d081', null].map((value) => ({ value, officer: 'Lan', at_ms: 0, tick: 'here' }))
  const record = { ...boat(), conflicts: ['Mau'], cells: { Mau: { siblings } } } as unknown as Rec
  await draw(<ConflictPanel schema={schema} collection={collection} record={record} readOnly={false} />)
  await screen.findByText(/Mẫu riêng/)
  screen.getByText('Theo loại văn bản')
  expect(screen.queryByText(/9f86d081/)).toBeNull()
})

async function drawDispute(readOnly: boolean) {
  const text = (words: string) => ({ vi: words, en: words })
  const collection = { ...boats, fields: [field('LyDo', 'text'), field('Ten', 'text')] }
  const siblings = ['một', 'hai'].map((value) => ({ value, officer: 'Lan', at_ms: 0, tick: 'here' }))
  const cells = { LyDo: { siblings }, Ten: { siblings } }
  const record = { ...boat(), conflicts: ['LyDo', 'Ten'], cells } as unknown as Rec
  const finding: OpenFinding = {
    id: 'f',
    kind: 'steps',
    question: text('Giữ quyết định nào?'),
    records: [record, { collection: boats.id, id: 'other', title: 'Thuyền kia' }],
    fields: ['LyDo'],
    choices: [
      { id: '0', text: text('Hoa ký'), refusal: text('Chỉ lãnh đạo') },
      { id: '1', text: text('Lan trả lại'), values: { LyDo: 'Thiếu giấy' } },
    ],
  }
  const settle = vi.fn(() => Promise.resolve(undefined))
  const api = fakeApi({ findings: () => Promise.resolve({ items: [finding] }), settle })
  const props = { schema: { ...schema, collections: [collection] }, collection, record, readOnly }
  await draw(<ConflictPanel {...props} />, { api })
  await screen.findByText('Giữ quyết định nào?')
  return { record, settle }
}

it('settles a decision as a whole, and asks separately only about the other fields', async () => {
  const { record, settle } = await drawDispute(false)
  screen.getByText(/Thiếu giấy/)
  screen.getByText('Chỉ lãnh đạo')
  screen.getByRole('link', { name: /Thuyền kia/ })
  const asked = [...document.querySelectorAll('[data-conflict-of]')]
  expect(asked.map((card) => card.getAttribute('data-conflict-of'))).toEqual(['Ten'])
  fireEvent.click(screen.getByRole('button', { name: /^Chọn:/ }))
  await screen.findByText('Đã lưu quyết định.')
  expect(settle.mock.calls).toEqual([[record.collection, record.id, { finding: 'f', choice: '1' }]])
})

it('offers no choice to an officer who may only read', async () => {
  await drawDispute(true)
  expect(screen.queryByRole('button', { name: /^Chọn:/ })).toBeNull()
})
