// A few words and one button. Ctrl+Enter sends; what was typed stays until it is saved.
import { Button, Textarea } from '@mantine/core'
import { getHotkeyHandler } from '@mantine/hooks'
import type { ReactNode } from 'react'
import { useSendOnce } from '../api/idempotency'
import { useWords } from '../i18n'
import { ProblemNote } from '../ui/ProblemNote'
import css from './asks.module.css'
import { useSend } from './queries'

type Props = {
  label: string
  hint?: string
  button: string
  text: string
  onText: (text: string) => void
  /** Whether it can be sent; by default, once something is typed. */
  ready?: boolean
  send: (idempotencyKey: string) => Promise<unknown>
  children?: ReactNode
}

export function Write({ label, hint, button, text, onText, ready = text.trim() !== '', send, children }: Props) {
  const { t } = useWords()
  const once = useSendOnce()
  const sending = useSend(
    () => once(text, send),
    () => onText(''),
  )
  const submit = () => {
    if (ready && !sending.isPending) sending.mutate()
  }
  return (
    <div className={css.stack} onKeyDown={getHotkeyHandler([['mod+Enter', submit]])}>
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
      {sending.isError && <ProblemNote error={sending.error} title={t('problem.notSaved')} />}
      <div className={css.buttons}>
        <Button disabled={!ready || sending.isPending} onClick={submit}>
          {button}
        </Button>
        <span>
          <kbd>Ctrl</kbd>+<kbd>Enter</kbd>
        </span>
      </div>
    </div>
  )
}
