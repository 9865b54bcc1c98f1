// Chooses what a new record belongs to, such as the household of a review or the meeting of a conclusion.
import { Select } from '@mantine/core'
import { useDebouncedValue } from '@mantine/hooks'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useSearchPage } from '../../base/api/queries'
import type { Collection, Field, Rec } from '../../base/api/types'
import { accentsFirst } from '../../base/format/fold'
import { dotted } from '../../base/format/text'
import { showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { textIn } from '../../base/schema/fields'
import { inputId } from '../fields/FieldInput'
import { titleOf } from './naming'
import type { FormState } from './useRecordForm'

/** Returns the link without which a register's record means nothing. */
export const originField = ({ id, fields }: Collection) =>
  fields.find(({ link, required }) => link !== undefined && (required || id === 'poverty_reviews'))

export function OriginInput({ field, form }: { field: Field; form: FormState }) {
  const { t, label } = useWords()
  const api = useApi()
  const [register, id] = [field.link?.to ?? '', form.typed(field.name)]
  const [typed, setTyped] = useState('')
  // A kept draft has only the id, and the search may not find its record.
  const chosen = useQuery({
    queryKey: ['records', register, 'one', id],
    queryFn: () => api.record(register, id),
    enabled: id !== '',
  })
  const nameOf = (record: Rec) =>
    dotted(titleOf(record, t), textIn(record.values, 'Thon'), showDate(textIn(record.values, 'Ngay')))
  const [text] = useDebouncedValue(chosen.data && typed === nameOf(chosen.data) ? '' : typed, 200)
  const found = useSearchPage(register, { text, limit: 30 })
  const records = [...(found.data?.items ?? []), ...(chosen.data ? [chosen.data] : [])]
  const names = new Map(records.map((record) => [record.id, nameOf(record)]))
  return (
    <Select
      id={inputId(field.name)}
      label={label(field.label)}
      aria-label={label(field.label)}
      withAsterisk={field.required}
      placeholder={t('form.choose')}
      searchable
      openOnFocus={false}
      data={[...names].map(([value, name]) => ({ value, label: name }))}
      filter={({ options }) => accentsFirst(options, text, (option) => ('label' in option ? option.label : ''))}
      onSearchChange={setTyped}
      value={id || null}
      onChange={(value) => form.type(field.name, value ?? '')}
      error={form.errors[field.name] ?? (found.isError && t('problem.title'))}
    />
  )
}
