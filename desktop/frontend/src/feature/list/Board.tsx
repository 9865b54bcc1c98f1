// A list as one column for each status. Dropping a card on a column takes the step that leads there.
import { Button } from '@mantine/core'
import { useQueries, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useReadOnly } from '../../base/api/queries'
import { shownValue } from '../record/shownValue'
import type { CollectionProps, Move, Rec, Search } from '../../base/api/types'
import { Link, navigate, paths } from '../../base/ui/router'
import { valueText } from '../fields/FieldValue'
import { useWords } from '../../base/i18n'
import { useTakeStep } from '../record/NextSteps'
import { rowSteps, useOutstanding } from '../record/Outstanding'
import { useRecordTitle } from '../record/RecordFrame'
import { findField, shownCode } from '../../base/schema/fields'
import { toSearch, type ListState } from '../../base/schema/search'
import { Chip, ProgressChip } from '../../base/ui/Chip'
import { ProblemNote } from '../../base/ui/ProblemNote'
import css from './list.module.css'
import { dotted } from '../../base/format/text'
import { fieldsTexts } from '../fields/texts'
import { statusesOf } from './statuses'
import { listTexts } from './texts'

const cardsInColumn = 20

type Props = CollectionProps & {
  state: ListState
  set: (change: Partial<ListState>) => void
  total: number
  onOpen: (id: string) => void
}

export function Board({ schema, collection, state, set, total, onOpen }: Props) {
  const { t, label } = useWords(listTexts)
  const api = useApi()
  const status = collection.status ?? ''
  const whole = toSearch(collection, state)
  const statuses = statusesOf(schema, collection).filter(({ code }) => code === (whole.status ?? code))
  const columns = useQueries({
    queries: statuses.map(({ code }) => {
      const search: Search = {
        ...whole,
        limit: cardsInColumn,
        progress: true,
        tasks: true,
        status: code,
      }
      return {
        queryKey: ['records', collection.id, 'search', search],
        queryFn: () => api.search(collection.id, search),
      }
    }),
  })
  const elsewhere =
    total -
    columns.reduce((sum, { data, isFetching }) => sum + (data === undefined || isFetching ? total : data.total), 0)
  const drag = useDrag({ schema, collection })
  return (
    <>
      {drag.asking}
      {elsewhere > 0 && <p className={css.hint}>{t('views.noStatus', { total: elsewhere })}</p>}
      <div className={css.board}>
        {statuses.map(({ code, label: name }, i) => {
          const { data, error } = columns[i] ?? {}
          // No card can be dropped on a status that is only derived.
          if (code.startsWith('_') && !data?.total) return null
          return (
            <section key={code} className={css.column} data-column={code} data-count={data?.total} {...drag.onto(code)}>
              <h2>
                {label(name)} <span>{data?.total}</span>
              </h2>
              {error && <ProblemNote error={error} />}
              {data?.items.map((record) => (
                <Link
                  key={record.id}
                  to={paths.record(collection.id, record.id)}
                  className={css.card}
                  data-row={record.id}
                  onClick={() => onOpen(record.id)}
                  {...drag.of(record)}
                >
                  <Card schema={schema} collection={collection} record={record} />
                </Link>
              ))}
              {data !== undefined && data.total > data.items.length && (
                <Button
                  variant="default"
                  onClick={() => set({ view: 'list', conditions: { ...state.conditions, [status]: { eq: code } } })}
                >
                  {t('views.more', { total: data.total })}
                </Button>
              )}
            </section>
          )
        })}
      </div>
    </>
  )
}

/** The node says which steps the dragged record can take, and only their columns accept it. */
function useDrag({ schema, collection }: CollectionProps) {
  const api = useApi()
  const readOnly = useReadOnly(collection)
  const [record, setRecord] = useState<Pick<Rec, 'collection' | 'id' | 'version' | 'task'>>({
    collection: collection.id,
    id: '',
    version: '',
  })
  const [dragging, setDragging] = useState(false)
  const read = useQuery({
    queryKey: ['records', collection.id, 'one', record.id],
    queryFn: () => api.record(collection.id, record.id),
    enabled: dragging,
  })
  const { take, asking } = useTakeStep({ schema, collection, record, task: record.task })
  const of = (card: Rec) => ({
    draggable: !readOnly,
    onDragStart: () => {
      setRecord(card)
      setDragging(true)
    },
    onDragEnd: () => setDragging(false),
  })
  const onto = (status: string) => {
    const move = (read.data?.moves as Move[] | undefined)?.find(({ id }) =>
      collection.moves.some((known) => known.id === id && known.to === status),
    )
    if (!dragging || move === undefined) return {}
    const accept = (event: { preventDefault: () => void }) => event.preventDefault()
    const onDrop: typeof accept = (event) => {
      accept(event)
      if (record.task && rowSteps(record.task, [move]).length === 0) navigate(paths.record(collection.id, record.id))
      else take(move)
    }
    return { 'data-target': true, onDragEnter: accept, onDragOver: accept, onDrop }
  }
  return { of, onto, asking }
}

function Card({ schema, collection, record }: CollectionProps & { record: Rec }) {
  const { t, label, language } = useWords(fieldsTexts)
  const assigned = findField(collection, collection.assigned ?? '')
  const outstanding = useOutstanding(record.task)
  const { title, subtitle } = useRecordTitle({ collection, record })
  const holder =
    record.secret !== true && assigned && valueText(schema, assigned, shownValue(schema, record, assigned), language, t)
  return (
    <>
      <p>{dotted(title, subtitle)}</p>
      <small>{dotted(record.commune, holder, shownCode(collection, record))}</small>
      {outstanding !== '' && (
        <span className={css.amiss} data-outstanding>
          {outstanding}
        </span>
      )}
      <span>
        {record.due !== undefined && <Chip tone={record.due.late ? 'bad' : 'plain'}>{label(record.due)}</Chip>}{' '}
        <ProgressChip progress={record.progress} />
      </span>
    </>
  )
}
