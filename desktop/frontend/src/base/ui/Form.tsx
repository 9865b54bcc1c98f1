// The one form of the page: its fields, its warnings and its buttons.
import { Button, type ButtonProps } from '@mantine/core'
import { useMergedRef } from '@mantine/hooks'
import {
  useRef,
  useState,
  type AriaAttributes,
  type ComponentProps,
  type KeyboardEvent,
  type ReactNode,
  type SyntheticEvent,
} from 'react'
import { flushSync } from 'react-dom'
import { DraftNote } from '../drafts/DraftNote'
import { isAtRisk, type FormDraft } from '../drafts/useKeptDraft'
import { useLeaveGuard } from './router'
import { useWords } from '../i18n'
import { Dialog, type DialogProps } from './Dialog'
import { enterGoesOn } from './enter'
import css from './form.module.css'
import { LeaveDialog } from './LeaveDialog'
import type { DataAttributes } from './Table'
import { isSaveKey } from './useSaveKeys'
import { uncoverFocus, useWarnings, type Warning } from './useWarnings'
import { Warnings } from './Warnings'

type Props = Omit<ComponentProps<'form'>, 'onSubmit' | 'title'> & {
  /** Checks the fields and sends them. It isn't called while the form is busy or disabled. */
  onSubmit: () => void
  /** The request that the form sends. The form is busy while it is pending, and shows its error. */
  mutation?: { isPending: boolean; error: unknown }
  /** Replace what `mutation` says, for a form with several requests or with errors beside its fields. */
  busy?: boolean
  error?: unknown
  errorTitle?: string
  /** After a try, the form lists the errors that its fields show. This replaces them, where not all have a field. */
  errors?: Warning[]
  /** What looks wrong, but lets a second try pass. */
  doubts?: Warning[]
  /** For a form that other keys or buttons send too: a number that grows with each such try. */
  attempt?: number
  /** "Lưu" by default. Null leaves out the row of buttons, for a form that places its own submit button. */
  submitLabel?: ReactNode
  /** Replaces the label while the form is busy. */
  busyLabel?: string
  submitProps?: ButtonProps & DataAttributes & AriaAttributes
  disabled?: boolean
  /** Adds the button "Hủy". */
  onCancel?: (() => void) | undefined
  cancelLabel?: string | undefined
  /** Further buttons, or a remark, after the form's own. */
  actions?: ReactNode
  /** From `useKeptDraft`. The form says when it continues a draft, and "Hủy" discards it. Closing a dialog keeps it. */
  draft?: FormDraft
  /** For a long form: "Hủy" asks before it discards the draft. */
  confirmCancel?: boolean
  /** For typing that no draft keeps. While true, leaving the page asks first. */
  dirty?: boolean
  /** False for a long form: Enter visits its optional fields too and stops on its button, which stays in sight. */
  enterSubmits?: boolean
  /** Puts the fields and the buttons on one line. */
  inline?: boolean
  /** For a long form with `FieldRows`: the buttons stand below the inputs, and name the key that saves. */
  rows?: boolean
}

