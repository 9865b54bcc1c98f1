// An import's note among the officer's drafts, kept while rows are saved, so that a crash loses none of her choices.
import type { draftCalls } from '../../base/api/drafts'
import { Problem } from '../../base/api/problem'
import type { Choices } from './calls'

type FileName = { name: string; size: number }
type Unfinished = FileName & { choices: Choices }

export const isSameFile = (a: FileName, b: FileName) => a.name === b.name && a.size === b.size

/** Each file has a note of its own, so importing another one meanwhile loses nothing. */
export function unfinishedImports(api: ReturnType<typeof draftCalls>, collection: string) {
  const name = `import-${collection}`
  const notes = async () => (await api.drafts()).filter(({ key }) => key.split('~')[0] === name)
  const notesOf = async (file: FileName) => (await notes()).filter(({ form }) => isSameFile(form as Unfinished, file))
  return {
    read: async () => (await notes()).map(({ form }) => form as Unfinished),
    forget: async (file: FileName) => Promise.all((await notesOf(file)).map((note) => api.dropForm(note))),
    keep: async (form: Unfinished) => {
      const [earlier] = await notesOf(form)
      const replaces = earlier && { replaces: { key: earlier.key, revision: earlier.revision } }
      // Each run has a key of its own, since the node ignores a draft that arrives under a key that was just dropped.
      const note = { key: `${name}~${Date.now()}`, revision: 1, title: '', address: '', form, ...replaces }
      await api.keepForm(note).catch((error: unknown) => {
        // Her drafts may have no room. The import goes on, and only a crash would make her choose again.
        if (!(error instanceof Problem && error.code === 'too_large')) throw error
      })
    },
  }
}
