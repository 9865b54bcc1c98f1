// A day or a moment, typed short ("23/12", "mai", "8h") or taken from the browser's calendar.
import { ActionIcon, TextInput, type TextInputProps } from '@mantine/core'
import { useRef } from 'react'
import { inFull, parseDate, showDate } from '../format/time'
import { useWords } from '../i18n'
import { useNow } from '../node/useNow'
import { Icon } from '../ui/icons'
import css from './fields.module.css'

type Props = Omit<TextInputProps, 'value' | 'onChange'> & {
  moment: boolean
  typed: string
  onType: (typed: string) => void
}

export function DateInput({ moment, typed, onType, ...shown }: Props) {
  const { t } = useWords()
  const now = useNow()
  const picker = useRef<HTMLInputElement>(null)
  // Shown in full once the field is left.
  const complete = () => {
    const full = now === null ? typed : inFull(typed, moment, now)
    if (full !== typed) onType(full)
  }
  /** The hour that stands there stays. */
  const pick = (iso: string) => {
    if (iso !== '') onType(`${showDate(iso)}${/ \d{2}:\d{2}$/.exec(typed)?.[0] ?? ''}`)
  }
  return (
    <div className={css.date}>
      <TextInput
        placeholder={t(moment ? 'form.dateTimeHint' : 'form.dateHint')}
        {...shown}
        value={typed}
        onChange={(e) => onType(e.currentTarget.value)}
        onBlur={complete}
        rightSection={
          <ActionIcon tabIndex={-1} aria-label={t('form.calendar')} onClick={() => picker.current?.showPicker()}>
            <Icon name="calendar" size={16} />
          </ActionIcon>
        }
      />
      <input
        ref={picker}
        type="date"
        tabIndex={-1}
        aria-hidden
        value={parseDate(typed.slice(0, 10)) ?? ''}
        onChange={(e) => pick(e.currentTarget.value)}
      />
    </div>
  )
}
