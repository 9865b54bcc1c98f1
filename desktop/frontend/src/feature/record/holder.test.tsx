import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import type { Task } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { draw, fakeApi } from '../../testkit/render'
import { holderText } from './holder'
import { recordTexts } from './texts'

function Holder({ task }: { task: Pick<Task, 'approver'> }) {
  return <p>{holderText({ holder: 'Sơn', ...task }, useWords(recordTexts).t)}</p>
}

it.each([
  [{}, /^Sơn$/],
  [{ approver: { waiting: true, since_ms: Date.UTC(2026, 10, 24) } }, /^Chờ lãnh đạo duyệt từ 24\/11/],
  [{ approver: { waiting: true, name: 'Páo' } }, /^Chờ Páo duyệt$/],
  [{ approver: { waiting: false } }, /^Trễ do chờ lãnh đạo duyệt$/],
])('names whoever has to act: %j', async (task, text) => {
  await draw(<Holder task={task} />, { api: fakeApi({}) })
  expect(await screen.findByText(text)).toBeDefined()
})
