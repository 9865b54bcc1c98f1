// What has happened to a record, newest first, and how far that has been delivered. The history has every value.
import type { ReactNode } from 'react'
import { useHistory } from '../../base/api/queries'
import type { CollectionProps, Rec } from '../../base/api/types'
import { dotted } from '../../base/format/text'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Card, Loaded } from '../../base/ui/Page'
import { useTickHint } from '../../base/ui/Tick'
import { provinceDocuments } from '../../office/documents/dispatch/queries'
import { sentenceOf } from '../../office/dossiers/dossier/sentences'
import { dossierTexts } from '../../office/dossiers/dossier/texts'
import { useWhen } from '../../office/dossiers/dossier/useWhen'
import { outgoingTexts } from '../../office/documents/outgoing/texts'
import { fieldsTexts } from '../fields/texts'
import { recordTexts } from './texts'
import { UncertainTime } from './UncertainTime'
import css from './view.module.css'

type Props = CollectionProps & { record: Rec }

export function Timeline(props: Props) {
  const { t } = useWords(dossierTexts)
  const hint = useTickHint()
  const { record } = props
  const carriers = record.carried.map(({ name }) => name).join(', ')
  return (
    <Card title={t('dossier.story.title')} data-tick={record.tick}>
      {record.locked === true ? (
        <ol className={css.timeline}>
          <Event at={record.updated_ms} uncertain={record.updated_uncertain} details={record.updated_by}>
            {t('dossier.story.other')}
          </Event>
          <Creation record={record} />
        </ol>
      ) : (
        <Saves {...props} />
      )}
      {record.collection !== provinceDocuments && (
        <small className={css.quiet}>
          {hint(record.tick)} {carriers !== '' && t('tick.carriedBy', { who: carriers })}
        </small>
      )}
    </Card>
  )
}

function Saves({ schema, collection, record }: Props) {
  const { t, language } = useWords(fieldsTexts, recordTexts, dossierTexts, outgoingTexts)
  const history = useHistory(record.collection, record.id, undefined)
  return (
    <Loaded query={history}>
      {({ saves, next, older }) => (
        <ol className={css.timeline}>
          {saves.map((save, i) => {
            const earlier = saves.slice(i + 1)
            const { sentence, consequences } = sentenceOf({ schema, collection, t, language, earlier }, save)
            if (sentence === t('reading.inHistory')) return null // The program did that, and the history has it.
            // The machine is worth naming only where the record was saved on several.
            const machine = saves.some(({ device }) => device !== save.device) && save.device_name
            // What the program saves bears its keeper's name in place of an officer's.
            const details = dotted(save.officer !== collection.kept_by && save.officer, machine, ...consequences)
            return (
              <Event key={save.id} at={save.corrected_ms ?? save.at_ms} uncertain={save.uncertain} details={details}>
                {sentence}
              </Event>
            )
          })}
          {(next !== null || older) && (
            <>
              <li>
                <small>{t(next === null ? 'history.older' : 'dossier.story.older')}</small>
              </li>
              <Creation record={record} />
            </>
          )}
        </ol>
      )}
    </Loaded>
  )
}

function Creation({ record }: { record: Rec }) {
  const { t } = useWords(recordTexts)
  if (record.deleted !== undefined) return null
  return (
    <Event at={record.created_ms} uncertain={record.created_uncertain} details="">
      {t('history.created')}
    </Event>
  )
}

type EventProps = { at: number; uncertain: boolean | undefined; details: string; children: ReactNode }

function Event({ at, uncertain, details, children }: EventProps) {
  const when = useWhen()
  return (
    <li>
      {children}
      <small>
        <time title={showMoment(at)}>{when(at)}</time>
        <UncertainTime uncertain={uncertain} />
        {details !== '' && ` · ${details}`}
      </small>
    </li>
  )
}
