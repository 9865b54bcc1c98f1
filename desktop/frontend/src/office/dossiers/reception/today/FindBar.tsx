// One bar that finds people, records, procedures, pages and articles of law, answers questions, and begins a reception.
// What is found stands below in groups; Enter takes the first, unless that is an unsure guess.
import { Combobox, useCombobox } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useEffect, useRef, useState, type FocusEvent, type KeyboardEvent } from 'react'
import { ProcedureFacts } from '../../suggest/ProcedureFacts'
import { focusStep } from '../../../../feature/record/useRowStep'
import { nameWithRole, namingOf } from '../../../../feature/record/naming'
import { dotted } from '../../../../base/format/text'
import { SearchField } from '../../../../base/ui/SearchField'
import { readingKey, Readings, useOpenReading } from '../../suggest/Readings'
import { ReadingFilters } from '../../suggest/ReadingFilters'
import type { QuestionReading } from '../../suggest/calls'
import { useAnswer, useExampleQuestion } from '../../suggest/questions'
import { ProblemNote } from '../../../../base/ui/ProblemNote'
import { useApart, useApi, useAtProvince, useRights, useSchema } from '../../../../base/api/queries'
import type { Schema } from '../../../../base/api/types'
import { navigate, paths } from '../../../../base/ui/router'
import { useShortcuts } from '../../../../base/ui/shortcuts'
import { showCount } from '../../../../base/format/number'
import { useWords } from '../../../../base/i18n'
import { procedureText } from '../../../../base/i18n/procedures'
import { useListMemory } from '../../../../feature/list/memory'
import { firstState } from '../../../../base/schema/search'
import { whenUncovered } from '../../../../base/ui/focus'
import { findByLabel, namesSubject, usePlaces, type Place } from '../../../../base/ui/places'
import { Passage } from '../../../../base/ui/Passage'
import css from './find.module.css'
import { type FoundGroup, type FoundItem, todayCalls } from './calls'
import { receptionPaths } from '../paths'
import { householdsPaths } from '../../../people/households/paths'
import { BarArticles, useBarLaw } from '../../../law/bar'
import { articleKey, hitPath } from '../../../law/hits'
import { suggestTexts } from '../../suggest/texts'
import { todayTexts } from './texts'

/** Something that Enter can take. */
type Choice = { key: string; to: string; item: FoundItem | null; group: FoundGroup }

/** One letter means too much to be worth an answer. */
const shortest = 2

const pagesAtMost = 4

const pageKey = ({ to, label }: Place) => `page ${to} ${label}`

/** A page's own filter, which shares the bar. Only a text that matches none of its rows is read as a question. */
type Filter = {
  label: string
  hint: string
  text: string
  matches: boolean
  onText: (text: string) => void
}

/** The bar of a leader's pages. On his `first` it takes the focus, as an officer's does. */
export function AskBar({ first = false }: { first?: boolean }) {
  const schema = useSchema().data
  return useRights().may('figures') && <FindBar schema={schema} leads first={first} />
}

type Props = { schema?: Schema | undefined; leads?: boolean; first?: boolean; filter?: Filter }

