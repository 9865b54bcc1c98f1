// What an officer should know before a step, also when she takes it from a row of a list. The node decides it.
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../../base/api/queries'
import type { Move, Rec } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { procedureText } from '../../../base/i18n/procedures'
import { Note } from '../../../base/ui/Note'
import { moves, movesOf, papersOf } from './dossier'
import { dossierTexts } from './texts'

type Warning = { title: string; text?: string | undefined }
type Caution = { warnings: NonNullable<Move['warnings']>; papersCome: string[] }

/** It follows the record, because a colleague may object while the dialog is open. */
export function useCaution({ collection, id }: Pick<Rec, 'collection' | 'id'>, move: Move): Caution {
  const api = useApi()
  const { data } = useQuery({
    queryKey: ['records', collection, 'one', id],
    queryFn: () => api.record(collection, id),
    enabled: move.concludes === true || move.id === moves.papersCame,
  })
  const current = (data && movesOf(data).find((one) => one.id === move.id)) ?? move
  return {
    warnings: current.warnings ?? [],
    papersCome: data !== undefined && move.id === moves.papersCame ? papersOf(data).missing : [],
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
  const { t, label } = useWords(dossierTexts)
  return (
    <>
      {warnings.map(({ title, text, papers }) => (
        <StepWarning
          key={title.en}
          title={label(title)}
          text={text === undefined ? papers?.map((paper) => procedureText(paper)).join('; ') : label(text)}
        />
      ))}
      {papersCome.length > 0 && <p>{t('dossier.papersCome', { papers: papersCome.join('; ') })}</p>}
    </>
  )
}
