// One dossier: who asks for what, how far it has got, what is missing, what to do next, and what has happened.
import { useState, type ReactNode } from 'react'
import { ReadersPanel } from '../../machine/accesslog/ReadersPanel'
import type { Collection, Field, Move, Rec } from '../../base/api/types'
import { Link, navigate, paths } from '../../base/ui/router'
import { useShortcuts } from '../../base/ui/shortcuts'
import { valueText } from '../../feature/fields/FieldValue'
import { LifeEvents } from '../../people/residents/LifeEvents'
import { useWords } from '../../base/i18n'
import { procedureText } from '../../base/i18n/procedures'
import { DossierAnswers } from '../reception/DossierAnswers'
import { DossierFee } from '../reception/DossierFee'
import { declinedField } from '../reception/state'
import { ErasedNote } from '../../personal/privacy/ErasedNote'
import { ConflictPanel } from '../../feature/record/ConflictPanel'
import { FilesPanel } from '../../feature/record/FilesPanel'
import { HistoryPanel } from '../../feature/record/HistoryPanel'
import { Links } from '../../feature/record/Links'
import { useProcedure } from '../../feature/record/MissingPapers'
import { useTakeStep } from '../../feature/record/NextSteps'
import { Objection } from '../../feature/record/Outstanding'
import { RecordActions } from '../../feature/record/RecordActions'
import shared from '../../feature/record/record.module.css'
import { SignatureNote } from '../../feature/record/SignatureNote'
import { Fact, Ticks } from '../../feature/record/Facts'
import { findField, isTemporary, isConflicted, isEmpty, layout } from '../../base/schema/fields'
import { SubmissionCard } from '../submit/SubmissionCard'
import { Note } from '../../base/ui/Note'
import { Card, Page } from '../../base/ui/Page'
import { PrintMenu } from './PrintMenu'
import { fields, isOpen, momentOf, moves, movesOf, papersOf, textOf, type DossierProps } from './dossier'
import css from './dossier.module.css'
import { MissingCard, ReceivedCard } from './Papers'
import { Progress } from './Progress'
import { Story } from './Story'
import { useDeadline, useWhen } from './useWhen'
import { dotted } from '../../base/format/text'
import { BookLock } from '../books/BookLock'
import { householdsPaths } from '../../people/households/paths'
import { fieldsTexts } from '../../feature/fields/texts'
import { householdsTexts } from '../../people/households/texts'
import { dossierTexts } from './texts'

export function DossierPage({ readOnly, ...dossier }: DossierProps & { readOnly: boolean }) {
  const { t, label, language } = useWords(fieldsTexts)
  const { schema, collection, record } = dossier
  const back = { to: paths.list(collection.id), label: label(collection.label) }
  useShortcuts({ Escape: () => navigate(back.to) })
  const step = useTakeStep(dossier)
  const take = (move: Move) => step.take(prepared(move, record))
  const code = findField(collection, fields.code)
  const name = textOf(record, fields.what) || (code && valueText(schema, code, record.values[code.name], language, t))
  const listed = useProcedure(textOf(record, fields.code))
  // What an officer wrote in her own words is not shortened.
  const procedure = listed !== null && listed.name === name ? listed.short || name : name
  return (
    <Page
      title={record.title}
      subtitle={procedureText(procedure ?? '')}
      tabTitle={back.label}
      lead={<Lead collection={collection} record={record} />}
      back={back}
      actions={
        <>
          <PrintMenu {...dossier} readOnly={readOnly} />
          {!readOnly && <RecordActions record={record} moves={movesOf(record)} take={take} />}
        </>
      }
    >
      {step.asking}
      <ErasedNote record={record} />
      <BookLock {...dossier} />
      <ConflictPanel {...dossier} readOnly={readOnly} />
      <SignatureNote record={record} readOnly={readOnly} />
      <div className={css.columns}>
        <div className={css.column}>
          <Progress {...dossier} take={readOnly ? null : take} />
          <Remarks record={record} />
          <LifeEvents dossier={record.id} />
          <MissingCard record={record} take={readOnly ? null : take} />
          <DossierAnswers collection={collection} record={record} readOnly={readOnly} />
          <DossierFee collection={collection} record={record} readOnly={readOnly} />
          <AddedFields {...dossier} readOnly={readOnly} />
          <ReceivedCard record={record} />
          <FilesPanel record={record} readOnly={readOnly} />
          <Details {...dossier} readOnly={readOnly} />
          <Links {...dossier} />
          <HistoryPanel {...dossier} />
          <ReadersPanel collection={collection} record={record} />
        </div>
        <div className={css.column}>
          <Story {...dossier} />
          {record.submission !== undefined && (
            <SubmissionCard dossier={record} submission={record.submission} readOnly={readOnly} />
          )}
          <Ticks record={record} />
        </div>
      </div>
    </Page>
  )
}

/** Finishing takes one click here, since it can be taken back. A request for papers starts from those known to lack. */
function prepared(move: Move, record: Rec): Move {
  if (move.id === moves.finish || move.id === moves.sign) return { ...move, offers: [] }
  const { missing } = papersOf(record)
  if (move.id !== moves.askForPapers || missing.length === 0) return move
  return { ...move, values: { ...move.values, [fields.missing]: missing } }
}

