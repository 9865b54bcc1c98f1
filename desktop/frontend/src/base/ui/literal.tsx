// Inputs for what must arrive key by key: codes, passwords and network addresses. None of them rewrites its text, since
// that makes an input method repeat the letters that it is still composing. The node ignores a code's letter case.
import * as mantine from '@mantine/core'
import type { ReactNode } from 'react'
import { useWords } from '../i18n'

type Field = Omit<mantine.TextInputProps, 'onChange' | 'rows'> & {
  /** More than one makes it a text area. */
  rows?: number
  onChange: (event: { currentTarget: { value: string } }) => void
}

const hasAccent = (text: string) => /[\p{M}đĐ]/u.test(text.normalize('NFD'))

/** Puts a hint under an input whose text has an accent. It is no error, because a password may have accents. */
function useKeyboardHint(value: unknown, kind: 'password' | 'plain') {
  const { t } = useWords()
  const shown = typeof value === 'string' && hasAccent(value)
  return (input: ReactNode) => (
    <>
      {input}
      <div aria-live="polite">
        {shown && <mantine.InputDescription mt={4}>{t(`keyboard.${kind}`)}</mantine.InputDescription>}
      </div>
    </>
  )
}

/** A code, or the address of a machine. */
export function LiteralInput(props: Field) {
  const inputContainer = useKeyboardHint(props.value, 'plain')
  const all = { autoComplete: 'off', autoCapitalize: 'off', spellCheck: false, inputContainer, ...props }
  return props.rows === undefined ? (
    <mantine.TextInput {...all} />
  ) : (
    <mantine.Textarea {...(all as mantine.TextareaProps)} />
  )
}

export function PasswordInput(props: mantine.PasswordInputProps) {
  return <mantine.PasswordInput inputContainer={useKeyboardHint(props.value, 'password')} {...props} />
}
