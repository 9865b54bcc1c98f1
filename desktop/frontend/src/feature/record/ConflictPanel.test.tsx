import { fireEvent, screen, waitFor } from '@testing-library/react'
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

const minutes = (version: number) => `${'Mở đầu như nhau. '.repeat(40)}Kết luận ${version}. ${'Phần cuối. '.repeat(40)}`

async function drawOverfull(versions: number) {
  const collection = { ...boats, fields: [field('BienBan', 'multiline')] }
  const siblings = Array.from({ length: versions }, (_, i) => ({ value: minutes(i), at_ms: 0, tick: 'here' }))
  const conflicts = versions > 1 ? ['BienBan'] : []
  const record = { ...boat(), overfull: true, conflicts, cells: { BienBan: { siblings } } } as unknown as Rec
  const change = vi.fn<(...sent: unknown[]) => Promise<Rec>>(() => Promise.resolve(boat()))
  const props = { schema, collection, record, readOnly: false }
  await draw(<ConflictPanel {...props} />, { api: fakeApi({ change }) })
  await screen.findByText('Hồ sơ quá đầy')
  return { record, change }
}

it('tells the versions of an overfull record apart, and settles it with one choice', async () => {
  const { record, change } = await drawOverfull(54)
  expect(screen.queryByText('Hai máy ghi khác nhau, cần chọn một')).toBeNull()
  const versions = [...document.querySelectorAll('details')]
  expect(versions.map((version) => version.querySelector('p')?.textContent)).toEqual(
    Array.from({ length: 54 }, (_, i) => minutes(i)),
  )
  expect(versions[53]?.querySelector('summary')?.textContent).toMatch(/^….{0,35}Kết luận 53\..{0,140}…$/)
  fireEvent.click(screen.getByLabelText(/^Chọn .*Kết luận 53\./))
  await waitFor(() => expect(change).toHaveBeenCalledOnce())
  expect(change.mock.calls[0]?.[2]).toEqual({ version: record.version, values: { BienBan: minutes(53) } })
})

it('points to the history of an overfull record that has nothing to choose', async () => {
  await drawOverfull(1)
  screen.getByText(/chỉ xem được trong lịch sử/)
})
