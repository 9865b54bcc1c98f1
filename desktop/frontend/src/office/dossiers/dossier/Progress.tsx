// The line of a dossier's stages. Its last stage is a button too, by which a small office skips those between.
import type { Move } from '../../../base/api/types'
import { shownValue } from '../../../feature/record/shownValue'
import { valueText } from '../../../feature/fields/FieldValue'
import { useWords } from '../../../base/i18n'
import { StageBar } from '../../../feature/record/StageBar'
import { findField } from '../../../base/schema/fields'
import {
  awaitsPapers,
  fields,
  isDropped,
  isUnsigned,
  momentOf,
  moves,
  movesOf,
  signatureRequest,
  statuses,
  textOf,
  type DossierProps,
} from './dossier'
import css from '../../../feature/record/view.module.css'
import { useDeadline, useWhen } from './useWhen'
import { fieldsTexts } from '../../../feature/fields/texts'
import { dossierTexts } from './texts'

type Stage = { id: string; name: string; detail: string | null; reached: boolean }

export function Progress({ take, ...dossier }: DossierProps & { take: ((move: Move) => void) | null }) {
  const { record } = dossier
  const stages = useStages(dossier)
  const current = awaitsPapers(record) ? 1 : stages.findLastIndex(({ reached }) => reached)
  const skip = movesOf(record).find(({ id, next }) => id === moves.handOver && next !== true)
  const withButton = (stage: Stage) => {
    if (stage.id !== 'handOver' || skip === undefined || take === null) return stage
    const name = (
      <button type="button" className={css.link} onClick={() => take(skip)}>
        {stage.name}
      </button>
    )
    return { ...stage, name }
  }
  return (
    <StageBar record={record} stages={stages.map(withButton)} current={current}>
      {isDropped(record) && <p>{textOf(record, fields.reason)}</p>}
    </StageBar>
  )
}

function useStages({ schema, collection, record }: DossierProps): Stage[] {
  const { t, language } = useWords(fieldsTexts, dossierTexts)
  const when = useWhen()
  const deadline = useDeadline()
  const shown = (name: string) => {
    const field = findField(collection, name)
    return field === undefined ? null : valueText(schema, field, shownValue(schema, record, field), language, t)
  }
  const at = (field: string, words?: 'since' | 'complete' | 'before') => {
    const ms = momentOf(record, field)
    if (ms === null) return null
    if (words === 'before') return deadline(ms)
    return words === undefined ? when(ms) : t(`dossier.stage.${words}`, { at: when(ms) })
  }
  const stage = (
    id: 'unsigned' | 'received' | 'papers' | 'work' | 'sign' | 'finished' | 'handOver',
    detail: string | null,
    reached: boolean,
  ) => ({
    id,
    name: t(`dossier.stage.${id}`),
    detail,
    reached,
  })
  const status = textOf(record, fields.status)
  const begun = [stage(isUnsigned(record) ? 'unsigned' : 'received', at(fields.received), true)]
  if (awaitsPapers(record)) begun.push(stage('papers', at(fields.papersAsked, 'since'), true))
  else if (at(fields.papersComplete) !== null) begun.push(stage('papers', at(fields.papersComplete, 'complete'), true))
  if (isDropped(record))
    return [...begun, { id: 'dropped', name: shown(fields.status) ?? '', detail: at(fields.finished), reached: true }]
  const request = signatureRequest(record)
  const signed =
    request === undefined ? at(fields.finished) : t('dossier.stage.waitsSince', { at: when(request.since_ms) })
  // A dossier can be finished without a signature, so the time of finishing is never shown as one of signing.
  const finished = request === undefined && signed !== null
  const handedOver = status === statuses.handedOver // The portal's list doesn't say when.
  return [
    ...begun,
    stage('work', shown(fields.holder), ['4', '6'].includes(status)),
    stage(finished ? 'finished' : 'sign', signed, request !== undefined || status === statuses.finished),
    stage('handOver', at(fields.handedOver) ?? (handedOver ? null : at(fields.due, 'before')), handedOver),
  ]
}
