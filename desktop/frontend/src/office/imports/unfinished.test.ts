import { expect, it } from 'vitest'
import { Problem } from '../../base/api/problem'
import { fakeDrafts, keptDraft } from '../../testkit/drafts'
import { unfinishedImports } from './unfinished'

const file = { name: 'don.xlsx', size: 9, choices: {} }

it('finds the note that an earlier release has kept, replaces it, and forgets only its own', async () => {
  const { kept, calls } = fakeDrafts(
    keptDraft('import-letters', file, { revision: 0 }),
    keptDraft('import-tasks', file),
  )
  const notes = unfinishedImports(calls, 'letters')
  expect(await notes.read()).toEqual([file])
  const chosenAgain = { ...file, size: 10, choices: { sheets: [] } }
  await notes.keep(chosenAgain)
  expect(await notes.read()).toEqual([chosenAgain])
  await notes.forget(file)
  expect(kept.map(({ key }) => key)).toEqual(['import-tasks'])
})

it('keeps her choices for one file while she imports another', async () => {
  const notes = unfinishedImports(fakeDrafts(keptDraft('import-letters~1', file)).calls, 'letters')
  const other = { ...file, name: 'khac.xlsx' }
  await notes.keep(other)
  await notes.forget(other)
  expect(await notes.read()).toEqual([file])
})

it('lets an import go on when her drafts are full, but not after another failure', async () => {
  const refusing = (problem: Problem) =>
    unfinishedImports({ ...fakeDrafts().calls, keepForm: () => Promise.reject(problem) }, 'letters')
  await expect(refusing(new Problem('too_large', 413, '')).keep(file)).resolves.toBeUndefined()
  await expect(refusing(new Problem('read_only', 503, '')).keep(file)).rejects.toThrow('read_only')
})
