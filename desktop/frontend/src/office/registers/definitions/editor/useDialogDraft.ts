// The draft of one of the editor's dialogs. What is typed there joins the register's own draft only with "Xong".
import { useKeptDraft } from '../../../../base/drafts/useKeptDraft'
import { fingerprint } from '../../../../base/format/fingerprint'
import { dotted } from '../../../../base/format/text'
import type { Definition } from './calls'

/** Returns the changes to a part of a register, and a function that adds to them. */
export function useDialogDraft<T extends object>(definition: Definition, part: string, title: string) {
  // A new register has no id yet, and must not get what was typed for another new one.
  const register = definition.id || fingerprint(definition.label)
  const [edits, setEdits, draft] = useKeptDraft<Partial<T>>(
    {},
    { name: `register-${register}.${part}`, title: dotted(definition.label, title) },
  )
  const edit = (more: Partial<T>) => setEdits((last) => ({ ...last, ...more }))
  return [edits, edit, draft] as const
}
