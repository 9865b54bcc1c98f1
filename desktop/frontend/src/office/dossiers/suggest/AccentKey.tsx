// F2 in any text field proposes its accents. The field keeps what was typed until the proposal is accepted.
import { useMutation } from '@tanstack/react-query'
import { useEffect, useEffectEvent, useState, type CSSProperties } from 'react'
import { createPortal } from 'react-dom'
import { useApi } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { AccentProposal } from './AccentProposal'
import css from './ai.module.css'
import { useSuggests } from './switches'
import { suggestCalls } from './calls'
import { suggestTexts } from './texts'

type TextField = HTMLInputElement | HTMLTextAreaElement

function textField(target: EventTarget | null): TextField | null {
  const takesText =
    target instanceof HTMLTextAreaElement || (target instanceof HTMLInputElement && target.type === 'text')
  return takesText && !target.readOnly ? target : null
}

/** Three words or more and not one accent, in a field that isn't a search. */
const lacksAccents = (field: TextField) =>
  !field.hasAttribute('aria-haspopup') && /^[\s!-~]*$/.test(field.value) && /[a-z] [a-z]+ [a-z]/i.test(field.value)

export function AccentKey() {
  return useSuggests('accents') ? createPortal(<Listening />, document.body) : null
}

function Listening() {
  const { t } = useWords(suggestTexts)
  const api = useApi(suggestCalls)
  const [hint, setHint] = useState<CSSProperties | null>(null)
  const ask = useMutation({
    mutationFn: (field: TextField) => api.accents(field.value, field.closest('[data-person]') !== null),
  })
  const onEvent = useEffectEvent((event: Event) => {
    const field = textField(event.target)
    if (event instanceof KeyboardEvent) {
      if (event.key !== 'F2' || event.repeat || field === null || field.value.trim() === '') return
      event.preventDefault()
      return ask.mutate(field)
    }
    setHint(event.type === 'input' && field !== null && lacksAccents(field) ? corner(field) : null)
    // Typing on, or going elsewhere, refuses the proposal.
    const inside = event.target instanceof Element && event.target.closest('[data-accents]') !== null
    if (!ask.isIdle && !inside && !['scroll', 'focusout'].includes(event.type)) ask.reset()
  })
  useEffect(() => {
    const listener = (event: Event) => onEvent(event)
    const stop = new AbortController()
    const { signal } = stop
    for (const kind of ['keydown', 'focusin', 'focusout', 'pointerdown', 'scroll', 'popstate'])
      window.addEventListener(kind, listener, { capture: true, signal })
    // The form must get a letter first. A redraw before that would put the field's earlier text back.
    window.addEventListener('input', listener, { signal })
    return () => stop.abort()
  }, [])
  if (ask.isIdle || ask.isPending)
    return (
      hint && (
        <span className={css.hint} style={hint} aria-hidden="true">
          <kbd>F2</kbd> {t('ai.addAccents')}
        </span>
      )
    )
  const field = ask.variables
  const close = () => {
    ask.reset()
    field.focus()
  }
  const accept = (text: string) => {
    close()
    field.setRangeText(text, 0, field.value.length, 'end')
    field.dispatchEvent(new Event('input', { bubbles: true }))
  }
  return (
    <div className={css.floating} style={beside(field)} data-accents>
      {ask.isError ? (
        <ProblemNote error={ask.error} />
      ) : (
        <AccentProposal proposal={ask.data} onAccept={accept} onRefuse={close} />
      )}
    </div>
  )
}

function corner(field: TextField): CSSProperties {
  const { top, right } = field.getBoundingClientRect()
  return { bottom: window.innerHeight - top + 2, right: window.innerWidth - right }
}

/** Below the field, or above it where there is more room. */
function beside(field: TextField): CSSProperties {
  const box = field.getBoundingClientRect()
  const width = Math.min(Math.max(box.width, 560), window.innerWidth - 16)
  const below = window.innerHeight - box.bottom
  const place =
    below > Math.min(box.top, 220)
      ? { top: box.bottom + 4, maxHeight: below - 12 }
      : { bottom: window.innerHeight - box.top + 4, maxHeight: box.top - 12 }
  return { ...place, width, left: Math.min(box.left, window.innerWidth - width - 8) }
}
