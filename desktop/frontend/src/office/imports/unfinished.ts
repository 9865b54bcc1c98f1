// An import's note among the officer's drafts, kept while rows are saved, so that a crash loses none of her choices.
import type { draftCalls } from '../../base/api/drafts'
import { Problem } from '../../base/api/problem'
import type { Choices } from './calls'

type FileName = { name: string }
type Unfinished = FileName & { size: number; choices: Choices }

/** Each file's name has a note of its own. Importing a corrected file ends it, and importing another one doesn't. */
export function unfinishedImports(api: ReturnType<typeof draftCalls>, collection: string) {
  const name = `import-${collection}`
  const notes = async () => (await api.drafts()).filter(({ key }) => key.split('~')[0] === name)
  const notesOf = async (file: FileName) =>
    (await notes()).filter(({ form }) => (form as Unfinished).name === file.name)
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
