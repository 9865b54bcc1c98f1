import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import type { FakeApi } from '../../testkit/calls'
import { boat } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { OwnActions } from './OwnForms'
import { useReportChange } from './queries'
import type { Report } from './calls'

const report = { id: 'own-1', title: 'Biểu 1/SNN', own: true, closed: false } as Report
const Actions = () => <OwnActions report={report} editing={false} change={useReportChange(report.id)} />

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
  await userEvent.selectOptions(screen.getByLabelText('Văn bản đi đang soạn'), option)
  await userEvent.click(screen.getByRole('button', { name: 'Đính kèm' }))
  await waitFor(() => expect(location.pathname).toBe('/c/outgoing/r/o1'))
  expect(attachFile.mock.calls[0]?.[1].name).toBe('Biểu 1-SNN.xlsx')
})
