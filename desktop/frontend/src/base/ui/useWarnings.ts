// Finds a form's wrong fields after a try to send it, and takes the focus to the first thing that needs a look.
import {
  useCallback,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useRef,
  useSyncExternalStore,
  type ReactNode,
  type RefObject,
} from 'react'

export type Warning = {
  /** It changes with what the warning is about, so that a corrected value that is still doubtful asks again. */
  key: string
  says: ReactNode
  /** The id or the name of the input to link to. The link's text is `label`, or else all that the warning says. */
  input?: string | undefined
  label?: string | undefined
}

const controls = 'input:not([type=hidden], :disabled), textarea, select'

/** Reports whether the form has that input. */
export function focusInput(form: HTMLFormElement | null, input: string | undefined): boolean {
  const found = [...(form?.querySelectorAll<HTMLInputElement>(controls) ?? [])].find(
    ({ id, name }) => id === input || name === input,
  )
  found?.focus({ preventScroll: true })
  found?.scrollIntoView({ block: 'center' })
  uncoverFocus(form)
  return found !== undefined
}

/** The browser doesn't scroll to a focused field that the buttons or the warnings cover, nor to its label. */
export function uncoverFocus(form: HTMLFormElement | null) {
  const field = form?.querySelector<HTMLElement>(':is(input, textarea, button):focus')
  const labelled = field?.closest('.mantine-InputWrapper-root')
  if (labelled && labelled.getBoundingClientRect().top < 0) labelled.scrollIntoView({ block: 'nearest' })
  const foot = form?.querySelector(':scope > :is([data-form-buttons], [data-warnings])')
  if (!field || !foot || foot.contains(field) || getComputedStyle(foot).position !== 'sticky') return
  const { top, height } = foot.getBoundingClientRect()
  if (field.getBoundingClientRect().bottom <= top) return
  field.style.scrollMarginBottom = `calc(${height}px + 2em)` // The field's own message stands below it.
  field.scrollIntoView({ block: 'end' })
}

/** Reads the errors that fields show. Those inside `data-advice` don't keep the form from being sent. */
function shownErrors(form: HTMLFormElement | null): Warning[] {
  return [...(form?.querySelectorAll('.mantine-InputWrapper-error') ?? [])].flatMap((error) => {
    const field = error.closest('.mantine-InputWrapper-root, .mantine-Checkbox-root')
    const input = field?.querySelector(controls)
    if (!field || !input || input.closest('[data-advice]')) return []
    const label = field.querySelector('.mantine-InputWrapper-label, label')?.textContent.replace(/ \*$/, '')
    return { key: input.id, input: input.id, label: label ?? input.ariaLabel ?? undefined, says: error.textContent }
  })
}

type State = { tries: number; busy: boolean; errors: Warning[] | undefined; doubts: Warning[] }

/** Returns the errors to list. */
export function useWarnings(form: RefObject<HTMLFormElement | null>, { tries, busy, errors, doubts }: State) {
  const reads = tries > 0 && errors === undefined
  const watch = useCallback(
    (changed: () => void) => {
      const observer = new MutationObserver(changed)
      if (reads && form.current) observer.observe(form.current, { childList: true, characterData: true, subtree: true })
      return () => observer.disconnect()
    },
    [form, reads],
  )
  const shown = useSyncExternalStore(watch, () => JSON.stringify(reads ? shownErrors(form.current) : []))
  // What she had been told before her last try. It is null once she has been led to a field, or has typed on.
  const known = useRef<string[]>(null)
  const doubted = useEffectEvent(() => doubts.map(({ key }) => key))
  useLayoutEffect(() => {
    if (tries === 0) return
    known.current = doubted()
    const forget = () => (known.current = null)
    document.addEventListener('input', forget, true)
    return () => document.removeEventListener('input', forget, true)
  }, [tries])
  useEffect(() => {
    if (busy || known.current === null) return
    const wrong = errors ?? shownErrors(form.current)
    const news = [...wrong, ...doubts.filter(({ key }) => !known.current?.includes(key))]
    if (news.some(({ input }) => focusInput(form.current, input))) known.current = null
  })
  return errors ?? (JSON.parse(shown) as Warning[])
}
