import { expect, test } from 'vitest'
import type { Progress } from '../../../../base/api/sheets'
import { importInSteps } from './useListImport'
import type { ListUpload } from './calls'

async function importWith(remaining: number[]) {
  const expected: (string | undefined)[] = []
  const progress: Progress[] = []
  const step = (upload: ListUpload) => {
    expected.push(upload.expect)
    return Promise.resolve({ saved: 10, remaining: remaining[expected.length - 1] ?? 0 })
  }
  const watch = { signal: new AbortController().signal, onProgress: (now: Progress) => void progress.push(now) }
  const finished = await importInSteps(step, { content: '', choices: {} }, 'plan', watch)
  return { finished, expected, progress }
}

test('a list is sent until nothing remains, and only the first step names the preview', async () => {
  expect(await importWith([15, 5, 0])).toEqual({
    finished: true,
    expected: ['plan', undefined, undefined],
    progress: [
      { done: 10, total: 25 },
      { done: 20, total: 25 },
    ],
  })
})

test('an import that gets no further stops, and is not called finished', async () => {
  expect(await importWith([15, 15, 15])).toMatchObject({ finished: false, expected: ['plan', undefined] })
})
