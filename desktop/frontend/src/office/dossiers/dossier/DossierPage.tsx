// What a dossier adds to the page of any record: its stages, answers, papers, fee and slips.
import { useState } from 'react'
import type { Field, Move, Rec } from '../../../base/api/types'
import { shownValue } from '../../../feature/record/shownValue'
import { useWords } from '../../../base/i18n'
import { lazyComponent } from '../../../base/loading'
import { findField, isConflicted, isEmpty, layout } from '../../../base/schema/fields'
import { Link } from '../../../base/ui/router'
import { EditableFacts } from '../../../feature/record/Editing'
import { Fact } from '../../../feature/record/Facts'
import { FilesPanel } from '../../../feature/record/FilesPanel'
import { Links } from '../../../feature/record/Links'
import { useTakeStep } from '../../../feature/record/NextSteps'
import { PrintMenu } from '../../../feature/record/PrintMenu'
import { RecordActions } from '../../../feature/record/RecordActions'
import { RecordFrame, type RecordProps } from '../../../feature/record/RecordFrame'
import { isRepeated } from '../../../feature/record/repeats'
import type { Section } from '../../../feature/record/shownFields'
import css from '../../../feature/record/view.module.css'
import { procedureText } from '../../../base/i18n/procedures'
import { householdsPaths } from '../../people/households/paths'
import { householdsTexts } from '../../people/households/texts'
import { LifeEvents } from '../../people/residents/LifeEvents'
import { DossierAnswers, OpenAnswers } from '../reception/DossierAnswers'
import { DossierFee } from '../reception/DossierFee'
import { declinedField } from '../reception/state'
import { receipt, usePrintSlip } from '../slips/usePrintSlip'
import { awaitsPapers, fields, isInOffice, isUnsigned, moves, movesOf, papersOf } from './dossier'
import { PapersToCome } from './Papers'
import { Progress } from './Progress'
import { dossierTexts } from './texts'

const ControlSlip = lazyComponent(() => import('./ControlSlip'), 'ControlSlip', { quiet: true })

export function DossierPage(props: RecordProps) {
  const { record, readOnly } = props
  const step = useTakeStep(props)
  const sections = useSections(props)
  const take = readOnly ? null : (move: Move) => step.take(prepared(move, record))
  const actions = (
    <>
      <Slips {...props} />
      {take !== null && <RecordActions record={record} moves={movesOf(record)} take={take} />}
    </>
  )
  const outstanding = (
    <>
      <OpenAnswers {...props} />
      {isInOffice(record) && <PapersToCome record={record} take={take} />}
    </>
  )
  return (
    <RecordFrame
      {...props}
      sections={Object.values(sections)}
      actions={actions}
      stages={<Progress {...props} take={take} />}
      outstanding={outstanding}
    >
      {step.asking}
      <LifeEvents dossier={record.id} />
      <DossierAnswers {...props} />
      <Details {...props} sections={sections} />
      <Links {...props} />
    </RecordFrame>
  )
}

/** Finishing asks for no date here, since it can be corrected. A request for papers starts from those known to lack. */
function prepared(move: Move, record: Rec): Move {
  if (move.id === moves.finish || move.id === moves.sign) return { ...move, offers: [] }
  const { missing } = papersOf(record)
  if (move.id !== moves.askForPapers || missing.length === 0) return move
  return { ...move, values: { ...move.values, [fields.missing]: missing } }
}

function Slips(props: RecordProps) {
  const { t } = useWords(dossierTexts)
  const { record, readOnly } = props
  const print = usePrintSlip(record)
  const [controlSlips, setControlSlips] = useState(0)
  const slip = (label: string, form: string) => ({ label, run: () => print.mutate({ form, anew: true }) })
  const papers = [
    !readOnly && !isUnsigned(record) && slip(t('dossier.printReceipt'), receipt),
    !readOnly && awaitsPapers(record) && slip(t('dossier.printMissing'), 'missing'),
    { label: t('dossier.control.title'), run: () => setControlSlips(controlSlips + 1) },
  ]
  return (
    <>
      <PrintMenu {...props} papers={papers.filter((paper) => paper !== false)} />
      {controlSlips > 0 && <ControlSlip key={controlSlips} {...props} onPrinted={() => setControlSlips(0)} />}
    </>
  )
}

const isAdded = ({ name }: Field) => name.startsWith('tinh_')

