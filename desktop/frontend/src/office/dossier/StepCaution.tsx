// What an officer should know before a dossier's step, also when she takes it from a row of a list.
import { useQuery } from '@tanstack/react-query'
import { useApi } from '../../base/api/queries'
import type { Collection, Move, Rec } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { openAnswers } from '../reception/answers'
import { receives } from '../reception/state'
import { signatureFlag } from '../../feature/record/SignatureNote'
import { Note } from '../../base/ui/Note'
import { moves, papersOf, signatureRequest } from './dossier'
import { dossierTexts } from './texts'

type Caution = {
  loading: boolean
  openAnswers: string[]
  unsigned: boolean
  papersCome: string[]
  changed?: Rec['flags'][number] | undefined
}

export function useCaution(collection: Collection, { id }: Pick<Rec, 'id'>, move: Move): Caution {
  const api = useApi()
  const handsOver = move.id === moves.handOver
  const { data, isLoading } = useQuery({
    queryKey: ['records', collection.id, 'one', id],
    queryFn: () => api.record(collection.id, id),
    enabled: receives(collection) && (handsOver || move.id === moves.papersCame),
  })
  if (data === undefined) return { loading: isLoading, openAnswers: [], unsigned: false, papersCome: [] }
  return {
    loading: false,
    openAnswers: handsOver ? openAnswers(collection, data).map(({ label }) => label) : [],
    unsigned: handsOver && signatureRequest(data) !== undefined,
    changed: handsOver ? signatureFlag(data) : undefined,
    papersCome: move.id === moves.papersCame ? papersOf(data).missing : [],
  }
}

export function StepCaution({ openAnswers: open, unsigned, papersCome, changed }: Caution) {
  const { t, label } = useWords(dossierTexts)
  return (
    <>
      {open.length > 0 && (
        <Note tone="wait" title={t('dossier.openAnswers')} alert>
          {open.join('; ')}
        </Note>
      )}
      {changed !== undefined && (
        <Note tone="wait" title={label(changed.message)} alert>
          {t('signed.beforeHandOver')}
        </Note>
      )}
      {unsigned && <Note tone="wait">{t('dossier.unsigned')}</Note>}
      {papersCome.length > 0 && <p>{t('dossier.papersCome', { papers: papersCome.join('; ') })}</p>}
    </>
  )
}
