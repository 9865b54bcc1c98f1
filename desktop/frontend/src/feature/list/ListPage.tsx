// The list of one register. The node searches, filters, sorts and pages it.
import { Button } from '@mantine/core'
import { useDeferredValue, useEffect, useLayoutEffect, useRef, useState, type RefObject } from 'react'
import { useAtProvince, useDeletedPage, useReadOnly, useSearchPage } from '../../base/api/queries'
import type { Collection, CollectionProps, DeletedPage, Page as Found, Rec, Search } from '../../base/api/types'
import { useFirstAnswers } from '../../base/api/settled'
import { navigate, paths } from '../../base/ui/router'
import { useShortcuts } from '../../base/ui/shortcuts'
import { EmptyListOffer, listFilledBy, useIsEmptyList } from '../fields/FillList'
import { useAtCentre } from '../network/level'
import { conclusions } from '../record/conclusions'
import { showCount } from '../../base/format/number'
import { CommunesBehind } from '../../office/registers/definitions/CommunesBehind'
import { benefitsFirstTexts } from '../../office/people/benefits/texts.first'
import { MakeButton } from '../../office/people/handouts/MakeButton'
import { HouseholdTabs } from '../../office/people/households/HouseholdTabs'
import { isHouseholdRegister } from '../../office/people/households/registers'
import { useSeesResidents } from '../../office/people/households/rights'
import { SourceLine } from '../../office/people/residents/SourceLine'
import { useWords } from '../../base/i18n'
import { HamletsNote } from '../../office/mergers/HamletsNote'
import { StalledSeries } from '../../office/documents/numbering/Notes'
import { incoming } from '../../office/documents/numbering/doubts'
import { DropOnList } from '../../office/documents/pdftext/dropped'
import { Arrivals } from '../../office/documents/dispatch/Arrivals'
import { IssueButton } from '../../office/documents/dispatch/IssueButton'
import { provinceDocuments } from '../../office/documents/dispatch/queries'
import { outgoing } from '../../office/documents/outgoing/proposals'
import { DirectionSwitch } from '../../office/documents/outgoing/DirectionSwitch'
import { findField, linksTo } from '../../base/schema/fields'
import { firstState, isNarrowed, pageSize, tabOf, toSearch, type ListState } from '../../base/schema/search'
import { ExportDeleted } from '../../office/exports/ExportDeleted'
import { Note } from '../../base/ui/Note'
import { Loaded, Page } from '../../base/ui/Page'
import { Reading } from '../../base/ui/Reading'
import { focusRow, useRowKeys } from '../../base/ui/Table'
import { lazyComponent } from '../../base/loading'
import { useCounts, type Counts } from './counts'
import { withDerivedFields, withDerivedValues } from './derived'
import { FilterBar } from './FilterBar'
import css from './list.module.css'
import { ListMenu } from './ListMenu'
import { useListMemory } from './memory'
import { Pager } from './Pager'
import { RecordTable } from './RecordTable'
import { SearchBox } from './SearchBox'
import { RegisterView } from './Register'
import { SelectionBar } from '../../office/registers/batch/SelectionBar'
import { BookButton } from '../../office/registers/books/BookLock'
import { receives } from '../../office/dossiers/reception/state'
import { listTexts } from './texts'
import { useListState } from './useListState'

const Board = lazyComponent(() => import('./Board'), 'Board')
const DeletedTable = lazyComponent(() => import('./DeletedTable'), 'DeletedTable')

