// Picks a filter: a field and then its value, or at once a value that she types.
import { ActionIcon, TextInput } from '@mantine/core'
import { useDebouncedValue } from '@mantine/hooks'
import { useEffect, useId, useRef, useState, type KeyboardEvent } from 'react'
import { useSearchPage } from '../../base/api/queries'
import type { CollectionProps, Rec } from '../../base/api/types'
import { accentsFirst, folded, hasTyped } from '../../base/format/fold'
import { useWords } from '../../base/i18n'
import { pageSize } from '../../base/schema/search'
import { Icon } from '../../base/ui/icons'
import css from './filter.module.css'
import type { Change, Choice, ListFilter } from './filters'
import { RangeFilter } from './RangeFilter'
import { listTexts } from './texts'

/** A line of the picker. It sets a filter, or leads on to one's values or to its range. */
type Option = { text: string; of?: string; change?: Change | undefined; opens?: ListFilter }

type Props = CollectionProps & {
  filters: ListFilter[]
  /** The filter whose chip was pressed. */
  first: string | null
  /** The list's rows, whose values are on offer. */
  records: Rec[]
  pick: (change: Change) => void
}

const pauseMs = 200
const mostOptions = 200

export function FilterPicker({ collection, filters, first, records, pick }: Props) {
  const { t } = useWords(listTexts)
  const [openedId, setOpenedId] = useState(first)
  const opened = filters.find(({ id }) => id === openedId)
  const [ranging, setRanging] = useState(false)
  const [text, setText] = useState('')
  const typed = text.trim()
  // A field without a closed list may have values that stand on no row in sight. The node's search finds those.
  const [asked] = useDebouncedValue(typed, pauseMs)
  const asks = asked.length > 1 && (opened ? [opened] : filters).some(({ verbatim }) => verbatim !== undefined)
  const found = useSearchPage(collection.id, { text: asked, limit: pageSize }, asks)
  const known = [...records, ...(found.data?.items ?? [])]
  if (ranging && opened?.range) return <RangeFilter name={opened.name} {...opened.range} pick={pick} />

  const open = (filter: ListFilter | undefined) => {
    setOpenedId(filter?.id ?? null)
    setText('')
  }
  const toRange = opened?.range && { text: t('filter.range'), opens: opened }
  const options = opened ? valuesOf(opened, typed, known, toRange) : offersOf(filters, typed, known)
  const take = ({ change, opens }: Option) => {
    if (change !== undefined) pick(change)
    else if (opens === opened) setRanging(true)
    else open(opens)
  }
  const remark = () => {
    if (options.length > 0) return options.length > mostOptions || (opened?.verbatim && !typed) ? t('filter.more') : ''
    if (opened?.read) return t('filter.noPeriod')
    return t(asked !== typed || (asks && found.isFetching) ? 'filter.looking' : 'filter.nothing')
  }
  return (
    <OptionList
      name={opened?.name ?? t('filter.hint')}
      text={text}
      onText={setText}
      options={options.slice(0, mostOptions)}
      remark={remark()}
      take={take}
      back={opened && (() => open(undefined))}
    />
  )
}

/** Keeps what has the typed text at the beginning of a word, and else what has it anywhere. The closest is first. */
function matching<Item extends Omit<Choice, 'change'>>(items: Item[], typed: string): Item[] {
  if (typed === '') return items
  const wanted = folded(typed)
  const isExact = ({ text, code = '' }: Item) => folded(text) === wanted || folded(code) === wanted
  const wordsOf = ({ text, alias = '' }: Item) => ` ${text} ${alias}`
  const atWord = items.filter((item) => isExact(item) || folded(wordsOf(item)).includes(` ${wanted}`))
  const found = atWord.length > 0 ? atWord : items.filter(({ text }) => hasTyped(text, typed))
  const exactFirst = found.toSorted((a, b) => Number(isExact(b)) - Number(isExact(a)))
  return accentsFirst(exactFirst, typed, (item) => (isExact(item) ? `${item.text} ${item.code ?? ''}` : wordsOf(item)))
}

