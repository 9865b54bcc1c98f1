// What a dossier adds to the page of any record: its stages, answers, papers, fee and slips.
import { useState } from 'react'
import type { Field, Move, Rec } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { findField, isConflicted, isEmpty, layout } from '../../base/schema/fields'
import { Link, paths } from '../../base/ui/router'
import { Fact, Facts } from '../../feature/record/Facts'
import { FilesPanel } from '../../feature/record/FilesPanel'
import { Links } from '../../feature/record/Links'
import { useTakeStep } from '../../feature/record/NextSteps'
import { PrintMenu } from '../../feature/record/PrintMenu'
import { RecordActions } from '../../feature/record/RecordActions'
import { RecordFrame, type RecordProps } from '../../feature/record/RecordFrame'
import css from '../../feature/record/view.module.css'
import { procedureText } from '../../base/i18n/procedures'
import { householdsPaths } from '../../people/households/paths'
import { householdsTexts } from '../../people/households/texts'
import { LifeEvents } from '../../people/residents/LifeEvents'
import { DossierAnswers, OpenAnswers } from '../reception/DossierAnswers'
import { DossierFee } from '../reception/DossierFee'
import { declinedField } from '../reception/state'
import { receipt, usePrintSlip } from '../slips/usePrintSlip'
import { ControlSlip } from './ControlSlip'
import { awaitsPapers, fields, isInOffice, isUnsigned, moves, movesOf, papersOf } from './dossier'
import { PapersToCome } from './Papers'
import { Progress } from './Progress'
import { dossierTexts } from './texts'

export function DossierPage(props: RecordProps) {
  const { record, readOnly } = props
  const step = useTakeStep(props)
  const take = readOnly ? null : (move: Move) => step.take(prepared(move, record))
  const actions = (
    <>
      <Slips {...props} />
      {take !== null && <RecordActions record={record} moves={movesOf(record)} take={take} />}
    </>
  )
  const outstanding = isInOffice(record) && (
    <>
      <OpenAnswers {...props} />
      <PapersToCome record={record} take={take} />
    </>
  )
  return (
    <RecordFrame {...props} actions={actions} stages={<Progress {...props} take={take} />} outstanding={outstanding}>
      {step.asking}
      <LifeEvents dossier={record.id} />
      <DossierAnswers {...props} />
      <Details {...props} />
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

/** The fields that the province has added. The counter doesn't ask for them, so the empty ones are shown too. */
function AddedFields({ schema, collection, record, readOnly }: RecordProps) {
  const { t, label } = useWords()
  const section = layout(collection).find((one) => one.fields.some(isAdded))
  const shown = section?.fields.filter((field) => field.retired !== true || !isEmpty(record.values[field.name])) ?? []
  if (!section?.label || shown.length === 0) return null
  return (
    <Facts
      title={label(section.label)}
      aside={!readOnly && <Link to={paths.edit(collection.id, record.id, shown[0]?.name)}>{t('record.edit')}</Link>}
    >
      {shown.map((field) => (
        <Fact key={field.name} schema={schema} field={field} record={record} flags={[]} />
      ))}
    </Facts>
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
function Details(props: RecordProps) {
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
    .filter((field) => amiss(field) || (!isEmpty(record.values[field.name]) && !onCards.includes(field.name)))
  const inOrder = (names: string[]) => names.flatMap((name) => filled.filter((field) => field.name === name))
  const others = filled.filter(({ name }) => ![...ofCitizen, ...ofDossier].includes(name))
  const folded = others.filter((field) => !whole && !amiss(field))
  const [citizen, dossier] = [inOrder(ofCitizen), [...inOrder(ofDossier), ...others.filter((f) => !folded.includes(f))]]
  // A warning stands once, beside the first of its fields.
  const flagsAt = (name: string) =>
    flags.filter((flag) => [...citizen, ...dossier].find((f) => flag.fields.includes(f.name))?.name === name)
  const fact = (field: Field) => (
    <Fact key={field.name} schema={schema} field={field} record={record} flags={flagsAt(field.name)} />
  )
  const toPerson = <Link to={householdsPaths.person(collection.id, record.id)}>{t('person.page')}</Link>
  const toProcedure = <Link to={paths.edit(collection.id, record.id, fields.code)}>{t('dossier.changeProcedure')}</Link>
  const received = papersOf(record).received.map((paper) => <p key={paper}>{procedureText(paper)}</p>)
  return (
    <>
      <Facts title={t('dossier.citizen')} aside={toPerson}>
        {citizen.map(fact)}
      </Facts>
      <DossierFee {...props}>
        {received.length > 0 && (
          <div>
            <dt>{t('dossier.papers')}</dt>
            <dd>{received}</dd>
          </div>
        )}
      </DossierFee>
      <AddedFields {...props} />
      <FilesPanel record={record} readOnly={readOnly} />
      <Facts title={t('dossier.details')} aside={!readOnly && toProcedure}>
        {dossier.map(fact)}
      </Facts>
      {folded.length > 0 && (
        <button type="button" className={css.link} onClick={() => setWhole(true)}>
          {t('dossier.showAll', { count: folded.length })}
        </button>
      )}
    </>
  )
}
