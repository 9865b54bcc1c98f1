import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { boats, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { Approvals } from '../overview/Approvals'
import { SheetNotices } from './SheetNotices'

const text = '2 phiếu chấm điểm chờ bạn xác nhận (Tháng 11/2026)'

const withSheets = () =>
  fakeApi({
    schema: () => Promise.resolve({ ...schema, collections: [{ ...boats, id: 'score_rules' }] }),
    leaderRows: () => Promise.resolve({ rows: [], more: false }),
    scoresWaiting: () => Promise.resolve({ periods: [{ period: '2026-11', sheets: 2 }] }),
  })

it('reminds a head of the sheets that wait for her, even if nothing else does', async () => {
  await draw(<SheetNotices />, { api: withSheets() })
  expect((await screen.findByRole('link', { name: text })).getAttribute('href')).toBe('/scores/2026-11')
})

it('lists and counts them among a leader’s approvals', async () => {
  await draw(<Approvals limit={3} counted />, { api: withSheets() })
  await screen.findByText(text)
  await screen.findByText('1 việc đang chờ')
  expect(screen.getByRole('link', { name: 'Xem phiếu' }).getAttribute('href')).toBe('/scores/2026-11')
})
