import { Select } from '@mantine/core'
import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it } from 'vitest'
import { draw } from '../../testkit/render'
import { enterGoesOn } from './nextEmpty'

it.each([
  ['Bản', 'empty'],
  ['xyz', 'hamlet'],
])('goes from the choice "%s" to the field "%s"', async (typed, expected) => {
  await draw(
    <div onKeyDown={enterGoesOn}>
      <Select id="hamlet" data={['Bản Mới']} searchable selectFirstOptionOnChange nothingFoundMessage="None" />
      <input defaultValue="known" />
      <input tabIndex={-1} />
      <input id="empty" />
    </div>,
  )
  await userEvent.type(screen.getByRole('combobox'), `${typed}{Enter}`)
  expect(document.activeElement?.id).toBe(expected)
})
