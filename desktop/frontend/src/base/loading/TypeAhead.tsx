import { VisuallyHidden } from '@mantine/core'

/** Takes the keys that are typed before the form is there. */
export function TypeAhead({ label, onText }: { label: string; onText: (text: string) => void }) {
  return (
    <VisuallyHidden>
      <input aria-label={label} autoComplete="off" autoFocus onChange={(event) => onText(event.currentTarget.value)} />
    </VisuallyHidden>
  )
}

/** Puts text into the field that has the focus, as if it were typed there. */
export function typeIntoFocusedField(text: string): void {
  const field = document.activeElement
  if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) return
  const { selectionStart, selectionEnd } = field
  if (text === '' || field.readOnly || selectionStart === null || selectionEnd === null) return
  field.setRangeText(text, selectionStart, selectionEnd, 'end')
  field.dispatchEvent(new Event('input', { bubbles: true }))
}
