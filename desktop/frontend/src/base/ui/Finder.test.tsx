import { screen, waitFor } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { useState } from 'react'
import { expect, it, vi } from 'vitest'
import { draw } from '../../testkit/render'
import { Finder } from './Finder'

function Field({ find, onPick }: { find: (text: string) => Promise<string[]>; onPick: (item: string) => void }) {
  const [text, setText] = useState('')
  return (
    <Finder<string>
      label="Thủ tục"
      name="what"
      text={text}
      onText={setText}
      find={find}
      scope="test"
      keyOf={(item) => item}
      show={(item) => item}
      onPick={onPick}
    />
  )
}

it('takes the first of what the whole text finds, however fast it was typed', async () => {
  const onPick = vi.fn()
  const find = vi.fn((text: string) => Promise.resolve([`first of ${text}`, `second of ${text}`]))
  await draw(<Field find={find} onPick={onPick} />)
  const input = screen.getByRole('textbox', { name: 'Thủ tục' })
  await userEvent.type(input, 'khai')
  await screen.findByText('first of khai')
  await userEvent.type(input, ' tu{Enter}')
  await waitFor(() => expect(onPick).toHaveBeenCalledWith('first of khai tu'))
  expect(onPick).toHaveBeenCalledTimes(1)
})

it('leaves Ctrl+Enter to the page, which saves', async () => {
  const onPick = vi.fn()
  const saved = vi.fn()
  await draw(<Field find={(text) => Promise.resolve([text])} onPick={onPick} />)
  await userEvent.type(screen.getByRole('textbox', { name: 'Thủ tục' }), 'Mai')
  window.addEventListener('keydown', (event) => {
    if (event.key === 'Enter') saved()
  })
  await userEvent.keyboard('{Control>}{Enter}{/Control}')
  expect(saved).toHaveBeenCalledTimes(1)
  expect(onPick).not.toHaveBeenCalled()
})
