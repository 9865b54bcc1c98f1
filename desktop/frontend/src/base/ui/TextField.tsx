import { TextInput, type TextInputProps } from '@mantine/core'
import { useOwnText } from '../drafts/ownText'

type Props = Omit<TextInputProps, 'value' | 'onChange'> & { typed: string; onType: (typed: string) => void }

/** A line of text in a large form. A key redraws only this field. */
export function TextField({ typed, onType, ...shown }: Props) {
  const [text, setText] = useOwnText(typed, onType)
  return <TextInput autoComplete="off" {...shown} value={text} onChange={(e) => setText(e.currentTarget.value)} />
}
