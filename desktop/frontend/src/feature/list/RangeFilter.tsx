// Limits a field of days or amounts at either end, or at both.
import { TextInput } from '@mantine/core'
import { useState } from 'react'
import { useNow } from '../../base/api/useNow'
import { isNoDay, parseDate, readDay, showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { isNumber, readNumber } from '../../base/schema/numbers'
import { DateField } from '../../base/ui/DateField'
import { Form } from '../../base/ui/Form'
import { recordTexts } from '../record/texts'
import css from './filter.module.css'
import type { Change, ListFilter } from './filters'
import { listTexts } from './texts'

type Props = NonNullable<ListFilter['range']> & { name: string; pick: (change: Change) => void }

export function RangeFilter({ name, field, condition, to: changeTo, pick }: Props) {
  const { t } = useWords(listTexts, recordTexts)
  const now = useNow()
  const isAmount = isNumber(field)
  const [typed, setTyped] = useState({
    from: condition.least ?? condition.from ?? '',
    to: condition.most ?? condition.to ?? '',
  })
  const [tried, setTried] = useState(false)
  const read = (text: string): { kept: string; order?: number; error?: string } => {
    if (text.trim() === '') return { kept: '' }
    if (isAmount) {
      const amount = readNumber(field, text)
      return typeof amount === 'number'
        ? { kept: text.trim(), order: amount }
        : { kept: '', error: t(`form.${amount}`) }
    }
    const day = now === null ? parseDate(text) : readDay(text, now)
    if (day === null) return { kept: '', error: t(isNoDay(text) ? 'list.noSuchDay' : 'list.badDate') }
    return { kept: showDate(day), order: Date.parse(day) }
  }
  const [from, to] = [read(typed.from), read(typed.to)]
  const isReversed = (from.order ?? -Infinity) > (to.order ?? Infinity)
  const errors = { from: from.error, to: isReversed ? t('filter.reversed') : to.error }
  const submit = () => {
    setTried(true)
    if (errors.from !== undefined || errors.to !== undefined) return
    pick(changeTo(isAmount ? { least: from.kept, most: to.kept } : { from: from.kept, to: to.kept }))
  }
  const input = (end: 'from' | 'to') => {
    const shared = { label: t(`filter.${end}`), autoFocus: end === 'from', error: tried && errors[end] }
    const type = (text: string) => setTyped((last) => ({ ...last, [end]: text }))
    return isAmount ? (
      <TextInput {...shared} inputMode="decimal" value={typed[end]} onChange={(e) => type(e.currentTarget.value)} />
    ) : (
      <DateField {...shared} typed={typed[end]} onType={type} />
    )
  }
  return (
    <div className={css.range}>
      <Form aria-label={name} onSubmit={submit} submitLabel={t('list.filters')} errors={[]}>
        <b>{name}</b>
        {input('from')}
        {input('to')}
      </Form>
    </div>
  )
}