export function ListPage({ schema, collection }: CollectionProps) {
  const { t, label } = useWords(listTexts, benefitsFirstTexts)
  const ofHouseholds = useSeesResidents() && isHouseholdRegister(collection.id)
  const pack = { schema, collection }
  const { state, set, select, reset } = useListState(collection)
  const { selected } = state
  // A province learns the name of a commune's officer only from a record's task.
  const namesHolders = useAtProvince() && collection.assigned !== undefined
  const search: Search = {
    ...toSearch(collection, state),
    ...(linksTo(schema, collection.id).length > 0 ? { progress: true } : {}),
    ...(collection.due !== undefined || collection.id === outgoing || namesHolders ? { tasks: true } : {}),
    ...(collection.derived_fields && { derived: true }),
  }
  const { found, records, isPending } = useRecords(collection, state, search)
  const deleted = useDeletedPage(collection.id, state.cursors.at(-1), state.deleted)
  const query = state.deleted ? deleted : found
  const tally = state.deleted ? undefined : found.data?.tally
  const listed = withDerivedFields(collection, state, tally)
  const isRead = useFirstAnswers()
  const { markOpened, takeOpened } = useListMemory()
  const readOnly = useReadOnly(collection)
  // What needs an origin is made on the origin's page.
  const mayCreate =
    !readOnly &&
    collection.retired !== true &&
    !collection.fields.some(({ link, required }) => required && link !== undefined)
  const from = collection.id
  const create = () => navigate(paths.new(collection.id))
  const rows = useRef<HTMLDivElement>(null)
  useShortcuts({ ...useRowKeys(rows), ...(mayCreate ? { n: create } : {}) })
  // When the rows arrive, those that fit on the screen are painted first. The others and the counts follow.
  const whole = useDeferredValue(isRead && query.data !== undefined)
  const counts = useCounts(collection, state, whole)
  useReturnToRow(rows, takeOpened, whole)

  const draw = (page: Found | DeletedPage) => {
    if (!isRead) return <Reading />
    const isTable = !state.deleted && state.view === 'list'
    const isEmptied = (isTable ? records : page.items).length === 0 && state.cursors.length > 0 && !page.next
    const goBack =
      isEmptied && ((isTable ? isPending : query.isPlaceholderData) ? <Reading /> : <GoBack state={state} set={set} />)
    // The table goes back by itself, once it holds no row's place any more.
    if (isEmptied && !isTable) return goBack
    const footer = page.total > 0 && !isEmptied && <Footer page={page} state={state} set={set} />
    const shared = { ...pack, records: page.items, listed: JSON.stringify(search), onOpen: markOpened, footer }
    if (state.deleted) return <DeletedTable {...shared} readOnly={readOnly} />
    if (state.view === 'board')
      return <Board {...pack} state={state} set={set} total={page.total} onOpen={markOpened} />
    if (state.view === 'register')
      return (
        <>
          <div className={css.sheet}>
            <RegisterView collection={collection} search={search} skipped={state.cursors.length * pageSize} />
          </div>
          {footer}
        </>
      )
    return (
      <RecordTable
        {...shared}
        whole={whole}
        collection={listed}
        records={records.map((record) => withDerivedValues(record, t('list.unknown')))}
        sort={search.sort ?? collection.sort}
        selection={{ selected, select }}
        onSort={(sort) => set({ sort })}
        empty={goBack || <Nothing collection={collection} state={state} set={set} hasAny={(counts.all ?? 0) > 0} />}
      />
    )
  }
  return (
    <Page
      title={ofHouseholds ? t('benefits.menu') : label(collection.label)}
      tabTitle={label(collection.label)}
      width="full"
      back={collection.place === 'settings' ? { to: paths.settings, label: t('other.settings') } : undefined}
      lead={
        state.deleted
          ? t('deleted.order')
          : (collection.due !== undefined || state.cursors.length > 0) && (
              <Attention counts={counts} page={state.cursors.length + 1} />
            )
      }
      search={
        !state.deleted && (
          <SearchBox text={state.text} onText={(text) => set({ text })} toRows={() => focusRow(rows.current, 1)} />
        )
      }
      actions={
        <>
          <BookButton collection={collection} />
          {state.deleted ? <ExportDeleted {...pack} /> : selected.length === 0 && <ListMenu {...pack} state={state} />}
          {collection.id === provinceDocuments && <IssueButton {...pack} />}
          {mayCreate && !state.deleted && (from === 'households' || from === 'residents') && (
            <MakeButton list={{ from, search, only: selected }} n={selected.length || (found.data?.total ?? 0)} />
          )}
          {mayCreate && (
            <Button onClick={create} rightSection={<kbd aria-hidden>n</kbd>} aria-keyshortcuts="n">
              {t(receives(collection) ? 'list.receive' : 'list.new')}
            </Button>
          )}
        </>
      }
    >
      {collection.id === incoming && mayCreate && <DropOnList />}
      <FilterBar
        {...pack}
        {...{ state, set, reset, counts, tally }}
        collection={listed}
        records={found.data?.items ?? []}
        total={query.isPlaceholderData ? undefined : query.data?.total}
      >
        <DirectionSwitch {...pack} />
        {ofHouseholds && <HouseholdTabs chosen={collection.id} text={state.text} />}
      </FilterBar>
      <SourceLine collection={collection.id} />
      {collection.retired === true && <Note tone="plain">{t('definitions.retiredNote')}</Note>}
      {collection.consecutive !== undefined && <StalledSeries collection={collection} />}
      {collection.id === incoming && isRead && found.data && <Arrivals inSight={records.slice(0, firstScreen)} />}
      {collection.id.startsWith('tinh_') && <CommunesBehind register={collection.id} />}
      {collection.id === 'hamlets' && <HamletsNote schema={pack.schema} />}
      <EmptyListOffer list={listFilledBy(collection.id) ?? null} />
      <div ref={rows} className={css.rows} data-total={query.data?.total}>
        <Loaded<Found | DeletedPage> query={query}>{draw}</Loaded>
        <SelectionBar {...{ collection, selected, select, search }} total={found.data?.total ?? 0}>
          <ListMenu {...pack} state={{ ...firstState(), tab: 'all', sort: search.sort ?? null, only: selected }} />
        </SelectionBar>
      </div>
    </Page>
  )
}

/** The rows that a small laptop shows without scrolling. */
const firstScreen = 8

/**
 * Unfinished work comes by its deadline, with two exceptions. Urgent records stand at the top of the first page. Those
 * whose term is paused, and whose deadline therefore means little, stand at the end of their page.
 */