export function FindBar({ schema, leads = false, first = false, filter }: Props) {
  const { t, label } = useWords(todayTexts, suggestTexts)
  const { may } = useRights()
  const atProvince = useAtProvince()
  const apart = useApart()
  const example = useExampleQuestion()
  const api = useApi(todayCalls)
  const input = useRef<HTMLInputElement>(null)
  const dropdown = useRef<HTMLDivElement>(null)
  const [own, setOwn] = useState('')
  const [typed, setTyped] = [filter?.text ?? own, filter?.onText ?? setOwn]
  const asked = typed.trim()
  const combobox = useCombobox({ onDropdownClose: () => combobox.resetSelectedOption() })
  const ready = asked.length >= shortest && filter?.matches !== true
  const searches = !leads || (may('read') && !atProvince)
  const answer = useAnswer(asked, leads && ready)
  const found = useQuery({
    queryKey: ['records', 'find', asked],
    queryFn: ({ signal }) => api.find(asked, signal),
    enabled: searches && ready && combobox.dropdownOpened,
    placeholderData: (last) => last,
  })
  const result = ready ? found.data : undefined
  const readings = leads ? answer.readings : (result?.readings ?? [])
  // A leader doesn't begin receptions here, and the Party and the Front have no register for them.
  const groups =
    result?.groups.filter(({ kind, collection }) => kind !== 'procedures' || (!leads && collection !== '')) ?? []
  const choices = groups.flatMap(choicesOf)
  const places = usePlaces()
  const pages = ready ? findByLabel(places, asked).slice(0, pagesAtMost) : []
  // Words that were only partly understood as a question yield to what they find.
  const asking = groups.length === 0 || (readings[0]?.suggested.score ?? 0) >= 0.5
  const isUnsure = choices[0] === undefined || choices[0].item?.unsure === true
  const offTopic =
    groups[0]?.kind === 'procedures' &&
    !groups[0].items.some(({ title }) => namesSubject(procedureText(title), asked) || namesSubject(title, asked))
  const pagesLead = isUnsure || (offTopic && pages.length > 0)
  const sureKey = pagesLead ? pages.map(pageKey)[0] : choices[0]?.key
  const firstReading = asking ? readings[0] : undefined
  const doubted = leads && firstReading?.sure === false
  const isSure = firstReading?.sure === true || sureKey !== undefined
  const isProcedure = !pagesLead && groups[0]?.kind === 'procedures'
  const law = useBarLaw(asked, ready && combobox.dropdownOpened, isSure, isProcedure)
  const lawKey = law.leads ? law.hits.map(articleKey)[0] : undefined
  const firstKey = lawKey ?? (doubted ? undefined : firstReading === undefined ? sureKey : readingKey(firstReading))
  const articles = law.hits.length > 0 && <BarArticles hits={law.hits} first={firstKey} />
  const name = filter?.label ?? t(leads ? 'ai.ask.label' : 'find.label')
  const takesFocus = !leads || first || filter !== undefined
  const hint = filter ? 'filterHint' : first ? 'findHint' : 'hint'
  const understood = readings.length > 0 && <Readings readings={readings} first={firstKey} />
  const showList = useShowList()
  const openReading = useOpenReading(readings)
  useShortcuts({ '/': () => input.current?.focus() })
  useEffect(
    () => (takesFocus ? whenUncovered(() => input.current?.focus({ preventScroll: true })) : undefined),
    [takesFocus],
  )
  const open = (reading: QuestionReading) => {
    combobox.closeDropdown()
    filter?.onText('') // A question doesn't stay in the browser's history.
    openReading(reading)
  }
  const onBlur = ({ relatedTarget }: FocusEvent) => {
    if (relatedTarget !== input.current && !dropdown.current?.contains(relatedTarget)) combobox.closeDropdown()
  }
  const take = (key: string | undefined) => {
    const reading = readings.find((one) => readingKey(one) === key)
    if (reading !== undefined) return open(reading)
    const article = law.hits.find((one) => articleKey(one) === key)
    if (article !== undefined) {
      filter?.onText('')
      return navigate(hitPath(article))
    }
    const page = pages.find((one) => pageKey(one) === key)
    if (page !== undefined) return navigate(page.to)
    const choice = choices.find((one) => one.key === key)
    if (choice === undefined) return
    combobox.closeDropdown()
    if (choice.item === null) showList(choice.group.collection, asked)
    navigate(choice.to)
  }
  const onKey = (event: KeyboardEvent) => {
    if (event.nativeEvent.isComposing) return
    if (typed === '' && event.key === '/') return event.preventDefault() // it only leads here
    if ((typed === '' || filter?.matches === true) && event.key === 'ArrowDown') {
      event.preventDefault()
      if (filter) document.querySelector<HTMLElement>('[data-row]')?.focus()
      else focusStep(1)
    }
    if (event.key === 'Escape' && filter !== undefined) return setTyped('')
    if (event.key === 'Escape' && (typed === '' || !combobox.dropdownOpened)) input.current?.blur()
    // What was typed a moment ago isn't answered yet: what stands there is of other words.
    const stale =
      answer.stale ||
      (law.leads && law.stale) ||
      (found.isPlaceholderData && !law.cited && !(leads && firstReading?.sure))
    if (event.key === 'Enter' && combobox.getSelectedOptionIndex() < 0 && !stale) take(firstKey)
  }
  return (
    <Combobox store={combobox} withinPortal={!leads} transitionProps={{ duration: 0 }} onOptionSubmit={take}>
      <Combobox.DropdownTarget>
        <SearchField>
          <Combobox.EventsTarget withExpandedAttribute withKeyboardNavigation={typed !== ''}>
            <input
              ref={input}
              name="find"
              type="text"
              role="combobox"
              autoComplete="off"
              aria-label={name}
              title={filter?.hint}
              maxLength={200}
              aria-keyshortcuts="/"
              placeholder={leads ? t(`ai.ask.${hint}`, { example }) : t(apart ? 'find.hintApart' : 'find.hint')}
              value={typed}
              onChange={(event) => {
                setTyped(event.currentTarget.value)
                combobox.openDropdown()
              }}
              onFocus={() => asked !== '' && combobox.openDropdown()}
              onBlur={onBlur}
              onKeyDown={onKey}
            />
          </Combobox.EventsTarget>
        </SearchField>
      </Combobox.DropdownTarget>
      <Combobox.Dropdown
        ref={dropdown}
        tabIndex={-1}
        onBlur={onBlur}
        hidden={!ready || (leads ? !answer.arrived : found.data === undefined)}
      >
        {answer.error !== null && <ProblemNote error={answer.error} />}
        {answer.refusal && <Combobox.Header role="status">{label(answer.refusal)}</Combobox.Header>}
        {doubted && !law.leads && <Combobox.Header role="status">{t('ai.ask.unsure')}</Combobox.Header>}
        {!leads && firstKey === undefined && choices.length > 0 && (
          <Combobox.Header role="status">{t('ai.chooseProcedure')}</Combobox.Header>
        )}
        {readings[0] && !law.leads && (
          <ReadingFilters
            reading={readings[0]}
            pending={answer.pending}
            onChoose={answer.choose}
            onOpen={() => void answer.latest().then((reading) => reading && open(reading))}
            onLeave={() => input.current?.focus()}
          />
        )}
        <Combobox.Options mah={520} style={{ overflowY: 'auto' }} aria-label={leads ? t('ai.understood') : name}>
          {law.leads && articles}
          {asking && understood}
          {pagesLead && <Pages pages={pages} first={firstKey} />}
          {groups.map((group) => (
            <Group key={`${group.kind} ${group.collection}`} schema={schema} group={group} first={firstKey} />
          ))}
          {!pagesLead && <Pages pages={pages} first={firstKey} />}
          {!asking && understood}
          {!law.leads && articles}
          {groups.length + readings.length + pages.length + law.hits.length === 0 &&
            !answer.refusal &&
            !answer.error && <Combobox.Empty>{leads ? t('ai.ask.none', { example }) : t('find.none')}</Combobox.Empty>}
        </Combobox.Options>
      </Combobox.Dropdown>
    </Combobox>
  )
}

