// Turns a warning on the console, such as one of React's, into a failure of its test. The warning is still printed.
//
// Leave IS_REACT_ACT_ENVIRONMENT unset. With it, React would warn of each timer that fires between two steps of a test,
// which depends on the machine's speed.
import { format } from 'node:util'

const warnings: string[] = []

for (const level of ['error', 'warn'] as const) {
  const print = console[level].bind(console)
  console[level] = (...parts: unknown[]) => {
    warnings.push(format(...parts))
    print(...parts)
  }
}

/** Throws if there has been a warning since the last call. */
export function failOnWarnings() {
  const [first] = warnings.splice(0)
  if (first !== undefined) throw new Error(`The test caused a warning on the console: ${first}`)
}
