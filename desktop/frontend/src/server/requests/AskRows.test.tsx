import { screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { draw } from '../../testkit/render'
import { AskRows } from './AskRows'
import type { Ask } from './calls'

const check: Ask = {
  id: 'all',
  kind: 'doctor',
  text: '',
  by: 'Lò Thị Mẫu',
  at_ms: 0,
  due: '2026-11-23',
  withdrawn: false,
  open: false,
  overdue: false,
  counts: { answered: 3 },
}

test('the list says which checks have found problems, without being opened', async () => {
  const offices = [{ commune: '01290', state: 'answered' as const, troubled: true }]
  await draw(<AskRows asks={[check, { ...check, id: 'some', troubled: 2 }, { ...check, id: 'one', offices }]} />)
  expect(await screen.findByText('3 xã · 3 đã kiểm tra')).toBeTruthy()
  expect(screen.getByText('3 xã · 3 đã kiểm tra · 2 có vấn đề')).toBeTruthy()
  expect(screen.getByText('có vấn đề')).toBeTruthy()
})