function Lead({ collection, record }: { collection: Collection; record: Rec }) {
  const { t } = useWords(dossierTexts)
  const when = useWhen()
  const deadline = useDeadline()
  const official = textOf(record, fields.official)
  const number = textOf(record, fields.number)
  const numberField = findField(collection, fields.number)
  const temporary = numberField !== undefined && isTemporary(numberField, number)
  const [received, due] = [momentOf(record, fields.received), momentOf(record, fields.due)]
  return dotted(
    record.commune,
    temporary ? official === '' && t('dossier.temporaryCode', { code: number }) : number,
    official === '' ? t('dossier.noOfficialCode') : t('dossier.officialCode', { code: official }),
    received !== null && t('dossier.received', { at: when(received) }),
    due !== null && t('dossier.promised', { by: deadline(due) }),
  )
}

/** What waits for a leader, and what a leader has objected. */
function Remarks({ record }: { record: Rec }) {
  const { t, label } = useWords(dossierTexts)
  const when = useWhen()
  return (
    <>
      {record.requests?.map((request) => (
        <Note
          key={request.field}
          tone="wait"
          title={t('dossier.waitsSince', { what: label(request.label), at: when(request.since_ms) })}
        >
          {request.details.map(label).join(' · ')}
        </Note>
      ))}
      <Objection record={record} />
    </>
  )
}

const isAdded = ({ name }: Field) => name.startsWith('tinh_')

/** The fields that the province has added. The counter doesn't ask for them, so the empty ones are shown too. */
function AddedFields({ schema, collection, record, readOnly }: DossierProps & { readOnly: boolean }) {
  const { t, label } = useWords()
  const section = layout(collection).find((one) => one.fields.some(isAdded))
  const shown = section?.fields.filter((field) => field.retired !== true || !isEmpty(record.values[field.name])) ?? []
  if (!section?.label || shown.length === 0) return null
  return (
    <Card
      title={label(section.label)}
      aside={!readOnly && <Link to={paths.edit(collection.id, record.id, shown[0]?.name)}>{t('record.edit')}</Link>}
    >
      <dl className={css.facts}>
        {shown.map((field) => (
          <Fact key={field.name} schema={schema} field={field} record={record} flags={[]} />
        ))}
      </dl>
    </Card>
  )
}

const ofCitizen = [
  'ChuHoSo',
  'MaDoiTuong',
  'NgaySinh',
  'NamSinh',
  fields.phone,
  'Email',
  'DiaChi',
  'Thon',
  declinedField,
]
const ofDossier = [fields.number, fields.what, fields.status, fields.holder, fields.handedOver, fields.collector]

/** The citizen and the few facts that an officer looks for. The others are folded, unless they are amiss. */
function Details({ schema, collection, record, readOnly }: DossierProps & { readOnly: boolean }) {
  const { t } = useWords(dossierTexts, householdsTexts)
  const [whole, setWhole] = useState(false)
  // Warnings about answers stand beside the answers.
  const flags = record.flags.filter((flag) => findField(collection, flag.fields[0] ?? '')?.answer !== true)
  const amiss = ({ name }: Field) => isConflicted(record, name) || flags.some((flag) => flag.fields.includes(name))
  const papers = isOpen(record) ? [fields.papers, fields.missing] : [fields.papers]
  const onCards = [...papers, collection.answers?.lines, ...Object.values(collection.fee ?? {})]
  const filled = collection.fields
    .filter((field) => field.answer !== true && !isAdded(field))
    .filter((field) => amiss(field) || (!isEmpty(record.values[field.name]) && !onCards.includes(field.name)))
  const inOrder = (names: string[]) => names.flatMap((name) => filled.filter((field) => field.name === name))
  const others = filled.filter(({ name }) => ![...ofCitizen, ...ofDossier].includes(name))
  const folded = others.filter((field) => !whole && !amiss(field))
  const [citizen, dossier] = [inOrder(ofCitizen), [...inOrder(ofDossier), ...others.filter((f) => !folded.includes(f))]]
  // A warning stands once, beside the first of its fields.
  const flagsAt = (name: string) =>
    flags.filter((flag) => [...citizen, ...dossier].find((f) => flag.fields.includes(f.name))?.name === name)
  const facts = (shown: Field[]): ReactNode => (
    <dl className={css.facts}>
      {shown.map((field) => (
        <Fact key={field.name} schema={schema} field={field} record={record} flags={flagsAt(field.name)} />
      ))}
    </dl>
  )
  return (
    <>
      <Card
        title={t('dossier.citizen')}
        aside={<Link to={householdsPaths.person(collection.id, record.id)}>{t('person.page')}</Link>}
      >
        {facts(citizen)}
      </Card>
      <Card
        title={t('dossier.details')}
        aside={
          !readOnly && (
            <Link to={paths.edit(collection.id, record.id, fields.code)}>{t('dossier.changeProcedure')}</Link>
          )
        }
      >
        {facts(dossier)}
        {folded.length > 0 && (
          <button type="button" className={shared.empty} onClick={() => setWhole(true)}>
            {t('dossier.showAll', { count: folded.length })}
          </button>
        )}
      </Card>
    </>
  )
}
