// Runs each feature's end-to-end test, or with SCENES=NAME,NAME only those. runner.mjs describes the output.
//
//   VUNGXA=bin/vungxa node e2e/scenes.mjs
//
// A scene is a file in scenes/ that exports its steps as `scenes`. It needs nothing but the first sign-in, and leaves
// all links up, so the scenes share one demo. Only the offices that its steps take have an open page. One that fails may
// leave the demo and the browser in any state. The later scenes then get new ones, in a new process.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { readdir } from 'node:fs/promises'
import { basename, join } from 'node:path'

/** Signals a process and all that it has started, if any of them is left. */
function signalGroup(leader, signal) {
  try {
    process.kill(-leader.pid, signal)
  } catch (error) {
    if (error.code !== 'ESRCH') throw error
  }
}

/** Plays the scenes until one fails. Returns whether all passed, and the name of the last one that was begun. */
async function play(names) {
  const player = fork(join(import.meta.dirname, 'scene-player.mjs'), names, { detached: true })
  let begun
  player.on('message', (name) => (begun = name))
  const interrupt = (signal) => {
    signalGroup(player, signal)
    process.exit(1)
  }
  const signals = ['SIGHUP', 'SIGINT', 'SIGTERM']
  for (const signal of signals) process.on(signal, interrupt)
  const [code] = await once(player, 'close')
  for (const signal of signals) process.off(signal, interrupt)
  signalGroup(player, 'SIGKILL') // A scene that fails doesn't get to the step that stops its own nodes.
  return { passed: code === 0, begun }
}

const all = (await readdir(join(import.meta.dirname, 'scenes'))).sort().map((file) => basename(file, '.mjs'))
let left = process.env.SCENES ? [...new Set(process.env.SCENES.split(','))] : all
const failed = []
while (left.length > 0) {
  const { passed, begun } = await play(left)
  if (passed) break
  process.exitCode = 1
  if (begun === undefined) {
    console.log(`not ok - these scenes could not begin: ${left.join(',')}`)
    break
  }
  failed.push(begun)
  left = left.slice(left.indexOf(begun) + 1)
}
if (failed.length > 0) console.log(`# To repeat the failed scenes: make scenes SCENES=${failed.join(',')}`)
