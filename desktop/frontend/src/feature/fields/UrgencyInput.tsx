// Whether a petition is urgent. Lives may depend on it, so neither a default nor a suggestion ever answers.
import { Group, Radio } from '@mantine/core'
import type { KeyboardEvent } from 'react'
import { useWords } from '../../base/i18n'
import { fieldsTexts } from './texts'

/** The keys are digits, because both answers begin with K in Vietnamese. */
const answers = [
  { key: '1', value: 'true', text: 'urgency.yes' },
  { key: '2', value: 'false', text: 'urgency.no' },
] as const

type Props = { id?: string; typed: string; onType: (typed: string) => void; error?: string | undefined }

export function UrgencyInput({ id, typed, onType, error }: Props) {
  const { t } = useWords(fieldsTexts)
  const onKeyDown = (event: KeyboardEvent) => {
    const { key, ctrlKey, metaKey, altKey, currentTarget } = event
    // An arrow would give the first answer, which a petition's own page saves at once. So it only moves the focus.
    if (typed === '' && key.startsWith('Arrow')) {
      event.preventDefault()
      currentTarget.closest('[role="radiogroup"]')?.querySelector<HTMLElement>('input:not(:focus)')?.focus()
    }
    const answer = answers.find((one) => one.key === key)
    if (answer !== undefined && !ctrlKey && !metaKey && !altKey) onType(answer.value)
  }
  return (
    <Radio.Group
      my={8}
      label={t('urgency.question')}
      withAsterisk
      value={typed || null}
      onChange={onType}
      error={error}
    >
      <Group mt={4}>
        {answers.map(({ key, value, text }, i) => (
          <Radio
            key={key}
            {...(i === 0 && id !== undefined && { id })}
            value={value}
            aria-keyshortcuts={key}
            onKeyDown={onKeyDown}
            label={
              <>
                {t(text)} <kbd>{key}</kbd>
              </>
            }
          />
        ))}
      </Group>
    </Radio.Group>
  )
}
