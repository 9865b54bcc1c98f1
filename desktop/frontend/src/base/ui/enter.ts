// What Enter does in every form: it goes on to the next field that waits for her, and after the last one to saving.
import type { KeyboardEvent } from 'react'

type Control = HTMLInputElement | HTMLTextAreaElement

const passed = ':disabled, [data-generated], [tabindex="-1"], [hidden] *, details:not([open]) *'

const ofItems = '.mantine-TagsInput-inputField, .mantine-MultiSelect-inputField'

/** An input that takes several items keeps them beside its text. */
const hasItems = (input: Control) =>
  input.matches(ofItems) && input.parentElement?.querySelector('.mantine-Pill-root') != null

const isEmpty = (input: Control) =>
  ['text', 'password', 'textarea'].includes(input.type) && input.value === '' && !hasItems(input)

const isOpenChoice = (input: Control) =>
  input.type === 'radio' && input.closest('[role="radiogroup"]')?.querySelector(':checked') === null

const isRequired = (input: Control) =>
  input.closest('.mantine-InputWrapper-root')?.querySelector('.mantine-InputWrapper-required') != null

/** Leaving a list of choices would drop such a text without a word. */
const matchesNoChoice = (input: HTMLInputElement) =>
  input.value !== '' &&
  input.classList.contains('mantine-Select-input') &&
  document.getElementById(input.getAttribute('aria-controls') ?? '')?.querySelector('[role="option"]') === null

function nextEmpty(form: HTMLFormElement, from: HTMLInputElement, onlyRequired: boolean): Control | undefined {
  const inputs = [...form.querySelectorAll<Control>('input, textarea')]
  return inputs
    .slice(inputs.indexOf(from) + 1)
    .filter((input) => !input.matches(passed) && (!onlyRequired || isRequired(input)))
    .find((input) => isEmpty(input) || (isOpenChoice(input) && input.name !== from.name))
}

/** Goes on from an input of a long form whose Enter had to wait for the node's answer. */
export function goOnFrom(input: EventTarget): void {
  if (input instanceof HTMLInputElement && input === document.activeElement && input.form !== null)
    nextEmpty(input.form, input, false)?.focus()
}

/** A `short` form waits only for required fields, and is then sent. A long one waits for all, and on its button. */
export function enterGoesOn(event: KeyboardEvent<HTMLFormElement>, short: boolean): void {
  const { nativeEvent, target, currentTarget: form, defaultPrevented: taken } = event
  if (nativeEvent.isComposing || !(target instanceof HTMLInputElement) || target.type === 'file') return
  // A key that the input has used goes on only if it has picked the input's one value from a list.
  if (taken && (!target.hasAttribute('aria-haspopup') || target.matches(ofItems))) return
  // Words that have found no procedure aren't one yet either.
  if (matchesNoChoice(target) || target.name === 'procedure') return event.preventDefault()
  if (short && nextEmpty(form, target, short) === undefined) return
  event.preventDefault()
  // The same key may have picked a person or a hamlet, and what that fills in is drawn first.
  queueMicrotask(() => {
    if (document.activeElement !== target) return
    const button = taken ? null : form.querySelector<HTMLElement>('button[type=submit]')
    ;(nextEmpty(form, target, short) ?? button)?.focus()
  })
}
