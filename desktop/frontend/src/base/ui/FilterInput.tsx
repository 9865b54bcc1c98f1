import { TextInput } from '@mantine/core'

type Props = { label: string; value: string; onChange: (text: string) => void }

/** A small box for narrowing down the rows beside it. Its label stands inside it. */
export function FilterInput({ label, value, onChange }: Props) {
  return (
    <TextInput
      aria-label={label}
      placeholder={label}
      value={value}
      onChange={(event) => onChange(event.currentTarget.value)}
    />
  )
}