function offersOf(filters: ListFilter[], typed: string, records: Rec[]): Option[] {
  const names = filters
    .filter(({ turnOn, value }) => turnOn === undefined || value === null)
    .map((filter) => ({ text: filter.name, change: filter.turnOn, opens: filter }))
  if (typed === '') return names
  const values = (of: (filter: ListFilter) => Choice[]) =>
    filters.flatMap((filter) => of(filter).map((choice) => ({ ...choice, of: filter.name })))
  const listed = values(({ choices }) => choices?.(records) ?? [])
  const periods = values(({ read }) => [read?.(typed) ?? []].flat()).filter(
    // A usual period, such as today, would be offered twice.
    ({ of }) => !listed.some((value) => value.of === of && folded(value.text) === folded(typed)),
  )
  return [...matching<Option>([...names, ...listed], typed), ...periods]
}

function valuesOf(filter: ListFilter, typed: string, records: Rec[], toRange: Option | undefined): Option[] {
  const listed = matching(filter.choices?.(records) ?? [], typed)
  const isListed = listed.some(({ text, code }) => code === typed || folded(text) === folded(typed))
  const own = typed === '' || isListed ? null : (filter.read ?? filter.verbatim)?.(typed)
  const others = [toRange, filter.empty].flatMap((option) => option ?? [])
  return [...listed, ...(own ? [own] : []), ...matching<Option>(others, typed)]
}

type ListProps = {
  name: string
  text: string
  onText: (text: string) => void
  options: Option[]
  /** Says why there are no options, or that there may be more. */
  remark: string
  take: (option: Option) => void
  back: (() => void) | undefined
}

function OptionList({ name, text, onText, options, remark, take, back }: ListProps) {
  const { t } = useWords(listTexts)
  const id = useId()
  const list = useRef<HTMLDivElement>(null)
  // The mark stays on its option when the node's answer adds others, and begins at the top for a new text.
  const [mark, setMark] = useState({ asked: '', key: '' })
  const asked = `${name} ${text}`
  const keyOf = (option: Option | undefined) => `${option?.of} ${option?.text}`
  const at = mark.asked === asked ? Math.max(0, options.map(keyOf).indexOf(mark.key)) : 0
  const marked = options[at]
  useEffect(() => {
    list.current?.children[at]?.scrollIntoView({ block: 'nearest' })
  }, [at, asked])
  const onKeyDown = (event: KeyboardEvent) => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    if (event.nativeEvent.isComposing) return
    if (step !== undefined) setMark({ asked, key: keyOf(options.at((at + step) % options.length)) })
    else if (event.key === 'Enter' && marked !== undefined) take(marked)
    else if (event.key === 'Backspace' && text === '' && !event.repeat && back !== undefined) back()
    else return
    event.preventDefault()
  }
  return (
    // The focus stays in the field, also when an option is clicked.
    <div onMouseDown={(event) => event.target instanceof HTMLInputElement || event.preventDefault()}>
      <TextInput
        autoFocus
        role="combobox"
        autoComplete="off"
        aria-label={name}
        aria-expanded={options.length > 0}
        aria-controls={id}
        aria-activedescendant={marked && `${id}${at}`}
        placeholder={name}
        leftSection={
          back && (
            <ActionIcon tabIndex={-1} aria-label={t('filter.back')} onClick={back}>
              <Icon name="left" />
            </ActionIcon>
          )
        }
        value={text}
        onChange={(event) => onText(event.currentTarget.value)}
        onKeyDown={onKeyDown}
      />
      <div ref={list} id={id} role="listbox" aria-label={name} className={css.options} hidden={options.length === 0}>
        {options.map((option, i) => (
          <div key={i} id={`${id}${i}`} role="option" aria-selected={i === at} onClick={() => take(option)}>
            <span>
              {option.of !== undefined && <span className={css.name}>{option.of}</span>} {option.text}
            </span>
            {option.change === undefined && <Icon name="right" />}
          </div>
        ))}
      </div>
      <p role="status" className={css.remark}>
        {remark}
      </p>
    </div>
  )
}
