// One field's filter, of the kind that its type calls for.
import { Autocomplete, Checkbox, Select, TextInput, type AutocompleteProps } from '@mantine/core'
import { useState } from 'react'
import type { CodeList, Field, Schema } from '../../base/api/types'
import { useSuggestions } from '../fields/suggestions'
import { isNoDay, parseDate } from '../../base/format/time'
import { pick, useWords } from '../../base/i18n'
import { listOf } from '../../base/schema/fields'
import { readNumber } from '../../base/schema/numbers'
import { filterKind, type Condition } from '../../base/schema/search'
import { DateField } from '../../base/ui/DateField'
import css from './list.module.css'
import { fieldsTexts } from '../fields/texts'
import { recordTexts } from '../record/texts'
import { listTexts } from './texts'

type Props = { schema: Schema; field: Field; condition: Condition; set: (condition: Condition) => void }

export function FieldFilter(props: Props) {
  const kind = filterKind(props.schema, props.field)
  if (kind === 'range' || kind === 'amount') return <RangeFilter {...props} />
  if (kind === 'text') return <TextFilter {...props} />
  return <ChoiceFilter {...props} />
}

// No code of a list holds a control character, so this one can't be taken for a code.
const emptyChoice = '\u0000'

function ChoiceFilter({ schema, field, condition, set }: Props) {
  const { t, label, language } = useWords(fieldsTexts, listTexts)
  const items = listOf(schema, field)?.items.map((item) => ({ value: item.code, label: pick(item.label, language) }))
  const answers = [
    { value: 'true', label: t('record.yes') },
    { value: 'false', label: t('record.no') },
  ]
  const data = [...(items ?? answers), { value: emptyChoice, label: `(${t('list.empty')})` }]
  const value = condition.empty === true ? emptyChoice : (condition.eq ?? null)
  const choose = (chosen: string | null) =>
    set(chosen === emptyChoice ? { empty: true } : chosen === null ? {} : { eq: chosen })
  return (
    <Select
      label={label(field.label)}
      data={data}
      value={value}
      onChange={choose}
      clearable
      searchable={data.length > 9}
      placeholder={t('list.any')}
    />
  )
}

function TextFilter({ schema, field, condition, set }: Props) {
  const { label } = useWords()
  const list = listOf(schema, field)
  const common = { size: 'xs' as const, label: label(field.label), disabled: condition.empty === true }
  const typed = condition.eq ?? ''
  const onType = (eq: string) => set({ eq })
  return (
    <div>
      {list === null ? (
        <TextInput {...common} value={typed} onChange={(e) => onType(e.currentTarget.value)} />
      ) : (
        <SuggestionFilter {...common} codes={list} typed={typed} onType={onType} />
      )}
      <EmptyBox condition={condition} set={set} name={label(field.label)} />
    </div>
  )
}

type SuggestionProps = AutocompleteProps & { codes: CodeList; typed: string; onType: (typed: string) => void }

function SuggestionFilter({ codes, typed, onType, ...common }: SuggestionProps) {
  // Old records are still found by what has ended, such as an officer who has left.
  const items = codes.items.map((item) => ({ ...item, ended: false }))
  return <Autocomplete {...common} openOnFocus={false} {...useSuggestions({ ...codes, items }, typed, onType)} />
}

function RangeFilter({ schema, field, condition, set }: Props) {
  const { t, label } = useWords(listTexts, recordTexts)
  const amount = (at: 'from' | 'to') => {
    const key = at === 'from' ? 'least' : 'most'
    const typed = condition[key] ?? ''
    const read = readNumber(field, typed)
    return (
      <TextInput
        inputMode="decimal"
        aria-label={`${label(field.label)}, ${t(`list.${at}`)}`}
        disabled={condition.empty === true}
        value={typed}
        onChange={(e) => set({ ...condition, [key]: e.currentTarget.value })}
        error={typed.trim() === '' || typeof read === 'number' ? undefined : t(`form.${read}`)}
      />
    )
  }
  const day = (at: 'from' | 'to') => (
    <DayInput
      name={`${label(field.label)}, ${t(`list.${at}`)}`}
      typed={condition[at] ?? ''}
      type={(typed) => set({ ...condition, [at]: typed })}
      disabled={condition.empty === true}
    />
  )
  const edge = filterKind(schema, field) === 'amount' ? amount : day
  return (
    <div role="group" aria-label={label(field.label)}>
      <span className={css.rangeLabel}>{label(field.label)}</span>
      <div className={css.range}>
        {edge('from')}
        <span aria-hidden="true">–</span>
        {edge('to')}
      </div>
      <EmptyBox condition={condition} set={set} name={label(field.label)} />
    </div>
  )
}

type DayProps = { name: string; typed: string; type: (typed: string) => void; disabled: boolean }

/** What is no day narrows nothing, and says so once the input is left, or holds a day that no calendar has. */
function DayInput({ name, typed, type, disabled }: DayProps) {
  const { t } = useWords(listTexts)
  const [typing, setTyping] = useState(false)
  const wrong = typed.trim() !== '' && parseDate(typed) === null && (!typing || isNoDay(typed))
  return (
    <DateField
      aria-label={name}
      disabled={disabled}
      typed={typed}
      onType={type}
      error={wrong ? t(isNoDay(typed) ? 'list.noSuchDay' : 'list.badDate') : undefined}
      onFocus={() => setTyping(true)}
      onBlur={() => setTyping(false)}
    />
  )
}

function EmptyBox({ condition, set, name }: Pick<Props, 'condition' | 'set'> & { name: string }) {
  const { t } = useWords(listTexts)
  return (
    <Checkbox
      mt={3}
      label={t('list.empty')}
      aria-label={`${name}: ${t('list.empty')}`}
      checked={condition.empty === true}
      onChange={(e) => set(e.currentTarget.checked ? { ...condition, empty: true } : { ...condition, empty: false })}
    />
  )
}
