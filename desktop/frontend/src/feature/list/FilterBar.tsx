// The controls above a list: its tabs, its view, and a line with a chip for each filter that is set.
import { Button, Popover } from '@mantine/core'
import { useEffect, useRef, useState, type ReactNode } from 'react'
import { useAtProvince } from '../../base/api/queries'
import type { CollectionProps, Page, Rec } from '../../base/api/types'
import { showCount } from '../../base/format/number'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { tabOf, type ListState, type Tab } from '../../base/schema/search'
import { Icon } from '../../base/ui/icons'
import { useShortcuts } from '../../base/ui/shortcuts'
import { TabBar, Tabs } from '../../base/ui/Tabs'
import { SuggestionMark } from '../../office/dossiers/suggest/Suggested'
import { suggestTexts } from '../../office/dossiers/suggest/texts'
import type { Counts } from './counts'
import css from './filter.module.css'
import { FilterPicker } from './FilterPicker'
import { useFilters, type Change, type ListFilter } from './filters'
import { listTexts } from './texts'
import { ViewMenu } from './ViewMenu'

type Props = CollectionProps & {
  state: ListState
  set: (change: Change) => void
  reset: () => void
  counts: Counts
  records: Rec[]
  /** How many records the list has found. Undefined while it is being read. */
  total: number | undefined
  /** Of households and residents: how many of those live here. */
  tally?: Page['tally']
  /** What stands before the tabs. */
  children?: ReactNode
}

export function FilterBar(props: Props) {
  const { schema, collection, state, set, reset, records } = props
  const { t, label } = useWords(listTexts, suggestTexts)
  const filters = useFilters(props, state)
  // Nothing else narrows the deleted records.
  const chips = filters.filter(({ id, value }) => value !== null && (!state.deleted || id === '_deleted'))
  const [picking, setPicking] = useState<{ first: string | null } | null>(null)
  const { button, thenFocus } = useFocusAfter()
  useShortcuts({ f: () => setPicking({ first: null }) })
  const close = thenFocus(() => setPicking(null))
  const pick = (change: Change) => {
    set({ deleted: false, ...change })
    close()
  }
  const add = (
    <Popover
      opened={picking !== null}
      onDismiss={() => setPicking(null)}
      position={chips.length > 0 ? 'bottom-start' : 'bottom-end'}
      offset={4}
      shadow="md"
      transitionProps={{ duration: 0 }}
      hideDetached={false}
      closeOnEscape={false}
      withinPortal={false}
    >
      <Popover.Target>
        <Button
          ref={button}
          variant="subtle"
          leftSection={<Icon name="plus" />}
          rightSection={<kbd aria-hidden>f</kbd>}
          aria-keyshortcuts="f"
          onClick={() => setPicking(picking === null ? { first: null } : null)}
        >
          {t('list.filters')}
        </Button>
      </Popover.Target>
      <Popover.Dropdown
        className={css.picker}
        onKeyDown={({ key }) => key === 'Escape' && close()}
        onBlur={({ currentTarget, relatedTarget: next }) =>
          next !== null && next !== button.current && !currentTarget.contains(next) && setPicking(null)
        }
      >
        {picking !== null && (
          <FilterPicker key={picking.first} {...{ schema, collection, filters, records, pick }} first={picking.first} />
        )}
      </Popover.Dropdown>
    </Popover>
  )
  const end = (
    <>
      {chips.length === 0 && add}
      {!state.deleted && <ViewMenu {...{ collection, state, set }} />}
    </>
  )
  return (
    <div role="search" className={css.filters}>
      <TabBar end={end}>
        {props.children}
        {!state.deleted && <WorkTabs {...props} />}
      </TabBar>
      {chips.length > 0 && (
        <div className={css.chips}>
          {chips.map((filter) => (
            <FilterChip
              key={filter.id}
              filter={filter}
              edit={() => setPicking({ first: filter.id })}
              clear={thenFocus(() => set(filter.clear))}
            />
          ))}
          {add}
          <Found {...props} />
          <Button variant="subtle" onClick={thenFocus(reset)}>
            {t('list.clear')}
          </Button>
        </div>
      )}
      {state.understood !== undefined && (
        <p className={css.understood} data-understood>
          <SuggestionMark /> {t('ai.understood')}: <b>{label(state.understood)}</b>
        </p>
      )}
    </div>
  )
}

/** The button that adds a filter stands beside the tabs or after the chips, so it gets the focus once it is drawn. */
function useFocusAfter() {
  const button = useRef<HTMLButtonElement>(null)
  const [asked, setAsked] = useState(0)
  useEffect(() => {
    if (asked > 0) button.current?.focus()
  }, [asked])
  const thenFocus = (run: () => void) => () => {
    run()
    setAsked(asked + 1)
  }
  return { button, thenFocus }
}

function FilterChip({ filter, edit, clear }: { filter: ListFilter; edit: () => void; clear: () => void }) {
  const { t } = useWords(listTexts)
  const { name, value, turnOn } = filter
  return (
    <span className={css.chip} data-filter={filter.id}>
      {turnOn === undefined ? (
        <button type="button" title={`${name}: ${value}`} onClick={edit}>
          {!value?.startsWith(`${name} `) && <span className={css.name}>{name}</span>} {value}
        </button>
      ) : (
        <span>{name}</span>
      )}
      <button type="button" aria-label={t('filter.remove', { name })} onClick={clear}>
        <Icon name="cut" size={12} />
      </button>
    </span>
  )
}

function Found({ collection, state, counts, total, tally }: Props) {
  const { t, language } = useWords(listTexts)
  const all = state.deleted ? undefined : counts[tabOf(collection, state)]
  const shown = (n: number) => showCount(n, language)
  const ofHomes = collection.id === 'households'
  const living =
    tally &&
    dotted(
      t(ofHomes ? 'filter.homes' : 'filter.persons', { found: shown(tally.found), all: shown(tally.all) }),
      ofHomes && t('filter.people', { people: shown(tally.people) }),
      tally.unknown > 0 && t('filter.unknown', { unknown: shown(tally.unknown) }),
      tally.unlisted !== undefined && t('filter.unlisted', { hamlets: shown(tally.unlisted) }),
      tally.unplaced !== undefined && t('filter.unplaced', { rows: shown(tally.unplaced) }),
      total !== undefined && total > tally.found && t('filter.uncounted', { rows: shown(total - tally.found) }),
    )
  return (
    <span className={css.found} role="status">
      {total !== undefined &&
        (living ??
          (all !== undefined && all > total
            ? t('filter.found', { found: shown(total), all: shown(all) })
            : t('list.total', { total: shown(total) })))}
    </span>
  )
}

function WorkTabs({ collection, state, set, counts }: Props) {
  const { t } = useWords(listTexts)
  const atProvince = useAtProvince()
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
