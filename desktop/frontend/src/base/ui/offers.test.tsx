import { TextInput } from '@mantine/core'
import { screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { useState } from 'react'
import { expect, it } from 'vitest'
import { draw } from '../../testkit/render'
import { nameInput } from './offers'

function Name() {
  const [name, setName] = useState('')
  return (
    <>
      <TextInput label="Họ tên" value={name} onChange={(e) => setName(e.target.value)} {...nameInput(name, setName)} />
      <TextInput label="Thôn" />
    </>
  )
}

async function type(name: string) {
  await draw(<Name />)
  const input = screen.getByLabelText<HTMLInputElement>('Họ tên')
  await userEvent.type(input, name)
  return input
}

it('gives a name its capitals by Shift+F3, and then offers nothing', async () => {
  const input = await type("h'bia niê")
  await userEvent.keyboard('{F3}')
  expect(input.value).toBe("h'bia niê")
  await userEvent.keyboard('{Shift>}{F3}{/Shift}')
  expect(input.value).toBe("H'Bia Niê")
  expect(screen.queryByRole('button', { name: /Viết hoa/ })).toBeNull()
})

it('leaves the name as typed when Tab goes on, and still offers the capitals to the mouse', async () => {
  const input = await type('y-blă')
  await userEvent.tab()
  expect([document.activeElement, input.value]).toEqual([screen.getByLabelText('Thôn'), 'y-blă'])
  await userEvent.click(screen.getByRole('button', { name: /Viết hoa: Y-Blă/ }))
  expect([document.activeElement, input.value]).toEqual([input, 'Y-Blă'])
})
