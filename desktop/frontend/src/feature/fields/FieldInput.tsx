// The input of any field of any pack, chosen by the field's type and list alone.
import { Autocomplete, Select, TagsInput, Textarea, TextInput } from '@mantine/core'
import { memo, useState, type KeyboardEvent } from 'react'
import { useOwnText } from '../../base/drafts/ownText'
import { useWithheld } from '../../base/api/queries'
import type { CodeList, Collection, Field } from '../../base/api/types'
import { hasTyped } from '../../base/format/fold'
import { pick, useWords } from '../../base/i18n'
import { dateKind, isDayKind, isUrgency, splitLines } from '../../base/schema/fields'
import { isNumber, unitOf } from '../../base/schema/numbers'
import { DateField } from '../../base/ui/DateField'
import { ManyChoices } from '../../base/ui/ManyChoices'
import { nameInput } from '../../base/ui/offers'
import { dotted } from '../../base/format/text'
import css from './fields.module.css'
import { EmptyListOffer } from './FillList'
import { useSuggestions } from './suggestions'
import { recordTexts } from '../record/texts'
import { fieldsTexts } from './texts'
import { UrgencyInput } from './UrgencyInput'

type FieldInputProps = {
  collection: Collection
  field: Field
  list: CodeList | null
  typed: string
  /** Should stay the same function from one drawing to the next. */
  onType: (name: string, typed: string) => void
  error: string | undefined
}

type InputProps = Omit<FieldInputProps, 'onType'> & { onType: (typed: string) => void }

export const inputId = (name: string) => `field-${name}`

/** Memoised: a key pressed in one field of a long form draws that field alone. */
export const FieldInput = memo(function FieldInput(props: FieldInputProps) {
  const { fee } = props.collection
  const isFee = props.field.name === fee?.amount || props.field.name === fee?.exemption
  return isFee ? <FeeInput {...props} /> : <AnyInput {...props} />
})

/** An officer who may not change fees sees the amount, and can't type in it. */
function FeeInput(props: FieldInputProps) {
  return (
    <fieldset disabled={useWithheld(props.collection.id, 'fee')} style={{ display: 'contents' }}>
      <AnyInput {...props} />
    </fieldset>
  )
}

/** Work isn't offered to an officer who may not open it. */
function offeredIn({ collection, field, list }: Omit<FieldInputProps, 'onType'>): CodeList | null {
  if (list === null || field.name !== collection.assigned || collection.assignable !== true) return list
  return { ...list, items: list.items.map((item) => (item.no_work === true ? { ...item, ended: true } : item)) }
}

function AnyInput({ onType, ...rest }: FieldInputProps) {
  const { field } = rest
  const list = offeredIn(rest)
  const props: InputProps = { ...rest, list, onType: (typed) => onType(field.name, typed) }
  if (field.type === 'date' || field.type === 'datetime') return <DayInput {...props} />
  if (isDayKind(rest.collection, field)) return <DayKindInput {...props} />
  if (isUrgency(rest.collection, field.name)) return <UrgencyInput {...props} id={inputId(field.name)} />
  if (field.type === 'bool') return <BoolInput {...props} />
  if (field.type === 'list') return <ListInput {...props} />
  if (list === null) return <PlainInput {...props} />
  // Officers, departments and hamlets are chosen: a mistyped name would remind nobody.
  const chosen = list.records !== undefined && field.type === 'code'
  return list.open && !chosen ? <SuggestionInput {...props} list={list} /> : <ChoiceInput {...props} list={list} />
}

/** What every input shares: its label, hint, error and the name that errors point to. */
function useCommon({ field, error }: InputProps, format?: string) {
  const { label } = useWords()
  const hint = field.hint === null ? '' : label(field.hint)
  return {
    id: inputId(field.name),
    name: field.name,
    label: label(field.label),
    'aria-label': label(field.label),
    description: dotted(hint, format) || undefined,
    error,
    // Not the browser's `required`: its bubbles speak the browser's language and stop the form.
    withAsterisk: field.required,
    'aria-required': field.required,
    autoComplete: 'off',
    'data-person': field.person === true || undefined,
  }
}

function PlainInput(props: InputProps) {
  const { t } = useWords(fieldsTexts)
  const { field } = props
  const [typed, onType] = useOwnText(props.typed, props.onType)
  const common = useCommon(props)
  const unit = unitOf(field)
  if (field.generated !== '')
    return (
      <TextInput
        {...common}
        data-generated
        placeholder={t('record.temporaryNew')}
        value={typed}
        onChange={(e) => onType(e.currentTarget.value)}
      />
    )
  if (field.type === 'multiline')
    return (
      <Textarea
        {...common}
        autosize
        minRows={3}
        maxRows={10}
        value={typed}
        onChange={(e) => onType(e.currentTarget.value)}
      />
    )
  return (
    <TextInput
      {...common}
      {...(field.person === true && nameInput(typed, onType))}
      inputMode={field.type === 'decimal' ? 'decimal' : isNumber(field) ? 'numeric' : 'text'}
      rightSection={unit === '' ? undefined : <span className={css.unit}>{unit}</span>}
      rightSectionWidth={unit === '' ? undefined : `${unit.length + 3}ch`}
      rightSectionPointerEvents="none"
      value={typed}
      onChange={(e) => onType(e.currentTarget.value)}
    />
  )
}

