import { act, render, screen } from '@testing-library/react'
import { flushSync } from 'react-dom'
import { useState } from 'react'
import { expect, it } from 'vitest'
import { Deferred } from './Deferred'

function Counters() {
  const [count, setCount] = useState(0)
  return ['a', 'b'].map((name) => (
    <Deferred key={name}>
      <button type="button" onClick={() => setCount(count + 1)}>{`${name}${count}`}</button>
    </Deferred>
  ))
}

it('redraws the focused part at once, and another as soon as it gets the focus', () => {
  const { container } = render(<Counters />)
  const [a, b] = [screen.getByText('a0'), screen.getByText('b0')]
  act(() => {
    flushSync(() => a.focus())
    flushSync(() => a.click())
    expect(container.textContent).toBe('a1b0')
    flushSync(() => b.focus())
    expect(container.textContent).toBe('a1b1')
    flushSync(() => b.click())
  })
  expect(container.textContent).toBe('a2b2')
})