const addresses = {
  people: (item: FoundItem) => householdsPaths.person(item.collection, item.id),
  records: (item: FoundItem) => paths.record(item.collection, item.id),
  procedures: (item: FoundItem, group: FoundGroup) => receptionPaths.receive(group.collection, item.id),
} as const

function choicesOf(group: FoundGroup): Choice[] {
  const all = group.items.map((item) => ({
    key: `${group.kind} ${item.collection} ${item.id}`,
    to: addresses[group.kind](item, group),
    item,
    group,
  }))
  if (group.total <= group.items.length) return all
  return [...all, { key: `all ${group.collection}`, to: paths.list(group.collection), item: null, group }]
}

/** The register's own list, searched for the same words. */
function useShowList() {
  const { remember } = useListMemory()
  return (id: string, text: string) => remember(id, { ...firstState(), text })
}

function Pages({ pages, first }: { pages: Place[]; first: string | undefined }) {
  const { t } = useWords(todayTexts)
  if (pages.length === 0) return null
  return (
    <Combobox.Group label={t('other.pages')}>
      {pages.map((page) => {
        const key = pageKey(page)
        return (
          <Combobox.Option key={key} value={key} className={css.option} data-first={key === first || undefined}>
            {page.label}
          </Combobox.Option>
        )
      })}
    </Combobox.Group>
  )
}

function Group({ schema, group, first }: { schema: Schema | undefined; group: FoundGroup; first: string | undefined }) {
  const { t, label, language } = useWords(todayTexts)
  const collection = schema?.collections.find(({ id }) => id === group.collection)
  const name =
    group.kind === 'records' ? (collection === undefined ? '' : label(collection.label)) : t(`find.${group.kind}`)
  return (
    <Combobox.Group label={name}>
      {choicesOf(group).map(({ key, item }) => (
        <Combobox.Option key={key} value={key} className={css.option} data-first={key === first || undefined}>
          {item === null ? (
            <span className={css.all}>{t('find.all', { total: showCount(group.total, language) })}</span>
          ) : (
            <>
              <span className={css.words}>
                <ItemWords item={item} />
                {group.kind === 'procedures' && (item === group.items[0] || item.suggested !== undefined) && (
                  <ProcedureFacts code={item.id} suggested={item.suggested} />
                )}
              </span>
              {item.due !== null && (
                <span className={css.due} data-late={item.due.late || undefined}>
                  {label(item.due)}
                </span>
              )}
            </>
          )}
        </Combobox.Option>
      ))}
    </Combobox.Group>
  )
}

function ItemWords({ item: { title, detail, task, passage } }: { item: FoundItem }) {
  const { t } = useWords()
  const naming = task && namingOf(task, t)
  const words = naming
    ? [nameWithRole(naming), naming.about, naming.applicant, task.hamlet, task.code]
    : [title, ...detail.split(' · ')].map((part) => procedureText(part))
  const [first, ...rest] = words.filter(Boolean)
  return (
    <>
      <b>{first}</b>
      <small>{dotted(...rest)}</small>
      {task?.secret !== true && <Passage passage={passage} />}
    </>
  )
}
