// The inputs for a procedure's questions, at reception and on the dossier's page.
import { Select, TextInput, type ComboboxItem, type SelectProps } from '@mantine/core'
import { useState } from 'react'
import { useSchema } from '../../../base/api/queries'
import { accentsFirst, folded } from '../../../base/format/fold'
import { useWords } from '../../../base/i18n'
import { useNow } from '../../../base/api/useNow'
import { DateField } from '../../../base/ui/DateField'
import { FieldRows } from '../../../base/ui/Form'
import { nameInput, offering, type Offer } from '../../../base/ui/offers'
import { TextField } from '../../../base/ui/TextField'
import { readAnswer, type Question, type Said } from './answers'
import css from './reception.module.css'
import type { Preview } from './calls'
import { fieldsTexts } from '../../../feature/fields/texts'
import { receptionTexts } from './texts'

export const questionInput = (field: string) => `said-${field}`

export const whyUnreadable = (type: string) =>
  type === 'date' ? 'answers.noDay' : type === 'integer' ? 'answers.noNumber' : 'answers.long'

/** A question's own wording is Vietnamese. In English it goes by its field's name. */
export function useQuestionLabel() {
  const { language, label } = useWords()
  return (question: Question) => (language === 'vi' ? question.label : label(question.field.label))
}

type Props = {
  questions: Question[]
  said: Said
  set: (field: string, typed: string) => void
  /** Answers that are taken from the applicant. They are shown, and Tab passes them. */
  known?: Said
  /** The fields to mark as not asked yet. */
  open?: string[]
  /** The field with which a dialog begins. */
  focus?: string | undefined
  warnings: Preview['warnings']
  /** Answers that can be taken instead of typed, by field. */
  offers?: Record<string, Offer[]>
  /** Puts each input beside its label, in place of two columns. */
  rows?: boolean
}

export function AnswerInputs({ rows = false, ...props }: Props) {
  const inputs = <Inputs {...props} />
  return (
    <div className={rows ? undefined : css.grid} data-advice>
      {rows ? <FieldRows>{inputs}</FieldRows> : inputs}
    </div>
  )
}

function Inputs({ questions, said, set, known = {}, open = [], focus, warnings, offers = {} }: Props) {
  const { t, label } = useWords(receptionTexts)
  const labelOf = useQuestionLabel()
  const now = useNow()
  const lists = useSchema().data?.code_lists
  const [typing, setTyping] = useState<string | null>(null)
  const remarkOn = ({ field }: Question) => {
    if (open.includes(field.name)) return t('reception.notAsked')
    if (typing === field.name) return undefined // half an answer is always wrong
    if (now !== null && readAnswer(field, said[field.name] ?? '', now) === null) return t(whyUnreadable(field.type))
    const warning = warnings.find(({ fields }) => fields[0] === field.name || fields[0] === field.year)
    return warning && label(warning.message)
  }
  return (
    <>
      {questions.map((question) => {
        const { name, type, list, year, person } = question.field
        const typed = said[name] ?? ''
        const common = {
          name: questionInput(name),
          label: labelOf(question),
          error: remarkOn(question),
          withAsterisk: question.required,
          autoComplete: 'off',
          'data-autofocus': name === focus || undefined,
          onInput: () => setTyping(name),
          onBlur: () => setTyping(null),
        }
        if (name in known)
          return <TextInput key={name} {...common} value={typed} variant="filled" readOnly tabIndex={-1} />
        if (type === 'date')
          return (
            <DateField
              key={name}
              {...common}
              {...(year === undefined ? {} : { placeholder: t('answers.dayOrYear') })}
              typed={typed}
              onType={(text) => set(name, text)}
            />
          )
        if (list !== null)
          return (
            <Choice
              key={name}
              {...common}
              {...offering(offers[name])}
              id={common.name}
              items={(lists?.[list]?.items ?? []).map((item) => ({ value: item.code, label: label(item.label) }))}
              code={typed}
              choose={(code) => set(name, code)}
            />
          )
        return (
          <TextField
            key={name}
            {...common}
            {...(person === true && nameInput(typed, (text) => set(name, text), offers[name]))}
            inputMode={type === 'integer' ? 'numeric' : 'text'}
            typed={typed}
            onType={(text) => set(name, text)}
          />
        )
      })}
    </>
  )
}

const letters = (text: string) => folded(text).replace(/[^a-z]/g, '')

/** Finds "Ê-đê" by "ede". An item that is spelled just so comes first. */
function beginningWith(items: ComboboxItem[], search: string): ComboboxItem[] {
  const isExact = (item: ComboboxItem) => Number(letters(item.label) === letters(search))
  const found = items.filter((item) => letters(item.label).startsWith(letters(search)))
  return accentsFirst(found, search, ({ label }) => label).sort((a, b) => isExact(b) - isExact(a))
}

type ChoiceProps = SelectProps & { items: ComboboxItem[]; code: string; choose: (code: string) => void }

/** An item of a list, chosen by its first letters and Tab. */
function Choice({ items, code, choose, ...input }: ChoiceProps) {
  const { t } = useWords(fieldsTexts)
  return (
    <Select
      {...input}
      data={items}
      searchable
      filter={({ search }) => beginningWith(items, search)}
      selectFirstOptionOnChange
      openOnFocus={false}
      allowDeselect={false}
      clearable
      placeholder={t('form.choose')}
      nothingFoundMessage={t('links.none')}
      value={code || null}
      onChange={(chosen) => choose(chosen ?? '')}
      onBlur={(event) => {
        const search = event.currentTarget.value
        const meant = letters(search) === '' ? undefined : beginningWith(items, search)[0]
        if (meant !== undefined && meant.value !== code) choose(meant.value)
        input.onBlur?.(event)
      }}
    />
  )
}
