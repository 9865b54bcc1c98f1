import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { draw } from '../../testkit/render'
import { CallButton } from './CallButton'

it.each([
  ['(0000) 502.401', 'tel:0000502401'],
  ['+84 000-502-401', 'tel:+84000502401'],
  ['0000 502 401 / 0000 502 402', 'tel:0000502401'],
  ['0000 502 401 - 0000 502 402', 'tel:0000502401'],
  ['Quầy 1: 0000 502 401, máy lẻ 12', 'tel:0000502401'],
])('dials only the first number of "%s"', async (phone, href) => {
  await draw(<CallButton phone={phone} />)
  expect(screen.getByRole('link', { name: `Gọi ${phone}` }).getAttribute('href')).toBe(href)
})
