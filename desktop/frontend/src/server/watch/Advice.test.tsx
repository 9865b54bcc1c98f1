import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { draw, fakeApi } from '../../testkit/render'
import { OfficeAdvice } from './Advice'

it('gives the same advice to a commune only once', async () => {
  const item = (kind: string, advice: string, commune: string) => ({
    kind,
    text: { vi: kind, en: kind },
    advice: { vi: advice, en: advice },
    communes: [commune],
  })
  const items = [item('A', 'Gọi', '1'), item('B', 'Gọi', '2'), item('C', 'Chờ', '1'), item('D', 'Gọi', '1')]
  await draw(<OfficeAdvice commune="1" />, {
    api: fakeApi({ provinceAdvice: () => Promise.resolve({ items }) }),
  })
  await screen.findByText('A. D. Gọi')
  expect([...document.querySelectorAll('p')].map(({ textContent }) => textContent)).toEqual(['A. D. Gọi', 'C. Chờ'])
})
