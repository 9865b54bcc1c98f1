import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it } from 'vitest'
import { fakeDrafts, keptDraft } from '../../../../testkit/drafts'
import { draw, fakeApi } from '../../../../testkit/render'
import { Unfinished, useUnfinished } from './Unfinished'

function Drafts() {
  const drafts = useUnfinished()
  return drafts.length > 0 && <Unfinished drafts={drafts} />
}

const links = () => screen.getAllByRole('link').map((link) => link.textContent)

it('lists parked receptions first, and folds all but three drafts', async () => {
  const { calls } = fakeDrafts(
    ...['a', 'b', 'c'].map((key) => keptDraft(key, {})),
    keptDraft('import', {}, { address: '' }),
    keptDraft('parked', {}, { parked: true }),
  )
  await draw(<Drafts />, { api: fakeApi(calls) })
  await screen.findByText('tạm gác')
  expect(links()).toEqual(['parked', 'a', 'b'])
  await userEvent.click(screen.getByRole('button', { name: 'thêm 1' }))
  expect(links()).toEqual(['parked', 'a', 'b', 'c'])
})

it("discards a draft that she can't open after asking, and then takes no room", async () => {
  const { calls, kept } = fakeDrafts(keptDraft('letter', {}, { locked: true, title: '', address: '' }))
  await draw(<Drafts />, { api: fakeApi(calls) })
  await userEvent.click(await screen.findByRole('button', { name: /^Bỏ bản nháp: Bản nháp đã mã hóa/ }))
  expect(kept).toHaveLength(1)
  await userEvent.click(screen.getByRole('button', { name: 'Bỏ bản nháp' }))
  await waitFor(() => expect(screen.queryByRole('region')).toBeNull())
  expect(kept).toEqual([])
})
