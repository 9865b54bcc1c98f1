// A record of any register, with its fields by the pack's sections.
import { useState } from 'react'
import { petitions, SavedSorting } from '../../office/dossiers/suggest/Sorting'
import { shownValue } from '../../feature/record/shownValue'
import type { Field } from '../../base/api/types'
import { Link } from '../../base/ui/router'
import { WordingButton } from '../../office/dossiers/reception/copies/WordingDialog'
import { Refunds } from '../../office/dossiers/cash/Refunds'
import { povertyReviews } from '../../office/people/households/registers'
import { ResidentNote } from '../../office/people/duplicates/ResidentNote'
import { HouseholdPanel, showsHousehold } from '../../office/people/residents/HouseholdPanel'
import { textOf } from '../../office/dossiers/dossier/dossier'
import { SheetLink } from '../../office/scores/SheetLink'
import { SourceLine } from '../../office/people/residents/SourceLine'
import { useWords } from '../../base/i18n'
import { incoming } from '../../office/documents/numbering/doubts'
import { OriginNote } from '../../office/documents/dispatch/Arrivals'
import { HamletOrigin } from '../../office/people/hamletforms/Origin'
import { provinceDocuments } from '../../office/documents/dispatch/queries'
import { DossierAnswers } from '../../office/dossiers/reception/DossierAnswers'
import { isConflicted, isEmpty, layout } from '../../base/schema/fields'
import { FilesPanel } from '../../feature/record/FilesPanel'
import { PrintMenu } from '../../feature/record/PrintMenu'
import { RecordFrame, useRecordTitle, type RecordProps } from '../../feature/record/RecordFrame'
import { StatusStages } from '../../feature/record/StageBar'
import { OutstandingItem } from '../../feature/record/Outstanding'
import { Links } from '../../feature/record/Links'
import css from '../../feature/record/view.module.css'
import { lazyComponent } from '../../base/loading'
import { NextSteps } from '../../feature/record/RecordActions'
import { EditableFacts, useIsEditing } from '../../feature/record/Editing'
import { Fact } from '../../feature/record/Facts'
import { isRepeated } from '../../feature/record/repeats'
import { isForProgram } from '../../feature/record/stored'
import { recordTexts } from '../../feature/record/texts'
import { householdsPaths } from '../../office/people/households/paths'
import { householdsTexts } from '../../office/people/households/texts'
import { recordPageTexts } from './texts'

const PaymentFindings = lazyComponent(() => import('../../office/people/benefits/PaymentFindings'), 'PaymentFindings', {
  quiet: true,
})
const SearchableText = lazyComponent(() => import('../../office/documents/pdftext/SearchableText'), 'SearchableText', {
  quiet: true,
})
const PromisedDates = lazyComponent(() => import('../../office/rules/PromisedDates'), 'PromisedDates', { quiet: true })
const ProvinceCard = lazyComponent(() => import('../../office/documents/dispatch/ProvinceCard'), 'ProvinceCard', {
  quiet: true,
})

