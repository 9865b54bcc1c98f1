import type { KeyboardEvent } from 'react'

const isEmpty = ({ type, value, tabIndex, disabled }: HTMLInputElement) =>
  type === 'text' && value === '' && tabIndex >= 0 && !disabled

const isOpenChoice = (input: HTMLInputElement) =>
  input.type === 'radio' && input.closest('[role="radiogroup"]')?.querySelector(':checked') === null

/** Leaving a list of choices would drop such a text without a word. */
const matchesNoChoice = (input: HTMLInputElement) =>
  input.value !== '' &&
  input.classList.contains('mantine-Select-input') &&
  document.getElementById(input.getAttribute('aria-controls') ?? '')?.querySelector('[role="option"]') === null

/** Enter goes on to the next empty field in the handler's element, past all that the office already knows. */
export function enterGoesOn(event: KeyboardEvent<HTMLElement>): void {
  const { key, ctrlKey, metaKey, nativeEvent, target, currentTarget } = event
  if (key !== 'Enter' || ctrlKey || metaKey || nativeEvent.isComposing || !(target instanceof HTMLInputElement)) return
  if (target.name === 'procedure' || matchesNoChoice(target)) return
  // The same key may have picked a person or a hamlet, and what that fills in is drawn first.
  queueMicrotask(() => {
    const inputs = [...currentTarget.querySelectorAll('input')]
    if (document.activeElement !== target || !inputs.includes(target)) return
    inputs
      .slice(inputs.indexOf(target) + 1)
      .find((input) => isEmpty(input) || (isOpenChoice(input) && input.name !== target.name))
      ?.focus()
  })
}
