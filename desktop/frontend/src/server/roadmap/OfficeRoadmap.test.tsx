import { screen, within } from '@testing-library/react'
import { expect, it } from 'vitest'
import type { FakeApi } from '../../testkit/calls'
import { draw, fakeApi } from '../../testkit/render'
import { OfficeRoadmap } from './OfficeRoadmap'

const both = (vi: string) => ({ vi, en: vi })

it("shows the value of what the office lacks, and doesn't call lacking what nobody has measured", async () => {
  const needs = [
    { id: 'disk', label: both('Ổ đĩa'), at_most: 89 },
    { id: 'trained', label: both('Cán bộ đã tập huấn'), measure: 'trained', at_least: 1 },
  ]
  const lacks = [
    { check: 'disk', value: null, since: '2026-11-01' },
    { check: 'trained', value: 0, since: '2026-11-02' },
  ]
  const roadmap = { phases: [{ label: both('Đã lắp'), needs, proof: [] }], phase: 1, since: '', lacks, news: [] }
  const officeAsks = (() => Promise.resolve({ roadmap })) as unknown as FakeApi['officeAsks']
  await draw(<OfficeRoadmap later={[]} />, { api: fakeApi({ officeAsks }) })
  const lacking = within(await screen.findByRole('table', { name: 'Còn thiếu' }))
  lacking.getByRole('row', { name: 'Cán bộ đã tập huấn 0 người cần ít nhất 1 người 02/11/2026' })
  expect(lacking.queryByText('Ổ đĩa')).toBeNull()
  within(screen.getByRole('table', { name: 'Chưa có số liệu từ tỉnh' })).getByText('Ổ đĩa')
})
