import { expect, it } from 'vitest'
import { Problem } from '../../base/api/problem'
import { fakeDrafts, keptDraft } from '../../testkit/drafts'
import { unfinishedImport } from './unfinished'

const file = { name: 'don.xlsx', size: 9, choices: {} }

it('finds the note that an earlier release has kept, replaces it, and forgets only its own', async () => {
  const { kept, calls } = fakeDrafts(keptDraft('import-letters', file, { revision: 0 }), keptDraft('import-tasks', {}))
  const note = unfinishedImport(calls, 'letters')
  expect(await note.read()).toEqual(file)
  await note.keep({ ...file, size: 10 })
  expect([kept.length, await note.read()]).toEqual([2, { ...file, size: 10 }])
  await note.forget()
  expect([kept.map(({ key }) => key), await note.read()]).toEqual([['import-tasks'], null])
})

it('lets an import go on when her drafts are full, but not after another failure', async () => {
  const refusing = (problem: Problem) =>
    unfinishedImport({ ...fakeDrafts().calls, keepForm: () => Promise.reject(problem) }, 'letters')
  await expect(refusing(new Problem('too_large', 413, '')).keep(file)).resolves.toBeUndefined()
  await expect(refusing(new Problem('read_only', 503, '')).keep(file)).rejects.toThrow('read_only')
})
