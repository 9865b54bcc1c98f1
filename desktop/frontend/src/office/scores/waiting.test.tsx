import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { boats, schema } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { MorningPage } from '../overview/MorningPage'
import { TodayPage } from '../dossiers/reception/today/TodayPage'

const text = 'Chấm điểm 2 phiếu chấm điểm chờ bạn xác nhận (Tháng 11/2026)'

const withSheets = () =>
  fakeApi({
    schema: () => Promise.resolve({ ...schema, collections: [{ ...boats, id: 'score_rules' }] }),
    today: () => Promise.resolve({ as_of_ms: 0, heaps: [], tasks: [], total: 0 }),
    scoresWaiting: () => Promise.resolve({ periods: [{ period: '2026-11', sheets: 2 }] }),
  })

it('reminds a head of the sheets that wait for her, even if nothing else does', async () => {
  await draw(<TodayPage schema={schema} heap={null} />, { api: withSheets() })
  expect((await screen.findByRole('link', { name: text })).getAttribute('href')).toBe('/scores/2026-11')
})

it('names them on a leader’s first page', async () => {
  await draw(<MorningPage schema={schema} />, { api: withSheets() })
  expect((await screen.findByRole('link', { name: text })).getAttribute('href')).toBe('/scores/2026-11')
})
