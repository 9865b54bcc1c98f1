// A record as it stands: fields by section on the left, what is known about it on the right.
import { useState } from 'react'
import { ReadersPanel } from '../../machine/accesslog/ReadersPanel'
import { petitions, SavedSorting } from '../../office/suggest/Sorting'
import type { Collection, CollectionProps, Field, Rec } from '../../base/api/types'
import { Link } from '../../base/ui/router'
import { WordingButton } from '../../office/reception/copies/WordingDialog'
import { Refunds } from '../../office/cash/Refunds'
import { ResidentNote } from '../../people/duplicates/ResidentNote'
import { showMoment } from '../../base/format/time'
import { HouseholdPanel, showsHousehold } from '../../people/residents/HouseholdPanel'
import { textOf } from '../../office/dossier/dossier'
import { SourceLine } from '../../people/residents/SourceLine'
import { useWords } from '../../base/i18n'
import { incoming } from '../../office/numbering/doubts'
import { SearchableText } from '../../office/reading/SearchableText'
import { OriginNote } from '../../office/dispatch/Arrivals'
import { ProvinceCard } from '../../office/dispatch/ProvinceCard'
import { provinceDocuments } from '../../office/dispatch/queries'
import { NumberNote } from '../../office/numbering/Notes'
import { DossierAnswers } from '../../office/reception/DossierAnswers'
import { RestrictedNote } from '../../personal/restricted/RestrictedNote'
import { findField, isConflicted, isEmpty, layout } from '../../base/schema/fields'
import { SubmissionCard } from '../../office/submit/SubmissionCard'
import { Icon } from '../../base/ui/icons'
import { ErasedNote } from '../../personal/privacy/ErasedNote'
import { DeletedNote } from '../../feature/record/Deletion'
import { FilesPanel } from '../../feature/record/FilesPanel'
import { HistoryPanel } from '../../feature/record/HistoryPanel'
import { ConflictPanel } from '../../feature/record/ConflictPanel'
import { Objection } from '../../feature/record/Outstanding'
import { Links } from '../../feature/record/Links'
import css from '../../feature/record/record.module.css'
import { PromisedDates } from '../../office/rules/PromisedDates'
import { SignatureNote } from '../../feature/record/SignatureNote'
import { SlipsCard } from '../../office/slips/SlipsCard'
import { DueWords } from '../../feature/record/NextSteps'
import { NextSteps } from '../../feature/record/RecordActions'
import { FieldValue } from '../../feature/fields/FieldValue'
import { RecordDelay } from '../../office/suggest/Delay'
import { Fact, Ticks } from '../../feature/record/Facts'
import { UncertainTime } from '../../feature/record/UncertainTime'
import { BookLock } from '../../office/books/BookLock'
import { householdsPaths } from '../../people/households/paths'
import { householdsTexts } from '../../people/households/texts'
import { recordPageTexts } from './texts'

type Props = CollectionProps & { record: Rec; readOnly: boolean }

