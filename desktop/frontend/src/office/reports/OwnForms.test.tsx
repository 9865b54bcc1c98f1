import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { Rec, RecordFile } from '../../base/api/types'
import type { FakeApi } from '../../testkit/calls'
import { boat, boats, field, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { Sendings } from './cards'
import { OwnActions, OwnForms } from './OwnForms'
import { useReportChange } from './queries'
import type { Report, ReportPage } from './calls'

const report = { id: 'own-1', title: 'Biểu 1/SNN', own: true, closed: false } as Report
const Actions = ({ of = report }) => <OwnActions report={of} editing={false} change={useReportChange(of.id)} />

const toDocuments = field('TuVanBan', 'text', {
  link: { to: 'documents', label: boats.label, asks: [], counts: false },
})
const withReplies = { ...schema, collections: [{ ...boats, id: 'outgoing', fields: [toDocuments] }] }

it('attaches the filled workbook to the chosen draft, and opens that', async () => {
  const reply = { ...boat(), collection: 'outgoing', id: 'o1', values: { TrichYeu: 'Trả lời Sở' } }
  const attachFile = vi.fn<FakeApi['attachFile']>(() => Promise.resolve(reply))
  const api = fakeApi({
    search: () => Promise.resolve({ items: [reply], total: 1, next: null, as_of_ms: 0 }),
    record: () => Promise.resolve(reply),
    reportWorkbook: () => Promise.resolve(new Blob(['book'])),
    attachFile,
  })
  await draw(<Actions />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'Đính kèm vào văn bản trả lời' }))
  const option = await screen.findByRole('option', { name: 'Trả lời Sở' })
  await userEvent.selectOptions(screen.getByLabelText('Văn bản trả lời'), option)
  await userEvent.click(screen.getByRole('button', { name: 'Đính kèm' }))
  await waitFor(() => expect(location.pathname).toBe('/c/outgoing/r/o1'))
  expect(attachFile.mock.calls[0]?.[1].name).toBe('Biểu 1-SNN.xlsx')
})

it('makes the reply to the source if there is none, and only once if attaching has to be repeated', async () => {
  const origin = { ...boat(), collection: 'documents', id: 'd1', title: 'Báo cáo đàn trâu', values: { SoVanBan: '7' } }
  const reply = { ...boat(), collection: 'outgoing', id: 'o2', values: {} }
  const create = vi.fn<FakeApi['create']>(() => Promise.resolve(reply))
  const attachFile = vi.fn<FakeApi['attachFile']>(() => Promise.resolve(reply)).mockRejectedValueOnce(new Error('off'))
  const api = fakeApi({
    search: () => Promise.resolve({ items: [], total: 0, next: null, as_of_ms: 0 }),
    record: (collection) => Promise.resolve(collection === 'documents' ? origin : reply),
    schema: () => Promise.resolve(withReplies),
    reportWorkbook: () => Promise.resolve(new Blob(['book'])),
    create,
    attachFile,
  })
  await draw(<Actions of={{ ...report, source: { collection: 'documents', record: 'd1', file: 'f' } }} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'Đính kèm vào văn bản trả lời' }))
  await userEvent.click(await screen.findByRole('button', { name: 'Đính kèm' }))
  await screen.findByRole('alert')
  await userEvent.click(screen.getByRole('button', { name: 'Đính kèm' }))
  await waitFor(() => expect(location.pathname).toBe('/c/outgoing/r/o2'))
  expect(create).toHaveBeenCalledOnce()
  expect(create.mock.calls[0]?.[1]).toMatchObject({
    TuVanBan: 'd1',
    Loai: 'CV',
    TrichYeu: 'Trả lời văn bản 7 về việc báo cáo đàn trâu',
  })
})

it('keeps the draft’s files of the same name, and numbers the new one', async () => {
  const files = [
    { name: 'Biểu 1-SNN.xlsx', hash: 'old' },
    { name: 'Biểu 1-SNN (2).xlsx', hash: 'other' },
  ]
  const values = { TrichYeu: 'Trả lời Sở', TrangThai: 'draft' }
  const reply = { ...boat(), collection: 'outgoing', id: 'o3', version: 'v1', values } as Rec
  reply.files = files as RecordFile[]
  const done: string[] = []
  const api = fakeApi({
    search: () => Promise.resolve({ items: [reply], total: 1, next: null, as_of_ms: 0 }),
    record: () => Promise.resolve(reply),
    reportWorkbook: () => Promise.resolve(new Blob(['book'])),
    detachFile: (_collection, _id, hash) => {
      done.push(`detach ${hash}`)
      return Promise.resolve({ ...reply, version: 'v2' })
    },
    attachFile: (_record, { name }) => {
      done.push(`attach ${name}`)
      return Promise.resolve(reply)
    },
  })
  await draw(<Actions />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'Đính kèm vào văn bản trả lời' }))
  const option = await screen.findByRole('option', { name: 'Trả lời Sở' })
  await userEvent.selectOptions(screen.getByLabelText('Văn bản trả lời'), option)
  await userEvent.click(screen.getByRole('button', { name: 'Đính kèm' }))
  await waitFor(() => expect(done).toEqual(['attach Biểu 1-SNN (3).xlsx']))
})

it.each([true, false])('says that the province has the figures only of a report; own: %s', async (own) => {
  const page = { report: { ...report, own }, sendings: [{ at_ms: 1, by: 'Hoa', tick: 'province' }] } as ReportPage
  await draw(<Sendings page={page} shown={undefined} onOpen={() => {}} />)
  expect(screen.queryAllByText('tỉnh đã nhận')).toHaveLength(own ? 0 : 1)
})

it('says in the list that the hamlets have new numbers', async () => {
  const ownForms = () => Promise.resolve([{ ...report, asked_ms: 1, hamlet_news: true }])
  await draw(<OwnForms nameWidth="45%" />, { api: fakeApi({ ownForms }) })
  expect(await screen.findByText('các thôn có số mới')).toBeDefined()
})
