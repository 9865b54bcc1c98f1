// The page that every record has: whom it is about, how far it has got, what is outstanding, and what has happened.
import type { ReactNode } from 'react'
import type { CollectionProps, Rec } from '../../base/api/types'
import { dotted, shortened } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { findField, isTemporary, shownCode, textIn } from '../../base/schema/fields'
import { Chip } from '../../base/ui/Chip'
import { DialogSubject } from '../../base/ui/Dialog'
import { Page } from '../../base/ui/Page'
import { Link, navigate, paths } from '../../base/ui/router'
import { useShortcuts } from '../../base/ui/shortcuts'
import { ReadersPanel } from '../../machine/audit/accesslog/ReadersPanel'
import { BookLock } from '../../office/registers/books/BookLock'
import { dossierTexts } from '../../office/dossiers/dossier/texts'
import { NumberNote } from '../../office/documents/numbering/Notes'
import { receives } from '../../office/dossiers/reception/state'
import { todayTexts } from '../../office/dossiers/reception/today/texts'
import { SubmissionCard } from '../../office/dossiers/submit/SubmissionCard'
import { ErasedNote } from '../../privacy/ErasedNote'
import { RestrictedNote } from '../../privacy/restricted/RestrictedNote'
import { valueText } from '../fields/FieldValue'
import { fieldsTexts } from '../fields/texts'
import { sentFacts } from '../list/sentFields'
import { ConflictPanel } from './ConflictPanel'
import { DeletedNote } from './Deletion'
import { Editing, useEditedFields } from './Editing'
import { HistoryPanel } from './HistoryPanel'
import { hidesWords, nameWithRole, namingOf } from './naming'
import { Objection, OutstandingItem } from './Outstanding'
import type { Section } from './shownFields'
import { SignatureNote } from './SignatureNote'
import { incoming } from '../../office/documents/numbering/doubts'
import { recordTexts } from './texts'
import { Timeline } from './Timeline'
import css from './view.module.css'

export type RecordProps = CollectionProps & { record: Rec; readOnly: boolean }

type FrameProps = RecordProps & {
  /** What can be edited. The children draw each with `EditableFacts`. */
  sections: Section[]
  actions?: ReactNode
  /** Follows the numbers in the heading. */
  origin?: ReactNode
  stages: ReactNode
  /** The register's own lines for the box of what is outstanding. */
  outstanding?: ReactNode
  /** Stands above the timeline. */
  aside?: ReactNode
  children: ReactNode
}

export function RecordFrame({ actions, origin, stages, outstanding, aside, sections, children, ...props }: FrameProps) {
  const { collection, record, readOnly } = props
  const editing = useEditedFields() !== null && !readOnly
  useShortcuts(editing ? {} : { Escape: () => navigate(paths.list(collection.id)) })
  return (
    <RecordHeading {...props} actions={actions} origin={origin} sections={sections}>
      <div className={css.view}>
        <div className={css.main}>
          {stages}
          <RecordNotes {...props}>{outstanding}</RecordNotes>
          {children}
          <RecordLogs {...props} />
        </div>
        <div className={css.aside}>
          {aside}
          {record.submission !== undefined && (
            <SubmissionCard dossier={record} submission={record.submission} readOnly={readOnly} />
          )}
          <Timeline {...props} />
        </div>
      </div>
    </RecordHeading>
  )
}

/** A longer title is cut in the heading, and stands whole among the fields. */
const longestTitle = 110
const longestSubtitle = 44

/** Returns the words of a record's heading. Only a dossier has a subtitle, which is its procedure. */
export function useRecordTitle({ collection, record }: Omit<RecordProps, 'schema' | 'readOnly'>) {
  const { t, label } = useWords(recordTexts)
  if (hidesWords(record)) return { title: t('naming.restricted'), subtitle: '', applicant: '' }
  if (!receives(collection) || record.task === undefined)
    return { title: shortened(record.title, longestTitle) || label(collection.label), subtitle: '', applicant: '' }
  const naming = namingOf(record.task, t)
  const subtitle = shortened(naming.about, longestSubtitle)
  return { title: nameWithRole(naming) || record.title, subtitle, applicant: naming.applicant }
}

type HeadingProps = RecordProps & { actions?: ReactNode; sections: Section[]; origin?: ReactNode; children: ReactNode }

