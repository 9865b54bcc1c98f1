import { screen } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { Advice } from './Advice'

it('gives the same advice to the same communes only once', async () => {
  const item = (kind: string, advice: string, commune: string) => ({
    kind,
    text: { vi: kind, en: kind },
    advice: { vi: advice, en: advice },
    communes: [commune],
  })
  const items = [item('A', 'Gọi', '1'), item('B', 'Gọi', '2'), item('C', 'Chờ', '1'), item('D', 'Gọi', '1')]
  await draw(<Advice offices={[]} show={vi.fn()} />, {
    api: fakeApi({ provinceAdvice: () => Promise.resolve({ items }) }),
  })
  await screen.findByText('A. D')
  expect(screen.getAllByText('Gọi')).toHaveLength(2)
})
