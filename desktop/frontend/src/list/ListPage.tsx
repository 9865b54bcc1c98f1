// The list of one collection: found, filtered, sorted and paged by the node.
import { Button } from '@mantine/core'
import { useEffect, useRef } from 'react'
import { useDeletedPage, useReadOnly, useSearchPage } from '../api/queries'
import type { DeletedPage, Page, Values } from '../api/types'
import { navigate, paths } from '../app/router'
import { useShortcuts } from '../app/shortcuts'
import { showCount } from '../format/number'
import { showMoment } from '../format/time'
import { useWords } from '../i18n'
import { Urgent } from '../kpi/Urgent'
import type { CollectionProps } from '../record/RecordPage'
import { fromTyped, linksTo, listOf, toTyped } from '../schema/fields'
import { firstState, isNarrowed, pageSize, toSearch, type ListState } from '../schema/search'
import { valueText } from '../fields/FieldValue'
import { ListFiles } from '../sheets/Export'
import { ExportDeleted } from '../sheets/ExportDeleted'
import { Heading } from '../ui/Heading'
import { Icon } from '../ui/icons'
import { ProblemNote } from '../ui/ProblemNote'
import { Reading } from '../ui/Reading'
import { Board } from './Board'
import { DeletedTable } from './DeletedTable'
import { FilterBar } from './FilterBar'
import css from './list.module.css'
import { useListMemory, useListState } from './memory'
import { Pager } from './Pager'
import { RecordTable } from './RecordTable'
import { Register } from './Register'
import { ViewBar } from './ViewBar'

export function ListPage({ schema, collection }: CollectionProps) {
  const { label } = useWords()
  const { state, set, reset } = useListState(collection)
  const view = state.deleted ? null : state.view
  const progress = linksTo(schema, collection.id).length > 0
  const shown = useSearchPage(
    collection.id,
    { ...toSearch(collection, state), ...(progress ? { progress } : {}) },
    !state.deleted,
  )
  const deleted = useDeletedPage(collection.id, state.cursors.at(-1), state.deleted)
  const page = state.deleted ? deleted : shown
  const { markOpened, takeOpened } = useListMemory()
  const readOnly = useReadOnly(collection)
  // What needs an origin is made on the origin's page.
  const mayCreate = !readOnly && !collection.fields.some(({ link, required }) => required && link !== undefined)
  const table = useRef<HTMLDivElement>(null)
  const create = () => navigate(paths.new(collection.id))
  const move = (step: number) => focusRow(table.current, step)
  const turn = (cursors: string[] | null) => {
    if (cursors !== null) set({ cursors })
    table.current?.scrollTo(0, 0)
  }
  const { back, forth } = turns(state, page.data)
  useShortcuts({
    j: () => move(1),
    k: () => move(-1),
    ArrowDown: () => move(1),
    ArrowUp: () => move(-1),
    '[': () => turn(back),
    ']': () => turn(forth),
    ...(mayCreate ? { n: create } : {}),
  })
  useReturnToRow(table, takeOpened, page.data !== undefined)
  return (
    <div className={css.page}>
      <div className={css.head}>
        <Heading document={label(collection.label)}>{label(collection.label)}</Heading>
        {page.data !== undefined && <Totals page={page.data} />}
        {state.deleted ? (
          <ExportDeleted schema={schema} collection={collection} />
        ) : (
          <ListFiles collection={collection} search={toSearch(collection, state)} printed={view === 'register'} />
        )}
        {mayCreate && <NewButton create={create} />}
      </div>
      {!state.deleted && collection.place === undefined && (
        <ViewBar schema={schema} collection={collection} state={state} set={set} />
      )}
      <FilterBar schema={schema} collection={collection} state={state} set={set} reset={reset} toRows={() => move(1)} />
      {page.isError && <ProblemNote error={page.error} />}
      <div ref={table} className={css.scroll}>
        {collection.urgent !== undefined && view === 'list' && !isNarrowed(state) && state.cursors.length === 0 && (
          <Urgent collection={collection.id} />
        )}
        {page.data === undefined && !page.isError && <Reading />}
        {page.data !== undefined && view === 'board' && (
          <Board
            schema={schema}
            collection={collection}
            state={state}
            set={set}
            total={page.data.total}
            onOpen={markOpened}
          />
        )}
        {page.data !== undefined && view === 'register' && (
          <Register schema={schema} collection={collection} records={page.data.items} />
        )}
        {page.data !== undefined && view === 'list' && (
          <RecordTable
            schema={schema}
            collection={collection}
            records={page.data.items}
            state={state}
            sortBy={(sort) => set({ sort })}
            onOpen={markOpened}
          />
        )}
        {page.data !== undefined && state.deleted && (
          <DeletedTable
            schema={schema}
            collection={collection}
            records={page.data.items}
            readOnly={readOnly}
            onOpen={markOpened}
          />
        )}
        {page.data?.items.length === 0 && (
          <Nothing
            schema={schema}
            collection={collection}
            state={state}
            searchAll={() => set({ ...firstState(collection), text: state.text })}
          />
        )}
        {page.data !== undefined &&
          page.data.total > 0 &&
          !isNarrowed(state) &&
          (collection.defaults?.length ?? 0) > 1 && <Defaults schema={schema} collection={collection} />}
      </div>
      {page.data !== undefined && view !== 'board' && (
        <Pager
          from={state.cursors.length * pageSize}
          count={page.data.items.length}
          total={page.data.total}
          back={back}
          forth={forth}
          turn={turn}
        />
      )}
    </div>
  )
}

