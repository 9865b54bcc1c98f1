// The one date field. It takes a day with or without an hour, typed short ("23/12", "mai 8h") or picked from the
// browser's calendar. Read its text with `readDay` or `readMoment`.
import { ActionIcon, TextInput, type TextInputProps } from '@mantine/core'
import { useRef } from 'react'
import { useOwnText } from '../drafts/ownText'
import { completeDate, parseDate, showDate, type DateKind } from '../format/time'
import { useWords } from '../i18n'
import { useNow } from '../api/useNow'
import { Icon } from './icons'
import css from './date.module.css'

type Props = Omit<TextInputProps, 'value' | 'onChange'> & {
  kind?: DateKind
  typed: string
  onType: (typed: string) => void
  /** A moment in the year that a day without one belongs to. Now, by default. */
  near?: number
}

export function DateField({ kind = 'day', typed: inForm, onType, near, ...shown }: Props) {
  const [typed, setTyped] = useOwnText(inForm, onType)
  const { t } = useWords()
  const now = useNow()
  const picker = useRef<HTMLInputElement>(null)
  // Shown in full once the field is left.
  const complete = () => {
    const full = now === null ? typed : completeDate(typed, kind, near ?? now)
    if (full !== typed) onType(full)
  }
  // Picking a day keeps the hour that was typed.
  const pick = (iso: string) => {
    if (iso !== '') onType(`${showDate(iso)}${/ \d{2}:\d{2}$/.exec(typed)?.[0] ?? ''}`)
  }
  return (
    <div className={css.date}>
      <TextInput
        placeholder={t(kind === 'day' ? 'form.dateHint' : 'form.dateTimeHint')}
        autoComplete="off"
        {...shown}
        value={typed}
        onChange={(e) => setTyped(e.currentTarget.value)}
        onBlur={(event) => {
          complete()
          shown.onBlur?.(event)
        }}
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
