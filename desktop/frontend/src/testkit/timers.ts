// Test files share one process, so a timer that a test leaves behind would fire in another test, and could move to
// that test's fake clock. Unmounting doesn't stop them all. In particular, React Query looks at a mutation that was
// never answered again and again, for ever, and without a pause if its `gcTime` is 0.
import { vi } from 'vitest'

const stops: (() => void)[] = []

function noting<Start extends (...args: never[]) => unknown>(start: Start, stop: (timer: never) => void): Start {
  return new Proxy(start, {
    apply(target, self, args) {
      const timer = Reflect.apply(target, self, args) as never
      stops.push(() => stop(timer))
      return timer
    },
  })
}

globalThis.setTimeout = noting(setTimeout, clearTimeout)
globalThis.setInterval = noting(setInterval, clearInterval)
// jsdom counts the frames that are asked for. If only its interval were stopped, it would never start another.
globalThis.requestAnimationFrame = noting(requestAnimationFrame, cancelAnimationFrame)

/** Puts the real clock back, lets what is due at once finish, and stops every other timer. */
export async function stopTimers(): Promise<void> {
  vi.useRealTimers()
  await new Promise((resolve) => setTimeout(resolve))
  for (const stop of stops.splice(0)) stop()
}
