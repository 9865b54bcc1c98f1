// A question's reading as filters. Tab reaches them from the bar, the arrow keys change one, and Enter opens the answer.
import { Button } from '@mantine/core'
import type { KeyboardEvent } from 'react'
import { useWords } from '../../../base/i18n'
import type { QuestionReading } from './calls'
import css from './filters.module.css'
import { suggestTexts } from './texts'

type Props = {
  reading: QuestionReading
  /** Her choices that the node has yet to answer. */
  pending: Record<string, string>
  onChoose: (name: string, value: string) => void
  onOpen: () => void
  onLeave: () => void
}

export function ReadingFilters({ reading, pending, onChoose, onOpen, onLeave }: Props) {
  const { t, label } = useWords(suggestTexts)
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' && event.key !== 'Escape') return
    event.preventDefault()
    if (event.key === 'Enter') onOpen()
    else onLeave()
  }
  if (!reading.filters?.length) return null
  return (
    <fieldset className={css.filters}>
      <legend>{t('ai.filters')}</legend>
      {reading.filters.map(({ name, label: title, value, options }) => (
        <label key={name}>
          {label(title)}
          <select
            value={pending[name] ?? value}
            onChange={(event) => onChoose(name, event.currentTarget.value)}
            onKeyDown={onKeyDown}
          >
            {options.map((option) => (
              <option key={option.value} value={option.value}>
                {label(option.label)}
              </option>
            ))}
          </select>
        </label>
      ))}
      <Button variant="default" onClick={onOpen} onKeyDown={onKeyDown}>
        {t('ai.open')}
      </Button>
    </fieldset>
  )
}