function useRecords(collection: Collection, state: ListState, search: Search) {
  const found = useSearchPage(collection.id, search, !state.deleted)
  const applies = state.sort === null && tabOf(collection, state) !== 'all' && !state.deleted
  const field = findField(collection, collection.urgent ?? '')
  const { cursor: _cursor, ...firstPage } = search
  const filters: Search['filters'] = [...(search.filters ?? []), { field: field?.name ?? '', op: 'eq', value: true }]
  const hasUrgent = applies && field?.filter === true
  const foundUrgent = useSearchPage(collection.id, { ...firstPage, filters }, hasUrgent)
  // The rows change only when both answers are there, or else the later one would move them.
  const isPending = [found, ...(hasUrgent ? [foundUrgent] : [])].some((one) => one.isPending || one.isPlaceholderData)
  const latest = { page: found.data?.items, urgent: hasUrgent ? foundUrgent.data?.items : undefined }
  const [shown, setShown] = useState({ ...latest, applies, isFirst: state.cursors.length === 0 })
  const isNew = shown.page !== latest.page || shown.urgent !== latest.urgent || shown.applies !== applies
  if (isNew && (!isPending || shown.page === undefined))
    setShown({ ...latest, applies, isFirst: state.cursors.length === 0 })

  const { page = [], urgent = [] } = shown
  if (!shown.applies) return { found, isPending, records: page }
  const isPaused = ({ values }: Rec) =>
    collection.moves.some(({ clock, to }) => clock === 'pause' && to === values[collection.status ?? ''])
  const others = page.filter(({ id }) => !urgent.some((record) => record.id === id))
  const running = others.filter((record) => !isPaused(record))
  return { found, isPending, records: [...(shown.isFirst ? urgent : []), ...running, ...others.filter(isPaused)] }
}

/** Back from a record, the focus is on its row again. */
function useReturnToRow(rows: RefObject<HTMLElement | null>, takeOpened: () => string | null, ready: boolean) {
  // It is taken when the list opens. Later it might be the row by which she is just leaving.
  const opened = useRef<string | null>(null)
  useLayoutEffect(() => {
    opened.current ??= takeOpened()
  }, [takeOpened])
  useEffect(() => {
    const id = opened.current
    if (!ready || id === null) return
    opened.current = null
    Array.from(rows.current?.querySelectorAll<HTMLElement>('[data-row]') ?? [])
      .find((row) => row.dataset.row === id)
      ?.focus()
  }, [ready, rows])
}

/** It is never empty, so that counts which arrive late take no new line above the rows. */
function Attention({ counts, page }: { counts: Counts; page: number }) {
  const { t, language } = useWords(listTexts)
  const words = (['urgent', 'overdue'] as const)
    .filter((kind) => (counts[kind] ?? 0) > 0)
    .map((kind) => t(`list.count.${kind}`, { n: showCount(counts[kind] ?? 0, language) }))
  // The pager is below the rows, and a list is found on the page on which it was left. The counts are of all pages.
  return (page > 1 ? t('list.page', { n: page }) : words.join(', ')) || '\u00a0'
}

type StateProps = { state: ListState; set: (change: Partial<ListState>) => void }

/** Stands on a page whose last row has left, and turns to the one before. */
function GoBack({ state, set }: StateProps) {
  useEffect(() => set({ cursors: state.cursors.slice(0, -1) }), [state, set])
  return <Reading />
}

function Footer({ page, state, set }: StateProps & { page: Found | DeletedPage }) {
  const { cursors } = state
  return (
    <Pager
      from={cursors.length * pageSize}
      count={page.items.length}
      total={page.total}
      back={cursors.length === 0 ? null : cursors.slice(0, -1)}
      forth={page.next === null || page.next === '' ? null : [...cursors, page.next]}
      turn={(to) => {
        if (to === null) return
        set({ cursors: to })
        document.getElementById('main')?.scrollTo(0, 0)
      }}
    />
  )
}

function Nothing({ collection, state, set, hasAny }: StateProps & { collection: Collection; hasAny: boolean }) {
  const { t } = useWords(listTexts)
  const tab = tabOf(collection, state)
  const isOffered = useIsEmptyList(listFilledBy(collection.id)) // The offer to fill it says that it is empty.
  const [atProvince, atCentre] = [useAtProvince(), useAtCentre()]
  if (!isNarrowed(state) && isOffered) return null
  const ofCommunes = atProvince && !atCentre && collection.place === undefined && collection.kept_by === undefined
  const noneYet =
    collection.id === conclusions
      ? 'list.noConclusions'
      : collection.id === 'damages'
        ? 'list.noDamages'
        : (collection.defaults ?? []).length > 0
          ? 'list.noChanges'
          : 'list.noneYet'
  if (!isNarrowed(state))
    return t(tab === 'mine' ? 'list.noneMine' : hasAny ? 'list.noneOpen' : ofCommunes ? 'list.noneSent' : noneYet)
  return (
    <div className={css.nothing}>
      <strong>{t('list.none')}</strong>
      <p>{t('list.noneHint')}</p>
      {state.text !== '' && (tab !== 'all' || isNarrowed({ ...state, text: '' })) && (
        <Button variant="default" data-search-all onClick={() => set({ ...firstState(), text: state.text })}>
          {t('reception.searchAll', { text: state.text })}
        </Button>
      )}
    </div>
  )
}
