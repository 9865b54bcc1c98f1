import { fireEvent, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { useState } from 'react'
import { expect, test } from 'vitest'
import { draw } from '../../testkit/render'
import { LiteralInput, PasswordInput } from './literal'

function Field({ secret = false }) {
  const [value, setValue] = useState('')
  const onChange = (event: { currentTarget: { value: string } }) => setValue(event.currentTarget.value)
  const props = { label: 'field', value, onChange }
  return secret ? <PasswordInput {...props} /> : <LiteralInput {...props} />
}

const input = () => screen.getByLabelText<HTMLInputElement>('field')
const hint = () => screen.queryByText(/Bộ gõ tiếng Việt đang bật/)

test('a code stays as it is composed', async () => {
  await draw(<Field />)
  fireEvent.compositionStart(input())
  for (const value of ['k', 'km', 'kmn', 'kmnp']) {
    fireEvent.input(input(), { target: { value }, isComposing: true })
    expect(input().value).toBe(value)
  }
  expect(hint()).toBeNull()
})

test.each(['vũnga', 'vu\u0303nga', 'Đ77', 'ư23'])('%s gets a hint until it is corrected', async (typed) => {
  await draw(<Field />)
  await userEvent.type(input(), typed)
  expect(hint()).not.toBeNull()
  expect(document.activeElement).toBe(input())
  await userEvent.clear(input())
  expect(hint()).toBeNull()
})

test('a password with an accent gets a hint, and stays masked and unchanged', async () => {
  await draw(<Field secret />)
  await userEvent.type(input(), 'Hóaen@2027')
  expect(hint()).not.toBeNull()
  expect([input().type, input().value]).toEqual(['password', 'Hóaen@2027'])
})
