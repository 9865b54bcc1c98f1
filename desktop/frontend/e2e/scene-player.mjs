// Plays the scenes that its arguments name on one demo, until a step fails. scenes.mjs starts it, and is told the name
// of each scene that begins.
import { checkFaults, runTest } from './runner.mjs'

/** Returns a scene's steps. The last fails if a page has met an error, so that no later scene is blamed for it. */
async function stepsOf(name) {
  const { scenes } = await import(`./scenes/${name}.mjs`)
  return scenes.map(([title, run], i) => [
    `${name}: ${title}`,
    async (offices) => {
      await new Promise((sent) => process.send(name, sent))
      await run(offices)
      if (i === scenes.length - 1) checkFaults(offices)
    },
  ])
}

const steps = await Promise.all(process.argv.slice(2).map(stepsOf))
await runTest(steps.flat())
process.exit() // The nodes of a scene that has failed would keep this process running.
