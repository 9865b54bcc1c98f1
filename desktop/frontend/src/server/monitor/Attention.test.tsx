import { screen, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { useListMemory } from '../../feature/list/memory'
import { attentionItem, office } from '../../testkit/offices'
import { draw, fakeApi } from '../../testkit/render'
import { Attention } from './Attention'
import { OfficesPage } from './OfficesPage'
import { readSearch } from './search'

const now = Date.UTC(2027, 0, 5, 5)
const ago = (days: number) => now - days * 86_400_000
const urgent = attentionItem('urgent-overdue', '1 việc khẩn đã quá hạn', {
  gravity: 'failed',
  topic: 'urgent',
  rank: 0,
  due_ms: ago(5),
})
const late = { step: 'remind', due_ms: ago(4) } as const
const report = attentionItem('report-overdue', 'Báo cáo chưa gửi', { ...late, topic: 'report', subject: 'r1' })
const directive = attentionItem('directive-overdue', 'Chỉ đạo chưa nhận', {
  ...late,
  topic: 'directive',
  subject: 'd1',
})
const deleted = attentionItem('many-deleted', '25 việc được xóa', {
  topic: 'deleted',
  step: 'seen',
  value: 25,
  since_ms: ago(3),
})
const lyBon = office('Xã Lý Bôn', {
  code: '01290',
  phone: '0000 502 401',
  synced_ms: ago(2),
  attention: [urgent, report, directive, deleted],
})
const row = async (name: RegExp) => within(await screen.findByRole('row', { name }))

it('counts lateness only until the last sync, and dates a fact', async () => {
  await draw(<Attention office={lyBon} now={now} />, { api: fakeApi({}) })
  const first = await row(/việc khẩn/)
  first.getByText('Quá 3 ngày')
  expect(first.getByRole('link', { name: 'Gọi' }).getAttribute('href')).toBe('tel:0000502401')
  ;(await row(/được xóa/)).getByText('02/01')
  screen.getByRole('heading', { name: 'Cần chú ý 4' })
})

it('opens just the records that were counted, and keeps them out of the address', async () => {
  const records = '/c/dossiers?ids=aa.bb&some'
  const refused = attentionItem('unusual-work', 'Hồ sơ, không tiếp nhận', { topic: 'counts', step: 'seen', records })
  const Remembered = () => <output>{useListMemory().lists['dossiers']?.only?.join()}</output>
  await draw(
    <>
      <Attention office={{ ...lyBon, attention: [refused] }} now={now} />
      <Remembered />
    </>,
  )
  const link = await screen.findByText('Xem 2 bản ghi trong số này')
  expect(link.getAttribute('href')).toBe('/c/dossiers')
  await userEvent.click(link)
  screen.getByText('aa,bb')
})

it('reminds this commune alone, and marks the count that was shown', async () => {
  const [remindReport, remindDirective, markSeen] = [vi.fn(), vi.fn(), vi.fn()].map((call) =>
    call.mockResolvedValue({}),
  )
  await draw(<Attention office={lyBon} now={now} />, {
    api: fakeApi({ remindReport, remindDirective, markSeen } as Parameters<typeof fakeApi>[0]),
  })
  for (const name of [/Báo cáo/, /Chỉ đạo/]) {
    await userEvent.click(await (await row(name)).findByRole('button', { name: 'Nhắc' }))
    await (await row(name)).findByRole('button', { name: 'Đã nhắc' })
  }
  await userEvent.click(screen.getByRole('button', { name: 'Đã xem' }))
  expect(remindReport).toHaveBeenCalledExactlyOnceWith('r1', '01290')
  expect(remindDirective).toHaveBeenCalledExactlyOnceWith('d1', ['01290'])
  expect(markSeen).toHaveBeenCalledExactlyOnceWith('01290', { id: 'many-deleted', value: 25 })
})

it('doesn’t call a list empty that couldn’t be read', async () => {
  await draw(<Attention office={office('Xã Ba', { attention_incomplete: true })} now={now} />, { api: fakeApi({}) })
  await screen.findByText(/chưa đọc được hết hồ sơ/)
  expect(screen.queryByText(/Không có gì/)).toBeNull()
})

it('names on Communes an office whose machines are well, and whose work isn’t', async () => {
  const offices = [office('Xã An'), office('Xã Ba', { attention: [deleted] }), lyBon]
  const province = { now_ms: now, unsent: [], silences: [], notices: [], offices }
  await draw(<OfficesPage />, { api: fakeApi({ offices: () => Promise.resolve(province) }) })
  await screen.findByRole('button', { name: 'Cần xử lý 1' })
  const states = [...document.querySelectorAll('[data-commune] [data-column="state"]')]
  expect(states.map((cell) => cell.textContent.trim())).toEqual([urgent.text.vi, deleted.text.vi, 'Bình thường'])
  ;(await row(/^Ba/)).getByRole('button', { name: 'Đã xem' })
  expect(offices.filter((one) => readSearch('bình thường')(one, now))).toEqual([offices[0]])
})
