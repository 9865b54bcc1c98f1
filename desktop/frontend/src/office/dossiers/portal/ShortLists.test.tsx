import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it } from 'vitest'
import { draw, fakeApi } from '../../../testkit/render'
import { ShortMark, ShortNote, type ShortSource } from './ShortLists'

const ends: ShortSource = { name: 'Cổng', until: '2026-12-25', says: { vi: 'Thiếu cuối kỳ.', en: '' } }
const begins: ShortSource = { name: 'Cổng', from: '2026-12-14', until: '', says: { vi: 'Thiếu đầu kỳ.', en: '' } }

it.each([
  [[ends], 'Mới có số liệu đến 25/12/2026'],
  [[begins], 'Chỉ có số liệu từ 14/12/2026'],
  [[begins, ends], 'Số liệu chưa đủ kỳ'],
])('is one mark, which opens its reasons and the import', async (sources, name) => {
  await draw(<ShortMark sources={sources} />, { api: fakeApi({}) })
  await userEvent.click(screen.getByRole('button', { name }))
  await screen.findByText('Nhập danh sách')
  for (const { says } of sources) screen.getByText(says.vi)
})

it('mentions the last week’s list of a running period only in a step that fixes numbers', async () => {
  const sources = [{ ...ends, recent: true }]
  await draw(
    <>
      <ShortMark sources={sources} />
      <ShortNote sources={sources} />
    </>,
    { api: fakeApi({}) },
  )
  screen.getByText(ends.says.vi)
  expect(screen.queryByRole('button')).toBeNull()
})
