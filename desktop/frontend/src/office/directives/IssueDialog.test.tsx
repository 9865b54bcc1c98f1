import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import type { Directive } from './calls'
import { IssueButton } from './IssueDialog'

it('issues a directive without a figure', async () => {
  const issueDirective = vi.fn(() => Promise.resolve({ id: 'r1', collection: 'directives' } as Directive))
  const api = fakeApi({ directives: () => Promise.resolve({ directives: [], may_issue: true }), issueDirective })
  await draw(<IssueButton question={{}} />, { api })
  await userEvent.click(await screen.findByRole('button', { name: 'Ra chỉ đạo' }))
  await userEvent.type(await screen.findByLabelText('Nội dung'), 'Họp thôn')
  await userEvent.type(screen.getByRole('combobox', { name: 'Người chịu trách nhiệm' }), 'Lan')
  await userEvent.click(screen.getByRole('button', { name: 'Ban hành' }))
  await waitFor(() =>
    expect(issueDirective).toHaveBeenCalledWith(expect.objectContaining({ aims: [] }), expect.any(String)),
  )
})
