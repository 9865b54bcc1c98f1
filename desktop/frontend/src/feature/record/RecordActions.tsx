// The buttons in a record's heading, alike in every register: a menu, and last the next step.
import { Button } from '@mantine/core'
import { useEffect, useState } from 'react'
import type { CollectionProps, Move, Rec } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { findField, listOf, nextStatuses } from '../../base/schema/fields'
import { focusHeading, whenUncovered } from '../../base/ui/focus'
import { MoreMenu, type Action } from '../../base/ui/MoreMenu'
import { InHeading } from '../../base/ui/Page'
import { codeText } from '../fields/FieldValue'
import { useDeletion } from './Deletion'
import { useIsEditing } from './Editing'
import { FirstDueDialog } from './FirstDueDialog'
import { singleClick, useTakeStep } from './NextSteps'
import { useTakeBack } from './TakeBack'
import { recordTexts } from './texts'

type Props = { moves: Move[]; take: (move: Move) => void }

/** The steps that few records take. They stand last in the menu. */
const rareMoves = ['assign-by-field', 'extend', 'request-extension', 'refuse', 'withdraw', 'stop']

/** `first` and `last` stand in the menu before and after the other steps. */
export function StepButtons({ moves, take, first = [], last = [] }: Props & { first?: Action[]; last?: Action[] }) {
  const { label } = useWords()
  const editing = useIsEditing() // Then saving is the page's main step.
  const next = moves.find((move) => move.next === true)
  // A step may take away the button that was pressed, and the focus with it.
  useEffect(() => whenUncovered(() => document.activeElement === document.body && focusHeading()), [next?.id])
  const others = moves
    .filter((move) => move !== next)
    .sort((a, b) => Number(rareMoves.includes(a.id)) - Number(rareMoves.includes(b.id)))
    .map((move) => ({ label: label(move.label), run: () => take(move), move: move.id }))
  return (
    <>
      <MoreMenu actions={[...first, ...others, ...last]} />
      {next !== undefined && !editing && (
        <Button data-move={next.id} onClick={singleClick(() => take(next))}>
          {label(next.label)}
        </Button>
      )}
    </>
  )
}

export function RecordActions({ record, ...steps }: Props & { record: Rec }) {
  const deletion = useDeletion(record)
  const takeBack = useTakeBack(record)
  const { t } = useWords(recordTexts)
  const [corrects, setCorrects] = useState(false)
  const byTerm = record.first_due_by_term_ms
  const correction = byTerm === undefined ? [] : [{ label: t('correction.byTerm'), run: () => setCorrects(true) }]
  return (
    <>
      <StepButtons
        {...steps}
        first={takeBack.title === null ? [] : [{ label: takeBack.title, run: takeBack.ask }]}
        last={[...correction, ...deletion.actions]}
      />
      {takeBack.dialog}
      {corrects && byTerm !== undefined && (
        <FirstDueDialog record={record} dueMs={byTerm} close={() => setCorrects(false)} />
      )}
      {deletion.dialog}
    </>
  )
}

/** For a register without a page of its own. Why a step failed is told where this is drawn. */
export function NextSteps(props: CollectionProps & { record: Rec }) {
  const { take, asking } = useTakeStep(props)
  const statusMoves = useStatusMoves(props)
  return (
    <>
      <InHeading>
        <RecordActions
          record={props.record}
          moves={[...((props.record.moves ?? []) as Move[]), ...statusMoves]}
          take={take}
        />
      </InHeading>
      {asking}
    </>
  )
}

/**
 * A register without steps gets one for each status that may follow, or one that asks where it names no order.
 * A certification's only step is to name who has signed it.
 */
function useStatusMoves({ schema, collection, record }: CollectionProps & { record: Rec }): Move[] {
  const { t, language } = useWords(recordTexts)
  const field = findField(collection, collection.status ?? '')
  const change = (text: string) => ({
    id: '',
    label: { vi: text, en: text },
    asks: [],
    offers: [],
    values: {},
    slip: '',
  })
  const signer = collection.copies?.signer
  if (signer !== undefined && record.values[signer] === null)
    return [{ ...change(t('record.nameSigner')), asks: [signer], next: true }]
  if (field === undefined || collection.moves.length > 0) return []
  const codes = nextStatuses(collection, record.values[field.name])
  if (codes === null) return [{ ...change(t('status.move')), asks: [field.name], next: true }]
  return codes.map((code, i) => ({
    ...change(t('status.to', { status: codeText(listOf(schema, field), code, language) })),
    values: { [field.name]: code },
    next: i === 0,
  }))
}
