// Chooses the field that a file's column goes into.
import { NativeSelect } from '@mantine/core'
import { useState } from 'react'
import type { Collection } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { receptionTexts } from '../dossiers/reception/texts'
import { importsTexts } from './texts'

type Props = { collection: Collection; heading: string; value: string; onChange: (field: string) => void }

/**
 * Lists only the chosen field until it is focused or pressed. An export of dossiers has over a hundred columns, and
 * listing every field for each of them is too slow on an old PC.
 */
export function FieldChooser({ collection, heading, value, onChange }: Props) {
  const { t, label } = useWords(importsTexts, receptionTexts)
  const [used, setUsed] = useState(false)
  const options = (answers: boolean) =>
    collection.fields
      .filter(({ name, answer = false }) => answer === answers && (used || name === value))
      .map((field) => ({ value: field.name, label: label(field.label) }))
  const answers = options(true)
  return (
    <NativeSelect
      aria-label={t('sheets.fieldOf', { column: heading })}
      data={[
        { value: '', label: t('sheets.skip') },
        ...options(false),
        ...(answers.length === 0 ? [] : [{ group: t('answers.title'), items: answers }]),
      ]}
      value={value}
      onFocus={() => setUsed(true)}
      onPointerDown={() => setUsed(true)}
      onChange={(event) => onChange(event.currentTarget.value)}
    />
  )
}