export function Form({
  onSubmit,
  mutation,
  busy = mutation?.isPending ?? false,
  error = mutation?.error,
  errorTitle,
  errors,
  doubts = [],
  attempt = 0,
  submitLabel,
  busyLabel,
  submitProps,
  disabled = false,
  onCancel,
  cancelLabel,
  actions,
  draft,
  confirmCancel = false,
  dirty = false,
  rows = false,
  enterSubmits = !rows,
  inline = false,
  className = '',
  children,
  ref,
  ...form
}: Props) {
  const { t } = useWords()
  const guard = useLeaveGuard(dirty || isAtRisk(draft))
  const discard = () => {
    flushSync(() => draft?.discard()) // so that the guard has let go before the page is left
    onCancel?.()
  }
  const cancel = () => (confirmCancel && draft?.changed === true ? guard.ask(discard) : discard())
  const lastFocused = useRef<HTMLElement>(null)
  const justSent = useRef(false)
  const element = useRef<HTMLFormElement>(null)
  const [tries, setTries] = useState(0)
  const wrong = useWarnings(element, { tries: tries + attempt, busy, errors, doubts })
  const submit = (event: SyntheticEvent) => {
    event.preventDefault()
    event.stopPropagation() // React would hand it on to a form that has opened this one's dialog
    if (busy || disabled || justSent.current) return
    justSent.current = true
    setTimeout(() => (justSent.current = false)) // `busy` follows only with the next drawing
    setTries(tries + 1)
    onSubmit()
  }
  const onKeyDown = (event: KeyboardEvent<HTMLFormElement>) => {
    form.onKeyDown?.(event)
    if (!event.currentTarget.contains(event.target as Node)) return
    if (isSaveKey(event)) {
      if (!event.defaultPrevented) submit(event)
    } else if (event.key === 'Enter') enterGoesOn(event, enterSubmits)
  }
  const title = errorTitle ?? t(submitLabel === undefined ? 'problem.notSaved' : 'problem.title')
  const warnings = (
    <Warnings key={tries + attempt} refusal={error} refusalTitle={title} errors={inline ? [] : wrong} doubts={doubts} />
  )
  return (
    <>
      <form
        noValidate
        {...form}
        ref={useMergedRef(element, ref)}
        className={`${inline ? css.inline : css.stack} ${rows ? css.withRows : ''} ${className}`}
        aria-busy={busy}
        data-draft-kept={draft?.kept === true || undefined}
        onSubmit={submit}
        onKeyDown={onKeyDown}
        onFocus={(event) => {
          lastFocused.current = event.target
          // A checkbox must not move away in the middle of a click.
          if (!event.target.matches(':active')) uncoverFocus(event.currentTarget)
          form.onFocus?.(event)
        }}
      >
        {draft !== undefined && <DraftNote draft={draft} />}
        {children}
        {(inline || submitLabel === null) && warnings}
        {submitLabel !== null && (
          <div className={css.buttons} data-form-buttons data-long={!enterSubmits || undefined}>
            {!inline && warnings}
            {/* While busy it isn't disabled, because a disabled button loses the focus. */}
            <Button
              type="submit"
              disabled={disabled}
              aria-disabled={busy || undefined}
              onClick={(event) => event.detail > 1 && event.preventDefault()}
              {...(rows && { 'aria-keyshortcuts': 'Control+Enter', rightSection: <kbd aria-hidden>Ctrl ↵</kbd> })}
              {...submitProps}
            >
              {busy ? (busyLabel ?? submitLabel ?? t('record.saving')) : (submitLabel ?? t('form.save'))}
            </Button>
            {onCancel !== undefined && (
              <Button variant="default" size={submitProps?.size ?? 'xs'} data-cancel onClick={cancel}>
                {cancelLabel ?? t('form.cancel')}
              </Button>
            )}
            {actions}
          </div>
        )}
      </form>
      {guard.asking && <LeaveDialog guard={guard} onStay={() => setTimeout(() => lastFocused.current?.focus())} />}
    </>
  )
}

type FormDialogProps = Props & Pick<DialogProps, 'title' | 'onClose' | 'opened' | 'size'>

/** A form in a dialog. Hủy and Escape close it; a stray click beside it doesn't, so that no typing is lost. */
export function FormDialog({ title, onClose, opened = true, size = 'md', ...form }: FormDialogProps) {
  return (
    <Dialog
      title={title}
      onClose={onClose}
      opened={opened}
      size={size}
      closeOnClickOutside={false}
      withCloseButton={form.submitLabel === null}
    >
      <Form onCancel={onClose} {...form} />
    </Dialog>
  )
}

/** Fields side by side, in as many columns as fit. `wide` is for long values. */
export function FieldGrid({ children, wide }: { children: ReactNode; wide?: true }) {
  return (
    <div className={css.grid} data-wide={wide}>
      {children}
    </div>
  )
}

/** Fields one below the other, each beside its label, as a record's page shows values. */
export function FieldRows({ children }: { children: ReactNode }) {
  return (
    <div className={css.rows}>
      <div>{children}</div>
    </div>
  )
}
