import { screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { draw } from '../../testkit/render'
import { Replies } from './parts'
import type { AskReply } from './calls'

const text = (vi: string) => ({ vi, en: vi })

function showReport(report: NonNullable<AskReply['report']>) {
  const reply: AskReply = { outcome: 'checked', text: '', by: 'Máy chính', at_ms: 0, report }
  return draw(<Replies office={{ commune: '01290', state: 'answered', replies: [reply] }} />)
}

test('a check that has found problems counts them, with those that did not fit, and gives the advice', async () => {
  await showReport({
    findings: [
      { id: 'files', result: 'ok', finding: text('Đã lấy lại 1 tệp.') },
      { id: 'disk', result: 'failed', finding: text('Ổ đĩa đầy.'), advice: text('Hãy xóa bớt tệp.') },
    ],
    omitted: 2,
  })
  expect(await screen.findByText(/Máy báo 3 vấn đề/)).toBeTruthy()
  expect(screen.getAllByRole('listitem').map((item) => item.dataset['check'])).toEqual(['disk', 'files'])
  expect(screen.getByText('Hãy xóa bớt tệp.')).toBeTruthy()
})

test('a check that has found nothing claims no problem', async () => {
  await showReport({ findings: [{ id: 'verify', result: 'ok', finding: text('Dữ liệu nguyên vẹn.') }] })
  expect(await screen.findByText(/Máy đã làm xong/)).toBeTruthy()
  expect(screen.queryByText(/vấn đề/)).toBeNull()
})
