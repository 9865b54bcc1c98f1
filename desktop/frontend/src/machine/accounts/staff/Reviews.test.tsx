import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { draw, fakeApi } from '../../../testkit/render'
import { ReviewForm } from './Reviews'
import type { FakeApi } from '../../../testkit/calls'

const text = (words: string) => ({ vi: words, en: words })

it('sends the version that the administrator has chosen', async () => {
  const review = { id: 'f1', officer: 'mai', question: text('?'), choices: [text('Theo Lan'), text('Theo Hoa')] }
  const settleOfficerReview = vi.fn<FakeApi['settleOfficerReview']>()
  await draw(<ReviewForm review={review} onDone={vi.fn<() => void>()} />, { api: fakeApi({ settleOfficerReview }) })
  await userEvent.click(await screen.findByLabelText('Theo Hoa'))
  await userEvent.click(screen.getByRole('button', { name: 'Lưu' }))
  expect(settleOfficerReview).toHaveBeenCalledWith('f1', 1)
})
