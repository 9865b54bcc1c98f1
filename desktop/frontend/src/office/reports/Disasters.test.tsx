import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { nodeState, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { RunningDisasters } from './Disasters'
import type { Report, ReportPage } from './calls'

const report = { id: 'r', title: 'Lũ quét', disaster: true, households: true, due_ms: 2, sent_ms: 1 } as Report

it.each([
  [{ waiting: true }, false, /Chưa thấy tỉnh xác nhận/],
  [{ waiting: false, by: 'Lan', at_ms: 1 }, false, /Tỉnh xác nhận đã xem.*Lan/],
  [{ waiting: false, by: 'Lan', at_ms: 1 }, true, /chưa được báo cáo/],
])(
  'tells on the first page how a running disaster stands: %j, unreported: %s',
  async (acknowledgement, unreported, says) => {
    const api = fakeApi({
      node: () => Promise.resolve({ ...nodeState, province: 'Cao Bằng' }),
      schema: () => Promise.resolve({ ...schema, pack: { ...schema.pack, id: 'commune' } }),
      reports: () => Promise.resolve([report, { ...report, id: 'ended', due_ms: 0 }]),
      report: () => Promise.resolve({ report, acknowledgement, disaster: { unreported } } as ReportPage),
    })
    await draw(<RunningDisasters />, { api })
    await screen.findByText(says)
    expect(screen.getAllByText(/lần cập nhật tới, quá hạn/)).toHaveLength(1)
  },
)
