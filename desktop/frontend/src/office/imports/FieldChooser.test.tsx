import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, it, vi } from 'vitest'
import { boats, field } from '../../testkit/pack'
import { draw } from '../../testkit/render'
import { FieldChooser } from './FieldChooser'

it('lists the other fields only once the keyboard reaches it', async () => {
  const fields = [field('Ten', 'text'), field('Tuoi', 'integer'), field('TenMe', 'text', { answer: true })]
  const onChange = vi.fn<(name: string) => void>()
  await draw(<FieldChooser collection={{ ...boats, fields }} heading="A" value="TenMe" onChange={onChange} />)
  const chooser = screen.getByRole<HTMLSelectElement>('combobox')
  const listed = () => Array.from(chooser.options, ({ value }) => value)
  expect(listed()).toEqual(['', 'TenMe'])
  await userEvent.tab()
  expect(listed()).toEqual(['', 'Ten', 'Tuoi', 'TenMe'])
  expect(chooser.value).toBe('TenMe')
  await userEvent.selectOptions(chooser, 'Tuoi')
  expect(onChange).toHaveBeenCalledExactlyOnceWith('Tuoi')
})