export function RecordView(props: RecordProps) {
  const { schema, collection, record, readOnly } = props
  const { title } = useRecordTitle(props)
  const { t, label } = useWords(recordPageTexts, recordTexts, householdsTexts)
  const [whole, setWhole] = useState(false)
  const deleted = record.deleted !== undefined
  const locked = record.locked === true
  const isReadable = !deleted && !locked
  const ofHousehold = showsHousehold(collection)
  const household = isReadable && ofHousehold && (
    <HouseholdPanel schema={schema} collection={collection} record={record} />
  )
  // A payment and a review are read for their own facts, and the household is only their background.
  const isHouseholdLast = collection.id === 'payments' || collection.id === povertyReviews
  const isLetter = collection.id === incoming || collection.id === provinceDocuments
  const all = layout(collection).map((section, i) => ({
    ...section,
    fields: section.fields.filter((field) => !isForProgram(schema, record, field)),
    label: section.label ?? (i === 0 ? collection.label : { vi: t('record.moreFields'), en: t('record.moreFields') }),
  }))
  const shown = (field: Field) =>
    (whole && field.retired !== true) ||
    !isEmpty(shownValue(schema, record, field)) ||
    isConflicted(record, field.name) ||
    record.flags.some((flag) => flag.fields.includes(field.name))
  const sections = all.map((section) => {
    const filled = section.fields.filter(shown)
    const fields = filled.filter((field) => !repeatsTitle(props, title, field) && !isRepeated(props, field.name))
    // A section that has only the title stays, so that the title can be edited.
    return { section, fields: fields.length > 0 || readOnly ? fields : filled }
  })
  const empty = all.flatMap(({ fields }) => fields).filter((field) => !shown(field) && field.retired !== true).length
  // A warning stands once: beside the first of its fields, or with what is outstanding if it names none.
  const names = sections.flatMap(({ fields }) => fields.map(({ name }) => name))
  const flagsAt = (place: string | undefined) =>
    record.flags.filter((flag) => names.find((name) => flag.fields.includes(name)) === place)
  const actions = !deleted && (
    <>
      <WordingButton {...props} />
      <PrintMenu {...props} />
    </>
  )
  const toPerson = <Link to={householdsPaths.person(collection.id, record.id)}>{t('person.page')}</Link>
  return (
    <RecordFrame
      {...props}
      sections={all}
      actions={actions}
      stages={isReadable && <StatusStages {...props} />}
      outstanding={flagsAt(undefined).map(({ check, message }) => (
        <OutstandingItem key={check} title={label(message)} />
      ))}
      aside={isReadable && isLetter && <Links {...props} brief />}
    >
      {!readOnly && isReadable && <NextSteps {...props} />}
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
      {isReadable && <HamletOrigin record={record} />}
      <SheetLink record={record} />
      <SourceLine collection={collection.id} hamlet={textOf(record, 'Thon')} />
      {isReadable && collection.id === 'payments' && <PaymentFindings schema={schema} payment={record.id} />}
      {!isHouseholdLast && household}
      {!deleted && isLetter && <FilesPanel record={record} readOnly={readOnly} letter />}
      {!deleted && !readOnly && collection.id === incoming && <SearchableText record={record} />}
      {sections.map(({ section, fields }, i) => (
        <EditableFacts
          key={i}
          section={section}
          empty={fields.length === 0}
          aside={!deleted && fields.some(({ name }) => name === collection.person?.name) && toPerson}
        >
          {fields.map((field) => (
            <Fact key={field.name} schema={schema} field={field} record={record} flags={flagsAt(field.name)} />
          ))}
        </EditableFacts>
      ))}
      {empty > 0 && !locked && <EmptyFields count={empty} show={() => setWhole(true)} />}
      {isHouseholdLast && household}
      {!deleted && <Refunds {...props} />}
      {isReadable && !isLetter && !ofHousehold && <Links schema={schema} collection={collection} record={record} />}
      {!deleted && !isLetter && <FilesPanel record={record} readOnly={readOnly} />}
    </RecordFrame>
  )
}

/** An open form has its own link to its empty fields. */
function EmptyFields({ count, show }: { count: number; show: () => void }) {
  const { t } = useWords(recordPageTexts)
  if (useIsEditing()) return null
  return (
    <button type="button" className={css.link} onClick={show}>
      {t('reception.showEmpty', { count })}
    </button>
  )
}

/** Whether the page's heading says all that the field would. A person's name and a number keep their labels. */
function repeatsTitle({ collection, record }: RecordProps, title: string, { name }: Field): boolean {
  return (
    name === collection.title &&
    name !== collection.person?.name &&
    name !== collection.code &&
    record.values[name] === title &&
    !title.includes('\n') &&
    !isConflicted(record, name) &&
    !record.flags.some((flag) => flag.fields.includes(name))
  )
}
