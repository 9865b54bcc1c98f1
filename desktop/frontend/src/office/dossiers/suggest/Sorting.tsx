// How a petition would be sorted, and who has reported the same before.
import { useDebouncedValue } from '@mantine/hooks'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useSaveValues } from '../../../base/api/queries'
import type { CollectionProps, Rec, Value, Values } from '../../../base/api/types'
import { Link, paths } from '../../../base/ui/router'
import { valueText } from '../../../feature/fields/FieldValue'
import { UrgencyInput } from '../../../feature/fields/UrgencyInput'
import { useWords } from '../../../base/i18n'
import { findField, listOf, urgency } from '../../../base/schema/fields'
import { Note } from '../../../base/ui/Note'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import css from './ai.module.css'
import { Suggested, SuggestionMark } from './Suggested'
import { useSuggests } from './switches'
import { dotted } from '../../../base/format/text'
import { type Sorting, suggestCalls } from './calls'
import { fieldsTexts } from '../../../feature/fields/texts'
import { namingOf } from '../../../feature/record/naming'
import { suggestTexts } from './texts'

/** The register that is sorted, the fields that it is sorted by, and the step before which sorting makes sense. */
export const petitions = {
  register: 'petitions',
  text: 'NoiDung',
  topic: 'LinhVuc',
  others: ['DiaDiem', 'Thon'],
  move: 'assign',
}

const fewestWords = 3

type Props = CollectionProps & {
  id: string | undefined
  typed: (name: string) => string
  onAccept: (values: Values) => void
}

/** Offers values only for fields that are still empty. Of danger it only warns, since the officer has to answer. */
export function SortingSuggestion({ schema, collection, id, typed, onAccept }: Props) {
  const { t, label, language } = useWords(fieldsTexts, suggestTexts)
  const [refused, setRefused] = useState(false)
  const sorting = useSorting(id, typed)
  if (sorting === undefined) return null
  // The model knows the usual departments, which this office may not have.
  const exists = (name: string, value: unknown) => {
    const field = findField(collection, name)
    const list = field && listOf(schema, field)
    return list?.records === undefined || list.items.some(({ code }) => code === value)
  }
  const empty = sorting.fields.filter(({ field, value }) => typed(field) === '' && exists(field, value))
  const open = empty.filter(({ field }) => field !== urgency)
  const danger = empty.find(({ field, value }) => field === urgency && value === true)
  return (
    <div className={css.stack}>
      {danger && <small role="status">{dotted(t('ai.mayBeUrgent'), label(danger.suggested.why))}</small>}
      {open.length > 0 && !refused && (
        <Suggested
          unmarked
          onAccept={() => onAccept(Object.fromEntries(open.map(({ field, value }) => [field, value as Value])))}
          onRefuse={() => setRefused(true)}
        >
          <dl className={css.rows}>
            {open.map(({ field: name, value, suggested }) => {
              const field = findField(collection, name)
              return (
                field && (
                  <div key={name} data-suggested-field={name}>
                    <dt>{label(field.label)}</dt>
                    <dd>
                      <b>{valueText(schema, field, value as Value, language, t)}</b>{' '}
                      <SuggestionMark score={suggested.score} /> <small>{label(suggested.why)}</small>
                    </dd>
                  </div>
                )
              )
            })}
          </dl>
          {id !== undefined && open.some(({ field }) => field === petitions.topic) && (
            <small>{t('ai.movesDeadline')}</small>
          )}
          {sorting.elsewhere !== null && (
            <p>
              {t('ai.elsewhere')} <small>{label(sorting.elsewhere.why)}</small>
            </p>
          )}
        </Suggested>
      )}
      {sorting.people > 0 && <Earlier sorting={sorting} />}
    </div>
  )
}

function useSorting(id: string | undefined, typed: Props['typed']): Sorting | undefined {
  const api = useApi(suggestCalls)
  const [asked] = useDebouncedValue(
    JSON.stringify(
      Object.fromEntries([petitions.text, petitions.topic, ...petitions.others].map((name) => [name, typed(name)])),
    ),
    300,
  )
  const values = JSON.parse(asked) as Record<string, string>
  const enabled = useSuggests('petition') && (values[petitions.text] ?? '').trim().split(/\s+/).length >= fewestWords
  const { data } = useQuery({
    queryKey: ['sorting', id, values],
    queryFn: ({ signal }) => api.sorting({ ...(id === undefined ? {} : { id }), values }, signal),
    enabled,
    placeholderData: keepPreviousData,
    gcTime: 0,
  })
  return enabled ? data : undefined
}

function Earlier({ sorting: { people, earlier } }: { sorting: Sorting }) {
  const { t, label } = useWords(suggestTexts)
  return (
    <Note tone="wait" title={t('ai.reported', { count: people })}>
      {earlier.map((task) => (
        <p key={task.id}>
          <Link to={paths.record(task.collection, task.id)}>{namingOf(task, t).about}</Link>{' '}
          <small>{dotted(namingOf(task, t).name, task.status && label(task.status))}</small>
        </p>
      ))}
    </Note>
  )
}

/** On the page of an open petition, accepting saves. One from an import or a program still asks for its urgency. */
export function SavedSorting({ record, ...pack }: CollectionProps & { record: Rec }) {
  const { t } = useWords()
  const save = useSaveValues(record)
  const keep = (values: Values) => !save.isPending && save.mutate(values)
  return (
    <>
      {(record.values[urgency] ?? null) === null && (
        <UrgencyInput typed="" onType={(typed) => keep({ [urgency]: typed === 'true' })} />
      )}
      <SortingSuggestion {...pack} id={record.id} typed={(name) => String(record.values[name] ?? '')} onAccept={keep} />
      {save.isError && <ProblemNote error={save.error} title={t('problem.notSaved')} />}
    </>
  )
}
