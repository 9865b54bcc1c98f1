// One field that finds something by any words: what is found stands below, Enter takes the first if that is sure.
// What was typed stays what it is until something is chosen.
import { Combobox, InputBase, useCombobox } from '@mantine/core'
import { useDebouncedValue } from '@mantine/hooks'
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useRef, type FocusEventHandler, type KeyboardEvent, type KeyboardEventHandler, type ReactNode } from 'react'
import { flushSync } from 'react-dom'
import { useOwnText } from '../drafts/ownText'
import { goOnFrom } from './enter'
import css from './finder.module.css'

const pauseMs = 120
/** Where the text may stand for itself, she usually types on, so the node isn't asked between two keys. */
const longPauseMs = 250
const freshMs = 5_000

type Props<T> = {
  id?: string
  label: string
  name: string
  placeholder?: string | undefined
  description?: ReactNode
  error?: ReactNode
  text: string
  onText: (text: string) => void
  /** Asked of the node as one types; the best first. */
  find: (text: string, signal: AbortSignal) => Promise<T[]>
  /** What the answers depend on besides the text. */
  scope: string
  keyOf: (item: T) => string
  show: (item: T, index: number) => ReactNode
  onPick: (item: T) => void
  /** Tells which finds may be wrong. If the first is one, nothing is preselected and the hint is shown. */
  unsure?: { is: (item: T) => boolean; hint: string }
  /** Said when nothing is found. */
  nothing?: string
  autoFocus?: boolean
  onFocus?: FocusEventHandler<HTMLInputElement>
  onKeyDown?: KeyboardEventHandler<HTMLInputElement>
  /** Draws something below the input. */
  inputContainer?: (input: ReactNode) => ReactNode
  /** Asks at each key, without waiting for a pause. */
  eager?: boolean
  /** Whether a text may stand for itself. Enter then waits for no results, and goes on to the form. */
  optional?: (text: string) => boolean
}

export function Finder<T>({
  label,
  name,
  text: inForm,
  onText,
  find,
  scope,
  keyOf,
  show,
  onPick,
  unsure,
  nothing,
  autoFocus = false,
  eager = false,
  optional,
  ...shown
}: Props<T>) {
  const [text, setText] = useOwnText(inForm, onText)
  const client = useQueryClient()
  const latest = useRef('')
  const combobox = useCombobox({ onDropdownClose: () => combobox.resetSelectedOption() })
  const [settled] = useDebouncedValue(text.trim(), optional ? longPauseMs : pauseMs)
  const asked = eager ? text.trim() : settled
  const found = useQuery({
    queryKey: ['find', scope, asked],
    queryFn: ({ signal }) => find(asked, signal),
    enabled: combobox.dropdownOpened && asked !== '',
    placeholderData: (last) => (eager ? last : undefined),
  })
  const items = asked === '' ? [] : (found.data ?? [])
  const isSure = (item: T | undefined) => item === undefined || unsure?.is(item) !== true
  const take = (item: T | undefined) => {
    if (item === undefined) return
    onPick(item)
    combobox.closeDropdown()
  }
  /**
   * Enter takes the first result if none is marked. It uses the results for the present text, even while the list still
   * shows earlier ones. Ctrl+Enter is left alone, because it saves.
   */
  const enter = (event: KeyboardEvent) => {
    const wanted = text.trim()
    if (
      event.key !== 'Enter' ||
      event.ctrlKey ||
      event.metaKey ||
      event.nativeEvent.isComposing ||
      !combobox.dropdownOpened ||
      wanted === '' ||
      (asked === wanted && !found.isPlaceholderData && combobox.getSelectedOptionIndex() >= 0)
    )
      return
    if (optional && (optional(wanted) || (asked === wanted && found.isSuccess))) {
      combobox.resetSelectedOption() // It was marked for an earlier text.
      return asked === wanted && isSure(items[0]) ? take(items[0]) : undefined
    }
    event.preventDefault()
    event.stopPropagation()
    latest.current = wanted
    const first = client.query({
      queryKey: ['find', scope, wanted],
      queryFn: ({ signal }) => find(wanted, signal),
      staleTime: freshMs,
    })
    first.then(
      ([item]) => {
        if (latest.current !== wanted || item === undefined || !isSure(item)) return
        flushSync(() => take(item)) // The fields that it fills are passed.
        if (optional) goOnFrom(event.target)
      },
      () => undefined, // the list says that nothing came
    )
  }
  return (
    <Combobox
      store={combobox}
      transitionProps={{ duration: 0 }}
      onOptionSubmit={(key) => take(items.find((item) => keyOf(item) === key))}
    >
      <Combobox.Target>
        <InputBase
          label={label}
          name={name}
          value={text}
          autoComplete="off"
          autoFocus={autoFocus}
          {...shown}
          onChange={(event) => {
            latest.current = event.currentTarget.value.trim()
            setText(event.currentTarget.value)
            combobox.openDropdown()
          }}
          onKeyDownCapture={enter}
          onBlur={() => combobox.closeDropdown()}
        />
      </Combobox.Target>
      <Combobox.Dropdown
        hidden={items.length === 0 && (nothing === undefined || asked === '' || found.data === undefined)}
      >
        {!isSure(items[0]) && <Combobox.Header role="status">{unsure?.hint}</Combobox.Header>}
        <Combobox.Options mah={400} style={{ overflowY: 'auto' }} aria-label={label}>
          {items.map((item, i) => (
            <Combobox.Option
              key={keyOf(item)}
              value={keyOf(item)}
              className={css.option}
              data-first={(i === 0 && isSure(item) && (!optional || asked === text.trim())) || undefined}
            >
              {show(item, i)}
            </Combobox.Option>
          ))}
          {items.length === 0 && <Combobox.Empty>{nothing}</Combobox.Empty>}
        </Combobox.Options>
      </Combobox.Dropdown>
    </Combobox>
  )
}
