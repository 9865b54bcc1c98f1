import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test, vi } from 'vitest'
import { Problem } from '../../base/api/problem'
import { useSaveValues } from '../../base/api/queries'
import { boat } from '../../testkit/pack'
import { draw, fakeApi } from '../../testkit/render'
import { FormDialog } from '../../base/ui/Form'
import { SignAgainQuestion } from './SignAgain'
import { SignatureNote } from './SignatureNote'
import type { FakeApi } from '../../testkit/calls'

const record = boat()
const reason = 'Nội dung này đã được ký duyệt.'

function Rename({ close }: { close: () => void }) {
  const save = useSaveValues(record)
  return <FormDialog title="Sửa tên" onClose={close} mutation={save} onSubmit={() => save.mutate({ Ten: 'Khác' })} />
}

async function renameSignedRecord() {
  const refusal = new Problem('invalid', 422, reason, [{ location: 'keep_signature', message: reason }])
  const change = vi.fn<FakeApi['change']>().mockRejectedValueOnce(refusal).mockResolvedValue(record)
  const close = vi.fn()
  await draw(
    <SignAgainQuestion>
      <Rename close={close} />
    </SignAgainQuestion>,
    { api: fakeApi({ change }) },
  )
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  await screen.findByText('Sửa nội dung đã ký duyệt?')
  return { change, close }
}

test('a change to what was signed is saved once the officer agrees', async () => {
  const { change } = await renameSignedRecord()
  expect(change).toHaveBeenCalledTimes(1)
  await userEvent.click(screen.getByRole('button', { name: 'Vẫn lưu' }))
  await waitFor(() => expect(change).toHaveBeenCalledTimes(2))
  expect(change.mock.lastCall?.[2]).toEqual({ version: record.version, values: { Ten: 'Khác' }, keep_signature: false })
})

test('Escape declines, saves nothing and leaves the form open with the reason', async () => {
  const { change, close } = await renameSignedRecord()
  screen.getByRole('button', { name: 'Chưa lưu' }).focus()
  await userEvent.keyboard('{Escape}')
  await waitFor(() => expect(screen.queryByText('Sửa nội dung đã ký duyệt?')).toBeNull())
  await screen.findByText(reason)
  expect(change).toHaveBeenCalledTimes(1)
  expect(close).not.toHaveBeenCalled()
})

test('a record that differs from what was signed is submitted again with its present values', async () => {
  const message = { vi: 'Khác với nội dung đã ký duyệt: Tên', en: '' }
  const flagged = {
    ...record,
    values: { Ten: 'Khác' },
    flags: [{ check: 'changed-after-signing', message, fields: ['Ten'] }],
  }
  const change = vi.fn<FakeApi['change']>().mockResolvedValue(record)
  await draw(<SignatureNote record={flagged} readOnly={false} />, { api: fakeApi({ change }) })
  screen.getByText(message.vi)
  await userEvent.click(screen.getByRole('button', { name: 'Trình ký lại' }))
  expect(change.mock.lastCall?.[2]).toEqual({ version: record.version, values: { Ten: 'Khác' }, keep_signature: false })
})

test('after the hand-over the mark is shown and cannot be dismissed', async () => {
  const message = { vi: 'Khác với nội dung đã ký duyệt: Tên', en: '' }
  const flagged = { ...record, flags: [{ check: 'changed-after-hand-over', message, fields: ['Ten'] }] }
  await draw(<SignatureNote record={flagged} readOnly={false} />, { api: fakeApi({}) })
  screen.getByText(message.vi)
  expect(screen.queryByRole('button')).toBeNull()
})
