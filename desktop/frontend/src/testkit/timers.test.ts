import { MutationObserver, QueryClient } from '@tanstack/react-query'
import { expect, it, vi } from 'vitest'
import { sleep } from '../base/api/sleep'
import { stopTimers } from './timers'

it('keeps a mutation that was never answered from moving to the next fake clock', async () => {
  const never = new MutationObserver(new QueryClient(), { mutationFn: () => new Promise(() => {}), gcTime: 0 })
  void never.mutate()
  never.reset()
  await stopTimers()
  const passed = sleep(5)
  vi.useFakeTimers()
  await passed
  expect(vi.getTimerCount()).toBe(0)
})

it('still draws frames after it has stopped one', async () => {
  const again = vi.fn((): void => void requestAnimationFrame(again))
  again()
  await stopTimers()
  again.mockClear()
  await new Promise((resolve) => requestAnimationFrame(resolve))
  expect(again).not.toHaveBeenCalled()
})