export function RecordHeading({ actions, sections, origin, children, ...props }: HeadingProps) {
  const { collection, record } = props
  const { t, label } = useWords(todayTexts, recordTexts)
  const named = useRecordTitle(props)
  const { title, applicant } = named
  const subtitle = dotted(named.subtitle, ...useDistinctions(props))
  const { task, due, deleted } = record
  const numbers = useNumbers(props).filter((number) => number !== title)
  const facts = dotted(record.commune, ...numbers, task?.hamlet, applicant)
  const urgent = task?.urgent === true && task.due?.done !== true
  const unsigned = collection.copies !== null && record.values[collection.copies.signer] === null
  const marks = deleted === undefined && (
    <>
      {urgent && <Chip tone="urgent">{t('ai.urgent')}</Chip>}{' '}
      {unsigned && <Chip tone="wait">{t('record.unsigned')}</Chip>}
      {due && !unsigned && (
        <Chip tone={due.late ? 'bad' : urgent || task?.due?.urgent ? 'wait' : 'plain'}>{label(due)}</Chip>
      )}
    </>
  )
  const caption = (
    <>
      <Link to={paths.list(collection.id)}>{label(collection.label)}</Link>
      {facts !== '' && ' · '}
      <span>{facts}</span>
      {origin}
    </>
  )
  return (
    <DialogSubject value={dotted(hidesWords(record) && numbers[0], title, subtitle)}>
      <Editing {...props} sections={sections}>
        <Page
          {...{ title, subtitle, marks, caption, actions }}
          tabTitle={label(collection.label)}
          width="full"
          data-of-record
        >
          {children}
        </Page>
      </Editing>
    </DialogSubject>
  )
}

/** Many records of these registers have the same title, and these fields tell them apart. */
const distinguishing: Record<string, string[] | undefined> = {
  score_steps: ['CanBo', 'Ky'],
  poverty_reviews: ['Nam'],
  province_records: ['Loai'],
  province_documents: ['SoVanBan', 'NgayVanBan'],
}

function useDistinctions({ schema, collection, record }: RecordProps) {
  const { t, language } = useWords(fieldsTexts)
  const fields = (distinguishing[collection.id] ?? []).flatMap((name) => findField(collection, name) ?? [])
  const texts = fields.map((field) => {
    const value = record.values[field.name]
    return record.officer_names?.[String(value)] ?? valueText(schema, field, value, language, t)
  })
  const [firstSent] = collection.fields.flatMap((field) => sentFacts(record, field))
  return [...texts, firstSent && shortened(firstSent[1], longestSubtitle)]
}

/** Returns the office's own number, and the portal's code where the register has such. */
function useNumbers({ collection, record }: RecordProps) {
  const { t } = useWords(dossierTexts)
  if (collection.official === undefined) {
    // An incoming document's facts stand below its pages, so its heading has the number that its sender gave it.
    const isIncoming = collection.id === incoming && record.secret !== true
    return [shownCode(collection, record), isIncoming && textIn(record.values, 'SoVanBan')]
  }
  const [number, official] = [textIn(record.values, collection.code ?? ''), textIn(record.values, collection.official)]
  const field = findField(collection, collection.code ?? '')
  const temporary = field !== undefined && isTemporary(field, number)
  return [
    temporary ? official === '' && t('dossier.temporaryCode', { code: number }) : number,
    official === '' ? t('dossier.noOfficialCode') : t('dossier.officialCode', { code: official }),
  ]
}

/** What isn't routine about a record. `children` are further lines for the box of what is outstanding. */
export function RecordNotes({ children, ...props }: RecordProps & { children?: ReactNode }) {
  const { collection, record, readOnly } = props
  const { t, label } = useWords(recordTexts)
  const [exists, locked] = [record.deleted === undefined, record.locked === true]
  // A request without details, as for a signature, is only a stage.
  const requests = record.requests?.filter(({ details }) => details.length > 0) ?? []
  return (
    <>
      <ErasedNote record={record} />
      <DeletedNote record={record} readOnly={readOnly} />
      <BookLock {...props} />
      {exists && !locked && <ConflictPanel {...props} />}
      {exists && collection.consecutive !== undefined && <NumberNote {...props} readOnly={readOnly || locked} />}
      {record.secret === true && <RestrictedNote record={record} />}
      {exists && (
        <section className={css.outstanding} aria-label={t('record.outstanding')}>
          <Objection record={record} />
          <SignatureNote record={record} readOnly={readOnly} />
          {requests.map((request) => (
            <OutstandingItem key={request.field} title={label(request.label)}>
              {dotted(...request.details.map(label))}
            </OutstandingItem>
          ))}
          {children}
        </section>
      )}
    </>
  )
}

/** Every saved value, and who has read the record. Both are folded. */
export function RecordLogs(props: RecordProps) {
  return (
    <>
      {props.record.locked !== true && <HistoryPanel {...props} />}
      <ReadersPanel {...props} />
    </>
  )
}
