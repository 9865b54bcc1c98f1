// Above the register of hamlets, which keeps a row for each of them: the ones that were merged or renamed.
import type { Schema } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { Note } from '../../base/ui/Note'
import { mergersFirstTexts } from './texts.first'

export function HamletsNote({ schema }: { schema: Schema }) {
  const { t, label } = useWords(mergersFirstTexts)
  const hamlets = schema.code_lists['Thon']?.items ?? []
  const sentences = hamlets.flatMap((hamlet) => {
    const successor = hamlets.find(({ code }) => code === hamlet.successor)
    const name = hamlet.listed ?? hamlet.label.vi
    if (successor !== undefined) return [t('mergers.nowPartOf', { name, successor: label(successor.label) })]
    return name === hamlet.label.vi ? [] : [t('mergers.nowCalled', { name, today: label(hamlet.label) })]
  })
  return sentences.length > 0 && <Note tone="plain">{sentences.join(' ')}</Note>
}
