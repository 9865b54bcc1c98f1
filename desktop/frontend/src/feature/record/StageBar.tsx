// How far a record has got, as a row of bars.
import type { ReactNode } from 'react'
import type { CollectionProps, Rec } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { findField, listOf, textIn } from '../../base/schema/fields'
import { dossierTexts } from '../../office/dossiers/dossier/texts'
import { RecordDelay } from '../../office/dossiers/suggest/Delay'
import { codeText } from '../fields/FieldValue'
import css from './view.module.css'

type Stage = { name: ReactNode; detail?: string | null | undefined }

type Props = { record: Rec | null; stages: Stage[]; current: number; children?: ReactNode }

export function StageBar({ record, stages, current, children }: Props) {
  const { t } = useWords(dossierTexts)
  return (
    <section className={css.stages} aria-label={t('dossier.progress')}>
      <ol>
        {stages.map(({ name, detail }, i) => (
          <li key={i} data-reached={i <= current} aria-current={i === current ? 'step' : undefined}>
            {name}
            <small>{detail}</small>
          </li>
        ))}
      </ol>
      {children}
      {record?.due?.late === false && <RecordDelay record={record} />}
    </section>
  )
}

/** Any work with a deadline is new, under way or ended. The stage that it has reached bears its status. */
export function StatusStages({ schema, collection, record }: CollectionProps & { record: Rec }) {
  const { t, label, language } = useWords(dossierTexts)
  const field = findField(collection, collection.status ?? '')
  const list = field === undefined ? null : listOf(schema, field)
  const [first, status] = [list?.items[0], textIn(record.values, collection.status ?? '')]
  if (collection.due === undefined || first === undefined || status === '') return null
  // Work that is only open or done has no stage in between.
  const between = list?.items.length === 2 ? [] : [t('dossier.stage.work')]
  const names = [label(first.label), ...between, t('dossier.stage.finished')]
  const current = record.task?.due?.done === true ? names.length - 1 : Number(status !== first.code)
  const stages = names.with(current, codeText(list, status, language)).map((name) => ({ name }))
  return <StageBar record={record} stages={stages} current={current} />
}
