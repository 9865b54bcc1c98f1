// An outgoing document's page: a form while it is a draft, and afterwards what was signed, with the next steps.
import { Button } from '@mantine/core'
import { useMutation } from '@tanstack/react-query'
import { useLinks, useSearchPage } from '../../../base/api/queries'
import type { CollectionProps, Move, Rec, Values } from '../../../base/api/types'
import { Link, paths } from '../../../base/ui/router'
import { DispatchCard } from '../dispatch/DispatchCard'
import { useWords } from '../../../base/i18n'
import { RenumberButton } from '../numbering/Notes'
import { EditableFacts, useEditedFields } from '../../../feature/record/Editing'
import type { Section } from '../../../feature/record/shownFields'
import { useDeletion } from '../../../feature/record/Deletion'
import { FilesPanel } from '../../../feature/record/FilesPanel'
import { captionOf } from '../../../feature/record/naming'
import { RecordFrame, RecordHeading, RecordLogs, RecordNotes } from '../../../feature/record/RecordFrame'
import { Timeline } from '../../../feature/record/Timeline'
import { useTakeStep } from '../../../feature/record/NextSteps'
import { StepButtons } from '../../../feature/record/RecordActions'
import { Fact } from '../../../feature/record/Facts'
import { findField, isEmpty, layout, textIn } from '../../../base/schema/fields'
import type { Action } from '../../../base/ui/MoreMenu'
import { InHeading } from '../../../base/ui/Page'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Reading } from '../../../base/ui/Reading'
import { Preview, useOpenInWord } from './Beside'
import { DraftForm } from './DraftForm'
import { outgoing } from './proposals'
import { useNumberedElsewhere } from './useNumberedElsewhere'
import { Stages } from './Stages'
import { recordTexts } from '../../../feature/record/texts'
import { outgoingTexts } from './texts'

/** The office's settings and its latest documents, from which a draft's proposals come. Null while they are read. */
export function usePrecedents(): { recent: Rec[]; office: Values | undefined } | null {
  const recent = useSearchPage(outgoing, { limit: 50, sort: { field: 'SoanLuc', desc: true } })
  const office = useSearchPage('office', { limit: 1 })
  if (recent.isPending || office.isPending) return null
  return { recent: recent.data?.items ?? [], office: office.data?.items[0]?.values }
}

type Props = CollectionProps & { record: Rec; readOnly: boolean }

export function OutgoingPage(props: Props) {
  const { collection, record, readOnly } = props
  const precedents = usePrecedents()
  const status = textIn(record.values, 'TrangThai')
  const frozen = collection.frozen?.statuses.includes(status) === true || record.values.SoDi !== null
  const erased = (record.erased?.length ?? 0) > 0
  const editing = useEditedFields() !== null
  const deletion = useDeletion(record, !readOnly && !frozen)
  const section = { label: collection.label, fields: layout(collection).flatMap(({ fields }) => fields) }
  const drafting = ['', 'draft'].includes(status) && !editing && !readOnly && !frozen && !erased
  const origin = <Origin record={record} />
  const files = <FilesPanel record={record} readOnly={readOnly} keeps={frozen} />
  if (drafting)
    return (
      <RecordHeading {...props} sections={[]} origin={origin}>
        {deletion.dialog}
        {precedents === null ? (
          <Reading />
        ) : (
          <DraftForm
            {...props}
            {...precedents}
            actions={deletion.actions}
            above={<RecordNotes {...props} />}
            below={
              <>
                {files}
                <Timeline {...props} />
                <RecordLogs {...props} />
              </>
            }
          />
        )}
      </RecordHeading>
    )
  // Whoever signs reads the paper first, and nobody is offered a change meanwhile. Afterwards its dispatch counts.
  const paper = !erased && <Preview record={record} values={{}} />
  return (
    <RecordFrame
      {...props}
      sections={frozen || editing ? [section] : []}
      origin={origin}
      stages={<Steps {...props} actions={deletion.actions} />}
    >
      {deletion.dialog}
      {!frozen && paper}
      {record.values.SoDi !== null && <DispatchCard record={record} readOnly={readOnly} />}
      <Fields {...props} section={section} />
      {files}
      {frozen && paper}
    </RecordFrame>
  )
}

function Origin({ record }: { record: Rec }) {
  const { t, label } = useWords(recordTexts)
  const [origin] = useLinks(record.collection, record.id).data?.origins ?? []
  if (origin === undefined) return null
  const task = origin.record
  return (
    <>
      {` · ${label(origin.label)} `}
      {task ? (
        <Link to={paths.record(task.collection, task.id)}>{task.code || captionOf(task, t)}</Link>
      ) : (
        t('links.gone')
      )}
    </>
  )
}

function Steps({ readOnly, actions, ...props }: Props & { actions: Action[] }) {
  const { record } = props
  const { t } = useWords(outgoingTexts)
  const { take, asking } = useTakeStep(props)
  const word = useOpenInWord()
  const open = useMutation({ mutationFn: () => word.open(record) })
  const external = useNumberedElsewhere(record)
  const offered = ((readOnly ? [] : record.moves) ?? []).filter(({ id }) => !(external && id === 'issue')) as Move[]
  const isNext = ({ id, next }: Move) => (id === 'record' ? external : next === true && id !== 'return')
  // Only a number that was typed can be corrected without a duplicate.
  const typed = !readOnly && record.steps?.some(({ move }) => move === 'record') === true
  return (
    <>
      <InHeading>
        <StepButtons moves={offered.map((move) => ({ ...move, next: isNext(move) }))} take={take} last={actions} />
      </InHeading>
      <Stages record={record}>
        {typed && <RenumberButton {...props} />}
        {word.allowed && (record.erased?.length ?? 0) === 0 && (
          <Button variant="default" onClick={() => open.mutate()}>
            {t('outgoing.openInWord')}
          </Button>
        )}
      </Stages>
      {open.isError && <ProblemNote error={open.error} />}
      {asking}
    </>
  )
}

const facts = ['TrichYeu', 'Loai', 'NguoiKy', 'KinhGui', 'NoiNhan', 'BoPhan', 'NguoiSoan']

function Fields({ schema, collection, record, section }: Props & { section: Section }) {
  const dispatch = collection.frozen?.except.filter((name) => name !== 'LyDo') ?? []
  const filled = [...facts, ...dispatch].filter((name) => !isEmpty(record.values[name]))
  return (
    <EditableFacts section={section}>
      {filled
        .flatMap((name) => findField(collection, name) ?? [])
        .map((field) => (
          <Fact key={field.name} schema={schema} field={field} record={record} flags={[]} />
        ))}
    </EditableFacts>
  )
}
