// The controls above a list: its tabs, at a province the commune, and one button for all other filters.
import { Button, Checkbox, NativeSelect, Select } from '@mantine/core'
import { useState, type ReactNode } from 'react'
import { SuggestionMark } from '../../office/suggest/Suggested'
import { useAtProvince, useWithheld } from '../../base/api/queries'
import type { CollectionProps } from '../../base/api/types'
import { useAtCentre } from '../network/level'
import { useWords } from '../../base/i18n'
import { useSuccessors } from '../network/useJoined'
import { findField } from '../../base/schema/fields'
import {
  countFilters,
  isNarrowed,
  tabOf,
  toSearch,
  type ListState,
  type QuickFilter,
  type Tab,
} from '../../base/schema/search'
import { Icon } from '../../base/ui/icons'
import { useTicks } from '../../base/ui/Tick'
import type { Counts } from './counts'
import { FieldFilter } from './FieldFilter'
import css from './list.module.css'
import { TabBar, Tabs } from '../../base/ui/Tabs'
import { todayTexts } from '../../office/reception/today/texts'
import { suggestTexts } from '../../office/suggest/texts'
import { listTexts } from './texts'

type Props = CollectionProps & {
  state: ListState
  set: (change: Partial<ListState>) => void
  reset: () => void
  counts: Counts
  /** What stands before the tabs. */
  children?: ReactNode
}

export function FilterBar(props: Props) {
  const { collection, state } = props
  const { t, label } = useWords(listTexts, suggestTexts)
  const atProvince = useAtProvince()
  const hasCommunes = !useAtCentre() && atProvince && collection.place === undefined
  const filters = countFilters(state)
  const [unfolded, setUnfolded] = useState(filters > 0 && state.understood === undefined)
  const narrowing = (
    <>
      {hasCommunes && !state.deleted && <CommuneFilter {...props} />}
      <Button
        variant="subtle"
        rightSection={<Icon name={unfolded ? 'up' : 'down'} size={12} />}
        aria-expanded={unfolded}
        onClick={() => setUnfolded(!unfolded)}
      >
        {t('list.filters')}
        {filters > 0 && ` (${filters})`}
      </Button>
    </>
  )
  return (
    <div role="search" className={css.filters}>
      <TabBar end={narrowing}>
        {props.children}
        {!state.deleted && <WorkTabs {...props} atProvince={atProvince} />}
      </TabBar>
      {state.understood !== undefined && (
        <p data-understood>
          <SuggestionMark /> {t('ai.understood')}: <b>{label(state.understood)}</b>
        </p>
      )}
      {unfolded && (
        <div className={css.panel}>
          <Toggles {...props} atProvince={atProvince} />
          {!state.deleted && <Conditions {...props} atProvince={atProvince} />}
        </div>
      )}
    </div>
  )
}

/** A province's officers hold none of the communes' work, and all that they see has been delivered. */
type PartProps = Props & { atProvince: boolean }

function WorkTabs({ collection, state, set, counts, atProvince }: PartProps) {
  const { t } = useWords(listTexts)
  const tabs: Tab[] = [
    ...(collection.due === undefined ? [] : (['open'] as const)),
    ...(collection.assigned === undefined || atProvince || collection.place !== undefined ? [] : (['mine'] as const)),
    'all',
  ]
  if (tabs.length === 1) return null
  const chosen = tabOf(collection, state)
  return (
    <Tabs
      name={t('list.tabs')}
      options={tabs}
      chosen={chosen}
      words={(tab) => t(`list.tab.${tab}`)}
      count={(tab) => (tab === 'all' ? undefined : counts[tab])}
      choose={(tab) => set({ tab })}
    />
  )
}

function CommuneFilter({ state, set }: Props) {
  const { t } = useWords(listTexts)
  const communes = useSuccessors()
  return (
    <Select
      className={css.commune}
      aria-label={t('list.commune')}
      placeholder={t('list.allCommunes')}
      searchable
      openOnFocus={false}
      clearable
      data={communes.map(({ code, name }) => ({ value: code, label: name }))}
      value={state.commune}
      onChange={(commune) => set({ commune })}
    />
  )
}

function Toggles({ collection, state, set, reset, atProvince }: PartProps) {
  const { t } = useWords(listTexts, todayTexts)
  const quick: Exclude<QuickFilter, 'open'>[] = [
    ...(collection.due === undefined ? [] : (['overdue'] as const)),
    'conflicted',
    'flagged',
  ]
  const hasBoard = findField(collection, collection.status ?? '')?.filter === true
  const toggle = (name: string, on: boolean, change: Partial<ListState>) => (
    <Checkbox key={name} label={name} checked={on} onChange={() => set(change)} />
  )
  const seesDeleted = !useWithheld(collection.id, 'deleted')
  const concerning = state.whose === 'concerning'
  return (
    <div className={css.bar}>
      <div className={css.bar} role="group" aria-label={t('list.quick')}>
        {!state.deleted &&
          quick.map((filter) => {
            const others = state.quick.filter((other) => other !== filter)
            const on = others.length < state.quick.length
            return toggle(t(`list.${filter}`), on, { quick: on ? others : [...others, filter] })
          })}
        {!state.deleted &&
          !atProvince &&
          collection.assigned !== undefined &&
          toggle(t('whose.concerning'), concerning, { whose: concerning ? null : 'concerning' })}
        {(seesDeleted || state.deleted) && toggle(t('deleted.filter'), state.deleted, { deleted: !state.deleted })}
      </div>
      {!state.deleted && collection.place === undefined && (
        <Tabs<ListState['view']>
          name={t('views.label')}
          options={hasBoard ? ['list', 'board', 'register'] : ['list', 'register']}
          chosen={state.view}
          words={(view) => t(`views.${view}`)}
          choose={(view) => set({ view })}
        />
      )}
      {isNarrowed(state) && (
        <Button variant="subtle" onClick={reset}>
          {t('list.clear')}
        </Button>
      )}
    </div>
  )
}

function Conditions({ schema, collection, state, set, atProvince }: PartProps) {
  const { t, label } = useWords(listTexts)
  const ticks = useTicks()
  const sort = toSearch(collection, state).sort ?? collection.sort
  const orders = collection.fields
    .filter(({ sortable }) => sortable)
    .flatMap((field) => [false, true].map((desc) => ({ field, desc, value: `${field.name} ${String(desc)}` })))
    .filter(({ desc }) => !desc || state.view !== 'register')
  return (
    <div className={css.fieldFilters}>
      <NativeSelect
        label={t('list.sort')}
        data={orders.map(({ field, desc, value }) => ({
          value,
          label: t(desc ? 'list.descending' : 'list.ascending', { field: label(field.label) }),
        }))}
        value={`${sort.field} ${String(sort.desc)}`}
        onChange={({ currentTarget }) => {
          const order = orders[currentTarget.selectedIndex]
          if (order !== undefined) set({ sort: { field: order.field.name, desc: order.desc } })
        }}
      />
      {!atProvince && (
        <Select
          clearable
          label={t('tick.title')}
          placeholder={t('list.any')}
          data={ticks.map((value) => ({ value, label: t(`tick.${value}`) }))}
          value={state.tick}
          onChange={(value) => set({ tick: ticks.find((known) => known === value) ?? null })}
        />
      )}
      {collection.fields
        .filter((field) => field.filter && field.link === undefined)
        .map((field) => (
          <FieldFilter
            key={field.name}
            schema={schema}
            field={field}
            condition={state.conditions[field.name] ?? {}}
            set={(condition) => set({ conditions: { ...state.conditions, [field.name]: condition } })}
          />
        ))}
    </div>
  )
}
