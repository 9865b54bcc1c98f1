import { screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { draw } from '../../../testkit/render'
import { Steps } from './Guide'

it('names the program of a PC beside each command, and warns of each unencrypted archive', async () => {
  await draw(<Steps steps={['add', 'restore', 'rescue', 'unsent', 'moveAll']} />)
  const stepsWith = (text: RegExp) => screen.getAllByText(text).map((found) => found.closest('li')?.dataset.step)
  expect(stepsWith(/vungxa-node/)).toEqual(['restore', 'rescue', 'unsent', 'moveAll'])
  expect(stepsWith(/không được mã hóa/)).toEqual(['rescue', 'unsent', 'moveAll'])
})
