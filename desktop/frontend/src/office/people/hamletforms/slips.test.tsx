import { fireEvent, screen, waitFor, within } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { withHamlets } from '../../../testkit/hamlets'
import { printedHtml } from '../../../testkit/print'
import { draw, fakeApi } from '../../../testkit/render'
import type { hamletFormsCalls, HamletSlip } from './calls'
import { SlipsPage } from './SlipsPage'

const answer = <Value,>(value: Value) => vi.fn(() => Promise.resolve(value))
const dialog = () => within(screen.getAllByRole('dialog').at(-1) ?? document.body)
const submit = async (name: string) => fireEvent.click(await dialog().findByRole('button', { name }))

const slip: HamletSlip = {
  id: 'lost',
  hamlet: 'na-mau',
  forms: ['danger', 'register:retired'],
  printed_ms: 0,
  withdrawn: false,
  at_province: true,
}

async function slipsPage(slips: HamletSlip[], on = true, more = {}) {
  const forms = [
    { id: 'danger', title: 'Nguy hiểm' },
    { id: 'damage', title: 'Thiệt hại', ...more },
  ]
  const all = { phones_on: on, slips, forms }
  const createHamletSlip = answer({ id: 'new', address: '', picture: 'data:,', html: '<p>slip</p>' })
  const api = fakeApi<typeof hamletFormsCalls>({
    schema: answer(withHamlets),
    hamletSlips: answer(all),
    createHamletSlip,
    withdrawHamletSlip: answer(all),
  })
  await draw(<SlipsPage schema={withHamlets} />, { api })
  return api
}

const rowOf = async (name: RegExp) => within(await screen.findByRole('row', { name }))

it("prints a slip with the chosen forms, and says that the province doesn't have it yet", async () => {
  const api = await slipsPage([])
  fireEvent.click((await rowOf(/Đông/)).getByRole('button', { name: 'In mã' }))
  fireEvent.click(await screen.findByLabelText('Nguy hiểm'))
  await submit('In mã')
  await screen.findByText(/Tỉnh chưa nhận mã này/)
  expect(api.createHamletSlip).toHaveBeenCalledExactlyOnceWith({ hamlet: 'dong', forms: ['damage'] })
  expect(printedHtml()).toBe('<p>slip</p>')
  expect(screen.queryByText('Nà Ca')).toBeNull()
})

it('replaces a lost slip in one step, with those of its forms that still exist', async () => {
  const api = await slipsPage([slip])
  fireEvent.click((await rowOf(/Nà Mẫu/)).getByRole('button'))
  fireEvent.click(await screen.findByRole('menuitem', { name: 'Thay mã bị mất' }))
  await submit('Thay mã bị mất')
  await screen.findByAltText('Mã QR của thôn')
  expect(api.createHamletSlip).toHaveBeenCalledWith({ hamlet: 'na-mau', forms: ['danger'], replaces: 'lost' })
})

it("prints nothing while phones are off, and still withdraws a merged hamlet's slip", async () => {
  const withdrawn = { ...slip, id: 'withdrawn', withdrawn: true, at_province: false }
  const api = await slipsPage([{ ...slip, hamlet: 'na-ca' }, withdrawn], false)
  await screen.findByText(/Tỉnh chưa bật/)
  expect(screen.getByText('Đã thu hồi, tỉnh chưa biết')).toBeTruthy()
  expect(screen.queryByRole('button', { name: 'In mã' })).toBeNull()
  fireEvent.click((await rowOf(/Nà Ca/)).getByRole('button'))
  fireEvent.click(await screen.findByRole('menuitem', { name: 'Thu hồi' }))
  await submit('Thu hồi')
  await waitFor(() => expect(api.withdrawHamletSlip).toHaveBeenCalledWith('lost'))
})

it('names the machines to protect before a new slip asks about households', async () => {
  const api = await slipsPage([], true, { waits_for: ['Máy B'] })
  fireEvent.click((await rowOf(/Đông/)).getByRole('button', { name: 'In mã' }))
  await screen.findByText('Cần bật bảo vệ trước ở: Máy B')
  await submit('In mã')
  await waitFor(() => expect(api.createHamletSlip).toHaveBeenCalledWith({ hamlet: 'dong', forms: ['danger'] }))
})
