import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test, vi } from 'vitest'
import { draw } from '../../testkit/render'
import { DistributeDialog } from './DistributeDialog'
import type { CommuneList, Distribution } from './calls'

const share = { code: '01290', name: 'Xã Bảo Lâm', new: 12, known: 0, others: 3 }

async function choose(list: Distribution, content = 'x') {
  const distribute = vi.fn<(list: CommuneList) => Promise<Distribution>>().mockResolvedValue(list)
  const onClose = vi.fn()
  await draw(<DistributeDialog kind="rows" distribute={distribute} onClose={onClose} />)
  await userEvent.upload(document.querySelector('input[type=file]') as HTMLElement, new File([content], 'a.csv'))
  return { distribute, onClose }
}

test('the preview names what is held back and warns of doubles before anything is sent', async () => {
  const omitted = [{ value: 'Mông Ân', reason: { vi: 'không có xã này', en: '' }, count: 2, rows: [4, 9] }]
  const { distribute, onClose } = await choose({ communes: [share], omitted, notes: [] })
  expect((await screen.findByRole('row', { name: /Mông Ân/ })).textContent).toMatch(/4, 9.*Không có xã này/)
  expect(screen.getByText(/tính hai lần/)).toBeTruthy()
  expect(distribute.mock.calls).toEqual([[{ content: 'eA==', sheets: [] }]])
  await userEvent.click(screen.getByRole('button', { name: 'Gửi 12 dòng cho 1 xã' }))
  await waitFor(() => expect(onClose).toHaveBeenCalled())
  expect(distribute).toHaveBeenLastCalledWith({ content: 'eA==', sheets: [], send: true })
})

test('a list that the communes already have cannot be sent', async () => {
  await choose({ communes: [{ ...share, new: 0, known: 12 }], omitted: [], notes: [] })
  await screen.findByText('Xã Bảo Lâm')
  expect(screen.getByRole('button', { name: 'Gửi' })).toHaveProperty('disabled', true)
})

test('an empty file is refused with its cause', async () => {
  const { distribute } = await choose({ communes: [], omitted: [], notes: [] }, '')
  expect(await screen.findByText('Tệp này trống.')).toBeTruthy()
  expect(distribute).not.toHaveBeenCalled()
})

test('rows that resemble records are sent only after they were ticked and previewed', async () => {
  const held = { communes: [{ ...share, new: 0 }], omitted: [], notes: [], similar: 2 }
  const { distribute } = await choose(held)
  const box = await screen.findByRole('checkbox', { name: /Vẫn gửi 2 dòng/ })
  distribute.mockResolvedValue({ ...held, communes: [{ ...share, new: 2 }] })
  await userEvent.click(box)
  await userEvent.click(await screen.findByRole('button', { name: 'Gửi 2 dòng cho 1 xã' }))
  expect(distribute.mock.calls.slice(1)).toEqual([
    [{ content: 'eA==', sheets: [], similar: true }],
    [{ content: 'eA==', sheets: [], similar: true, send: true }],
  ])
})

test('nothing is sent past a difference until it is accepted, and another difference is asked about again', async () => {
  const rows = [
    { number: 1, text: 'Tên · Số tiền', kind: 'heading' as const },
    { number: 2, text: 'Cầu · 30', kind: 'data' as const, doubted: true },
  ]
  const asking = (text: string): Distribution => ({
    communes: [share],
    omitted: [],
    notes: [{ vi: text, en: '' }],
    layout: { sheets: [{ name: 'Một', header: 1, rows }], questions: [{ vi: text, en: '' }] },
  })
  const { distribute } = await choose(asking('lệch 30'))
  await screen.findByText('Lệch 30.')
  const send = () => screen.getByRole('button', { name: 'Gửi 12 dòng cho 1 xã' })
  const accept = () => userEvent.click(screen.getByRole('checkbox', { name: /chấp nhận/ }))
  expect(send()).toHaveProperty('disabled', true)
  await accept()
  expect(send()).toHaveProperty('disabled', false)
  distribute.mockResolvedValue(asking('lệch 5'))
  await userEvent.click(screen.getByRole('checkbox', { name: 'Dòng 2' }))
  await screen.findByText('Lệch 5.')
  expect(send()).toHaveProperty('disabled', true)
  await accept()
  await userEvent.click(send())
  const sheets = [{ name: 'Một', take: true, take_rows: [], leave_rows: [2] }]
  await waitFor(() => expect(distribute).toHaveBeenLastCalledWith({ content: 'eA==', sheets, send: true }))
})