/** The page joins the pack's sections into its own four. What it doesn't know goes with the dossier's details. */
function useSections({ collection }: RecordProps) {
  const { t } = useWords(dossierTexts)
  const all = layout(collection)
  const holding = (...names: (string | undefined)[]) =>
    all.filter((section) => section.fields.some(({ name }) => names.includes(name)))
  const added = all.filter((section) => section.fields.some(isAdded))
  const citizen = holding(collection.person?.name).filter((section) => !added.includes(section))
  const papers = holding(fields.papers, collection.fee?.amount).filter((one) => ![...added, ...citizen].includes(one))
  const details = all.filter((section) => ![...added, ...citizen, ...papers].includes(section))
  const joined = (title: string, parts: Section[]): Section => ({
    label: { vi: title, en: title },
    fields: parts.flatMap((part) => part.fields),
  })
  return {
    citizen: joined(t('dossier.citizen'), citizen),
    papers: { ...joined(t('dossier.papersAndFee'), papers), usual: [fields.papers, fields.missing] },
    added: { ...joined('', added), label: added[0]?.label ?? null },
    details: joined(t('dossier.details'), details),
  }
}

/** The fields that the province has added. The counter doesn't ask for them, so the empty ones are shown too. */
function AddedFields({ schema, record, section }: RecordProps & { section: Section }) {
  const shown = section.fields.filter((field) => field.retired !== true || !isEmpty(record.values[field.name]))
  return (
    <EditableFacts section={section} empty={shown.length === 0}>
      {shown.map((field) => (
        <Fact key={field.name} schema={schema} field={field} record={record} flags={[]} />
      ))}
    </EditableFacts>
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
const ofDossier = [fields.holder, fields.handedOver, fields.collector]

/** The citizen and the few facts that an officer looks for. The others are folded, unless they are amiss. */
function Details({ sections, ...props }: RecordProps & { sections: ReturnType<typeof useSections> }) {
  const { schema, collection, record, readOnly } = props
  const { t } = useWords(dossierTexts, householdsTexts)
  const [whole, setWhole] = useState(false)
  // Warnings about answers stand beside the answers.
  const flags = record.flags.filter((flag) => findField(collection, flag.fields[0] ?? '')?.answer !== true)
  const amiss = ({ name }: Field) => isConflicted(record, name) || flags.some((flag) => flag.fields.includes(name))
  const papers = isInOffice(record) ? [fields.papers, fields.missing] : [fields.papers]
  const onCards = [...papers, collection.answers?.lines, ...Object.values(collection.fee ?? {})]
  const filled = collection.fields
    .filter((field) => field.answer !== true && !isAdded(field))
    .filter((field) => amiss(field) || (!isEmpty(shownValue(schema, record, field)) && !onCards.includes(field.name)))
  const inOrder = (names: string[]) => names.flatMap((name) => filled.filter((field) => field.name === name))
  // The heading and the stages tell the number and the status. The procedure stands where it can be corrected.
  const inSight = readOnly ? ofDossier : [fields.what, ...ofDossier]
  const others = filled.filter(({ name }) => ![...ofCitizen, ...inSight].includes(name))
  const folded = others.filter((field) => !whole && !amiss(field))
  // A value stands in the section in which it is edited.
  const unfolded = (section: Section) => others.filter((f) => !folded.includes(f) && section.fields.includes(f))
  const [ofApplicant, ofPapers] = [unfolded(sections.citizen), unfolded(sections.papers)]
  const rest = others.filter((field) => ![...folded, ...ofApplicant, ...ofPapers].includes(field))
  const citizen = [...inOrder(ofCitizen).filter(({ name }) => !isRepeated(props, name)), ...ofApplicant]
  const dossier = [...inOrder(inSight), ...rest]
  // A warning stands once, beside the first of its fields.
  const flagsAt = (name: string) =>
    flags.filter(
      (flag) => [...citizen, ...ofPapers, ...dossier].find((f) => flag.fields.includes(f.name))?.name === name,
    )
  const fact = (field: Field) => (
    <Fact key={field.name} schema={schema} field={field} record={record} flags={flagsAt(field.name)} />
  )
  const toPerson = <Link to={householdsPaths.person(collection.id, record.id)}>{t('person.page')}</Link>
  const received = papersOf(record).received.map((paper) => <p key={paper}>{procedureText(paper)}</p>)
  return (
    <>
      <EditableFacts section={sections.citizen} aside={toPerson}>
        {citizen.map(fact)}
      </EditableFacts>
      <DossierFee {...props} section={sections.papers}>
        {received.length > 0 && (
          <div>
            <dt>{t('dossier.papers')}</dt>
            <dd>{received}</dd>
          </div>
        )}
        {ofPapers.map(fact)}
      </DossierFee>
      <AddedFields {...props} section={sections.added} />
      <FilesPanel record={record} readOnly={readOnly} />
      <EditableFacts section={sections.details} empty={readOnly && dossier.length === 0}>
        {dossier.map(fact)}
      </EditableFacts>
      {folded.length > 0 && (
        <button type="button" className={css.link} onClick={() => setWhole(true)}>
          {t('dossier.showAll', { count: folded.length })}
        </button>
      )}
    </>
  )
}