export function RecordView({ schema, collection, record, readOnly }: Props) {
  const { t, label } = useWords(recordPageTexts, householdsTexts)
  const [whole, setWhole] = useState(false)
  const deleted = record.deleted !== undefined
  const locked = record.locked === true
  const isReadable = !deleted && !locked
  const ofHousehold = showsHousehold(collection)
  const isLetter = collection.id === incoming || collection.id === provinceDocuments
  const all = layout(collection)
  const shown = (field: Field) =>
    (whole && field.retired !== true) ||
    !isEmpty(record.values[field.name]) ||
    isConflicted(record, field.name) ||
    record.flags.some((flag) => flag.fields.includes(field.name))
  const sections = all
    .map(({ label, fields }) => ({
      label,
      fields: fields.filter((field) => shown(field) && !repeatsTitle(collection, record, field)),
    }))
    .filter(({ fields }) => fields.length > 0)
  const empty = all.flatMap(({ fields }) => fields).filter((field) => !shown(field) && field.retired !== true).length
  // A warning stands once: beside the first of its fields, or in a card if it names none.
  const names = sections.flatMap(({ fields }) => fields.map(({ name }) => name))
  const flagsAt = (place: string | undefined) =>
    record.flags.filter((flag) => names.find((name) => flag.fields.includes(name)) === place)
  return (
    <div className={css.view}>
      <div className={css.main}>
        {!readOnly && isReadable && <NextSteps schema={schema} collection={collection} record={record} />}
        <BookLock collection={collection} record={record} />
        <ErasedNote record={record} />
        <DeletedNote record={record} readOnly={readOnly} />
        {isReadable && <ConflictPanel schema={schema} collection={collection} record={record} readOnly={readOnly} />}
        {!deleted && <Objection record={record} />}
        {!deleted && <SignatureNote record={record} readOnly={readOnly} />}
        {!deleted && collection.id === 'office_days' && <PromisedDates day={record} />}
        {!deleted && collection.id === 'residents' && <ResidentNote id={record.id} />}
        <DossierAnswers collection={collection} record={record} readOnly={readOnly || deleted} />
        {!deleted &&
          !readOnly &&
          collection.id === petitions.register &&
          record.moves?.some(({ id }) => id === petitions.move) === true && (
            <SavedSorting key={record.id} schema={schema} collection={collection} record={record} />
          )}
        {!deleted && collection.id === incoming && <OriginNote id={record.id} />}
        {collection.id === provinceDocuments && <ProvinceCard record={record} />}
        {!deleted && collection.consecutive !== undefined && (
          <NumberNote collection={collection} record={record} readOnly={readOnly || locked} />
        )}
        {record.secret === true && <RestrictedNote record={record} />}
        <SourceLine collection={collection.id} hamlet={textOf(record, 'Thon')} />
        {isReadable && ofHousehold && <HouseholdPanel schema={schema} collection={collection} record={record} />}
        {!deleted && isLetter && <FilesPanel record={record} readOnly={readOnly} letter />}
        {!deleted && !readOnly && collection.id === incoming && <SearchableText record={record} />}
        {sections.map((section, i) => (
          <section
            key={i}
            className={css.section}
            aria-label={section.label === null ? undefined : label(section.label)}
          >
            {section.label !== null && (
              <h2>
                {label(section.label)}
                {!deleted && section.fields.some(({ name }) => name === collection.person?.name) && (
                  <Link to={householdsPaths.person(collection.id, record.id)} className={css.toPerson}>
                    {t('person.page')}
                  </Link>
                )}
              </h2>
            )}
            <dl className={css.facts}>
              {section.fields.map((field) => (
                <Fact key={field.name} schema={schema} field={field} record={record} flags={flagsAt(field.name)} />
              ))}
            </dl>
          </section>
        ))}
        {empty > 0 && !locked && (
          <button type="button" className={css.empty} onClick={() => setWhole(true)}>
            {t('reception.showEmpty', { count: empty })}
          </button>
        )}
        {isReadable && !isLetter && !ofHousehold && <Links schema={schema} collection={collection} record={record} />}
        {!deleted && !isLetter && <FilesPanel record={record} readOnly={readOnly} />}
        {!locked && <HistoryPanel schema={schema} collection={collection} record={record} />}
        <ReadersPanel collection={collection} record={record} />
      </div>
      <aside className={css.aside}>
        {!readOnly && isReadable && <Status schema={schema} collection={collection} record={record} />}
        {isReadable && isLetter && <Links schema={schema} collection={collection} record={record} brief />}
        {record.submission !== undefined && (
          <SubmissionCard dossier={record} submission={record.submission} readOnly={readOnly} />
        )}
        {!deleted && <Refunds collection={collection} record={record} readOnly={readOnly} />}
        {!deleted && <SlipsCard record={record} />}
        {!deleted && <WordingButton schema={schema} collection={collection} record={record} />}
        {collection.id !== provinceDocuments && <Ticks record={record} />}
        <Flags flags={flagsAt(undefined)} />
        <About record={record} />
      </aside>
    </div>
  )
}

/** Whether the page's heading says all that the field would. A person's name and a number keep their labels. */
function repeatsTitle(collection: Collection, record: Rec, { name }: Field): boolean {
  return (
    name === collection.title &&
    name !== collection.person?.name &&
    name !== collection.code &&
    record.values[name] === record.title &&
    !record.title.includes('\n') &&
    !isConflicted(record, name) &&
    !record.flags.some((flag) => flag.fields.includes(name))
  )
}

function Status({ schema, collection, record }: CollectionProps & { record: Rec }) {
  const { label } = useWords()
  const field = findField(collection, collection.status ?? '')
  if (field === undefined) return null
  return (
    <section className={css.card} aria-label={label(field.label)}>
      <h2>{label(field.label)}</h2>
      <p className={css.status}>
        <FieldValue schema={schema} field={field} value={record.values[field.name]} />
        <DueWords record={record} />
      </p>
      {record.due?.late === false && <RecordDelay record={record} />}
    </section>
  )
}

function Flags({ flags }: Pick<Rec, 'flags'>) {
  const { t, label } = useWords(recordPageTexts)
  if (flags.length === 0) return null
  return (
    <section className={css.card} aria-label={t('record.flags')}>
      <h2>{t('record.flags')}</h2>
      <ul className={css.flags}>
        {flags.map((flag) => (
          <li key={flag.check}>
            <Icon name="warning" /> {label(flag.message)}
          </li>
        ))}
      </ul>
      <p className={css.small}>{t('record.flagsHint')}</p>
    </section>
  )
}

function About({ record }: { record: Rec }) {
  const { t } = useWords(recordPageTexts)
  return (
    <section className={css.card} aria-label={t('record.about')}>
      <h2>{t('record.about')}</h2>
      <dl className={css.about}>
        <dt>{t('record.updated')}</dt>
        <dd>
          {showMoment(record.updated_ms)}
          <UncertainTime uncertain={record.updated_uncertain} />
          {record.updated_by !== '' && <> {t('record.by', { who: record.updated_by })}</>}
        </dd>
        {record.deleted === undefined && (
          <>
            <dt>{t('record.created')}</dt>
            <dd>
              {showMoment(record.created_ms)}
              <UncertainTime uncertain={record.created_uncertain} />
            </dd>
          </>
        )}
      </dl>
    </section>
  )
}
