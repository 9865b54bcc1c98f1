import { fireEvent, render } from '@testing-library/react'
import { useLayoutEffect } from 'react'
import { expect, test } from 'vitest'
import { useSaveKeys } from './useSaveKeys'

test('a key that is pressed as soon as a change is on the screen saves with that change', () => {
  const saved: string[] = []
  function Page({ state }: { state: string }) {
    useSaveKeys(() => saved.push(state))
    useLayoutEffect(() => {
      if (state === 'new') window.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', ctrlKey: true }))
    }, [state])
    return null
  }
  const { rerender } = render(<Page state="old" />)
  fireEvent.keyDown(window, { key: 'Enter', ctrlKey: true })
  rerender(<Page state="new" />)
  expect(saved).toEqual(['old', 'new'])
})
