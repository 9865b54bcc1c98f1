// A few words and one button. Ctrl+Enter sends; what was typed stays until it is saved.
import { Textarea } from '@mantine/core'
import type { ReactNode } from 'react'
import { useSendOnce } from '../../base/api/idempotency'
import type { FormDraft } from '../../base/drafts/useKeptDraft'
import { Form } from '../../base/ui/Form'
import css from './asks.module.css'
import { useSend } from './queries'

type Props = {
  label: string
  hint?: string
  button: string
  text: string
  onText: (text: string) => void
  draft: FormDraft
  /** Whether it can be sent; by default, once something is typed. */
  ready?: boolean
  send: (idempotencyKey: string) => Promise<unknown>
  children?: ReactNode
}

export function Write({ label, hint, button, text, onText, draft, ready = text.trim() !== '', send, children }: Props) {
  const once = useSendOnce()
  const sending = useSend(() => once(text, (key) => send(key).then(draft.discard)))
  const keys = (
    <span className={css.keys}>
      <kbd>Ctrl</kbd>+<kbd>Enter</kbd>
    </span>
  )
  return (
    <Form
      mutation={sending}
      draft={draft}
      disabled={!ready}
      enterSubmits={false}
      submitLabel={button}
      actions={keys}
      onSubmit={() => sending.mutate()}
    >
      <Textarea
        label={label}
        description={hint}
        rows={3}
        maxLength={2000}
        data-autofocus
        value={text}
        onChange={(e) => onText(e.currentTarget.value)}
      />
      {children}
    </Form>
  )
}
