// Plays the scenes that its arguments name on one demo, until a step fails. scenes.mjs starts it, and is told the name
// of each scene that begins.
import { checkFaults, runTest } from './runner.mjs'

const blank = 'about:blank'

/** Whether a step takes an office: it names it in its parameter, or takes them all. */
const takes = (run, role) => /^[^(]*\(\{([^}]*)\}\)/.exec(String(run))?.[1].includes(role) ?? true

/** Closes the pages that a scene doesn't take, since each would load its lists again after every save. */
async function openPagesOf(scenes, offices) {
  for (const [role, { page, base }] of Object.entries(offices)) {
    if (!scenes.some(([, run]) => takes(run, role))) await page.goto(blank)
    else if (page.url() === blank) {
      await page.goto(base)
      await page.locator('main h1').waitFor()
      await page.locator('nav[aria-busy=false]').waitFor()
    }
  }
}

/** Returns a scene's steps. The last fails if a page has met an error, so that no later scene is blamed for it. */
async function stepsOf(name) {
  const { scenes } = await import(`./scenes/${name}.mjs`)
  return scenes.map(([title, run], i) => [
    `${name}: ${title}`,
    async (offices) => {
      await new Promise((sent) => process.send(name, sent))
      if (i === 0) await openPagesOf(scenes, offices)
      await run(offices)
      if (i === scenes.length - 1) checkFaults(offices)
    },
  ])
}

const steps = await Promise.all(process.argv.slice(2).map(stepsOf))
await runTest(steps.flat())
process.exit() // The nodes of a scene that has failed would keep this process running.
