// What an officer should know before a step that signs or finishes, also when she takes it from a row of a list.
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import type { Collection, Move, Rec } from '../../base/api/types'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { procedureText } from '../../base/i18n/procedures'
import { openAnswers } from '../reception/answers'
import { useQuestionLabel } from '../reception/AnswerInputs'
import { signatureFlag } from '../../feature/record/SignatureNote'
import { Note } from '../../base/ui/Note'
import { extensionRequest, moves, papersOf, signatureRequest } from './dossier'
import { dossierTexts } from './texts'

type Warning = { title: string; text?: string | undefined }
type Caution = { loading: boolean; warnings: Warning[]; papersCome: string[] }

export function useCaution(collection: Collection, { id }: Pick<Rec, 'id'>, move: Move): Caution {
  const { t, label } = useWords(dossierTexts)
  const api = useApi()
  const labelOf = useQuestionLabel()
  const concludes = move.concludes === true
  const { data, isLoading } = useQuery({
    queryKey: ['records', collection.id, 'one', id],
    queryFn: () => api.record(collection.id, id),
    enabled: concludes || move.id === moves.papersCame,
  })
  if (data === undefined) return { loading: isLoading, warnings: [], papersCome: [] }
  const { missing } = papersOf(data)
  if (!concludes) return { loading: false, warnings: [], papersCome: move.id === moves.papersCame ? missing : [] }
  const { objection } = data
  const open = openAnswers(collection, data).map(labelOf)
  const changed = signatureFlag(data)
  const extension = extensionRequest(data)
  const warnings = [
    objection && { title: dotted(label(objection.label), objection.officer), text: objection.note },
    missing.length > 0 && {
      title: t('dossier.missing'),
      text: missing.map((paper) => procedureText(paper)).join('; '),
    },
    open.length > 0 && { title: t('dossier.openAnswers'), text: open.join('; ') },
    extension && { title: label(extension.label) },
    changed && { title: label(changed.message), text: t('signed.beforeHandOver') },
    move.id === moves.handOver && signatureRequest(data) !== undefined && { title: t('dossier.unsigned') },
  ]
  return {
    loading: false,
    warnings: warnings.filter((warning) => warning !== undefined && warning !== false),
    papersCome: [],
  }
}

const takeFocus = (element: HTMLElement | null) => element?.focus()

/** A warning in a step's dialog takes the focus from its button, so that a second Enter doesn't pass it unread. */
export function StepWarning({ title, text }: Warning) {
  return (
    <div ref={takeFocus} tabIndex={-1} style={{ outlineOffset: -2 }} data-autofocus>
      <Note tone="wait" title={title} alert>
        {text}
      </Note>
    </div>
  )
}

export function StepCaution({ warnings, papersCome }: Caution) {
  const { t } = useWords(dossierTexts)
  return (
    <>
      {warnings.map((warning) => (
        <StepWarning key={warning.title} {...warning} />
      ))}
      {papersCome.length > 0 && <p>{t('dossier.papersCome', { papers: papersCome.join('; ') })}</p>}
    </>
  )
}