/** The cursors of the page before and after; null where there is none. */
function turns(state: ListState, page: Page | DeletedPage | undefined) {
  const back = state.cursors.length === 0 ? null : state.cursors.slice(0, -1)
  const next = page?.next ?? null
  return { back, forth: next === null || next === '' ? null : [...state.cursors, next] }
}

function focusRow(table: HTMLElement | null, step: number) {
  const rows = Array.from(table?.querySelectorAll<HTMLElement>('[data-row]') ?? [])
  const now = rows.findIndex((row) => row === document.activeElement)
  const to = now === -1 ? (step > 0 ? 0 : rows.length - 1) : Math.min(Math.max(now + step, 0), rows.length - 1)
  rows[to]?.focus()
}

/** Back from a record, the focus is on its row again. */
function useReturnToRow(table: { current: HTMLElement | null }, takeOpened: () => string | null, ready: boolean) {
  useEffect(() => {
    const id = ready ? takeOpened() : null
    if (id === null) return
    const rows = table.current?.querySelectorAll<HTMLElement>('[data-row]') ?? []
    Array.from(rows)
      .find((row) => row.dataset.row === id)
      ?.focus()
  }, [ready, table, takeOpened])
}

function Totals({ page }: { page: Page | DeletedPage }) {
  const { t, language } = useWords()
  return (
    <span className={css.totals} data-total={page.total}>
      {'as_of_ms' in page
        ? `${t('list.total', { total: showCount(page.total, language) })} · ${t('list.asOf', { at: showMoment(page.as_of_ms) })}`
        : t('deleted.total', { total: showCount(page.total, language) })}
    </span>
  )
}

function NewButton({ create }: { create: () => void }) {
  const { t } = useWords()
  return (
    <Button onClick={create} leftSection={<Icon name="plus" />} rightSection={<kbd>n</kbd>} aria-keyshortcuts="n">
      {t('list.new')}
    </Button>
  )
}

/** What holds until the office has set its own. */
function Defaults({ schema, collection }: CollectionProps) {
  const { t, label, language } = useWords()
  const defaults = (collection.defaults ?? []) as Values[]
  if (defaults.length > 1) return <DefaultsTable schema={schema} collection={collection} rows={defaults} />
  return defaults.map((values, i) => (
    <p key={i}>
      {t('list.defaults')}{' '}
      {collection.fields
        .filter(({ name }) => values[name] !== undefined)
        .map((field) => `${label(field.label)}: ${valueText(schema, field, values[field.name], language, t) ?? ''}`)
        .join(' · ')}
    </p>
  ))
}

function DefaultsTable({ schema, collection, rows }: CollectionProps & { rows: Values[] }) {
  const { t, label, language } = useWords()
  const fields = collection.fields.filter(({ name }) => rows.some((row) => row[name] !== undefined))
  // Packs share settings, and a row may be about a register that this pack lacks.
  const applies = (row: Values) =>
    fields.every(
      (field) =>
        fromTyped(field, listOf(schema, field), toTyped(field, row[field.name])).complaint?.kind !== 'notInList',
    )
  return (
    <table className={css.defaults}>
      <caption>
        {t('list.defaults')} {collection.source}
      </caption>
      <thead>
        <tr>
          {fields.map((field) => (
            <th key={field.name}>{label(field.label)}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.filter(applies).map((row, i) => (
          <tr key={i}>
            {fields.map((field) => (
              <td key={field.name}>{valueText(schema, field, row[field.name], language, t) ?? '–'}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function Nothing({
  schema,
  collection,
  state,
  searchAll,
}: CollectionProps & { state: ListState; searchAll: () => void }) {
  const { t } = useWords()
  const narrowed = isNarrowed(state)
  if (state.deleted)
    return (
      <div className={css.nothing}>
        <strong>{t('deleted.none')}</strong>
      </div>
    )
  return (
    <div className={css.nothing}>
      <strong>{narrowed ? t('list.none') : t('list.noneYet')}</strong>
      {narrowed && <p>{t('list.noneHint')}</p>}
      {state.text !== '' && isNarrowed({ ...state, text: '' }) && (
        <Button variant="default" data-search-all onClick={searchAll}>
          {t('reception.searchAll', { text: state.text })}
        </Button>
      )}
      {!narrowed && <Defaults schema={schema} collection={collection} />}
    </div>
  )
}