function DayInput(props: InputProps) {
  return <DateField {...useCommon(props)} kind={dateKind(props.field)} typed={props.typed} onType={props.onType} />
}

function BoolInput(props: InputProps) {
  const { t } = useWords(fieldsTexts)
  const common = useCommon(props)
  const data = [
    { value: 'true', label: t('record.yes') },
    { value: 'false', label: t('record.no') },
  ]
  return (
    <Select
      {...common}
      data={data}
      clearable
      placeholder={t('form.choose')}
      value={props.typed || null}
      onChange={(v) => props.onType(v ?? '')}
    />
  )
}

/** An empty value means a day off, so it shows as one. */
function DayKindInput(props: InputProps) {
  const { t } = useWords(recordTexts)
  const label = t('record.dayKind.label')
  return (
    <Select
      {...useCommon(props)}
      label={label}
      aria-label={label}
      description={undefined}
      data={[
        { value: 'false', label: t('record.dayKind.off') },
        { value: 'true', label: t('record.dayKind.worked') },
      ]}
      allowDeselect={false}
      value={props.typed || 'false'}
      onChange={(v) => props.onType(v ?? '')}
    />
  )
}

type WithList = InputProps & { list: CodeList }

function useChoices(list: CodeList, chosen: string[]) {
  const { language } = useWords()
  const offered = list.items.filter((item) => item.ended !== true || chosen.includes(item.code))
  const known = offered.map((item) => ({ value: item.code, label: pick(item.label, language) }))
  const strange = chosen.filter((code) => !list.items.some((item) => item.code === code))
  // A stored code that the list no longer has stays visible and selected.
  return [...known, ...strange.map((code) => ({ value: code, label: code }))]
}

function ChoiceInput(props: WithList) {
  const { t } = useWords(fieldsTexts)
  const common = useCommon(props)
  const data = useChoices(props.list, props.typed === '' ? [] : [props.typed])
  // Tab takes the only item that the typed letters leave. Otherwise they would be dropped without a word.
  const takeOnTab = (event: KeyboardEvent<HTMLInputElement>) => {
    const search = event.currentTarget.value.trim()
    if (event.key !== 'Tab' || search === '') return
    const [only, another] = data.filter(({ label }) => hasTyped(label, search))
    if (only !== undefined && another === undefined && only.value !== props.typed) props.onType(only.value)
  }
  // A list that opens moves Enter back to the stored item, although it marks the first match. So a key that opens it
  // has to select that match.
  const [typing, setTyping] = useState(false)
  const searchable = data.length > 8 || props.list.records !== undefined
  const clear = () => props.typed !== '' && props.onType('')
  const select = (
    <Select
      {...common}
      onKeyDown={(event) => {
        setTyping(event.key !== 'Tab')
        takeOnTab(event)
        if (!searchable && ['Backspace', 'Delete'].includes(event.key)) clear()
      }}
      onInput={(event) => event.currentTarget.value === '' && clear()}
      allowDeselect={false}
      onKeyUp={() => setTyping(false)}
      selectFirstOptionOnDropdownOpen={typing && props.list.records !== undefined}
      data={data}
      searchable={searchable}
      selectFirstOptionOnChange={props.list.records !== undefined}
      nothingFoundMessage={t('links.none')}
      openOnFocus={false}
      clearable={!props.field.required}
      placeholder={t('form.choose')}
      value={props.typed || null}
      onChange={(v) => props.onType(v ?? '')}
    />
  )
  if (props.list.records === undefined) return select
  return (
    <div>
      {select}
      <EmptyListOffer list={props.field.list} />
    </div>
  )
}

/** A list with no official text: its items are suggestions, any text is taken. */
function SuggestionInput(props: WithList) {
  const common = useCommon(props)
  return <Autocomplete {...common} openOnFocus={false} {...useSuggestions(props.list, props.typed, props.onType)} />
}

function ListInput(props: InputProps) {
  const { t } = useWords(recordTexts)
  const { list, typed, onType } = props
  const common = useCommon(props, list === null ? t('form.onePerLine') : undefined)
  if (list === null)
    return (
      <Textarea
        {...common}
        autosize
        minRows={2}
        maxRows={10}
        value={typed}
        onChange={(e) => onType(e.currentTarget.value)}
      />
    )
  return <CodesInput {...props} list={list} />
}

function CodesInput(props: WithList) {
  const common = useCommon(props)
  const codes = splitLines(props.typed)
  const data = useChoices(props.list, codes)
  const onChange = (chosen: string[]) => props.onType(chosen.join('\n'))
  if (!props.list.open || props.list.records !== undefined)
    return <ManyChoices {...common} openOnFocus={false} data={data} value={codes} onChange={onChange} clearable />
  return (
    <TagsInput
      {...common}
      openOnFocus={false}
      data={data.map((choice) => choice.value)}
      value={codes}
      onChange={onChange}
    />
  )
}
