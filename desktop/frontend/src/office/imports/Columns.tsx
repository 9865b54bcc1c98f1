// The file's columns beside the fields proposed for them, and the questions that the file leaves open.
import { Autocomplete, Checkbox, NativeSelect } from '@mantine/core'
import { useSuggests } from '../dossiers/suggest/switches'
import type { CollectionProps } from '../../base/api/types'
import { dotted } from '../../base/format/text'
import { useWords } from '../../base/i18n'
import { findField } from '../../base/schema/fields'
import { Table, type Column } from '../../base/ui/Table'
import { FieldChooser } from './FieldChooser'
import { Converted } from './Converted'
import css from './sheets.module.css'
import type { Choices, Preview, PreviewColumn } from './calls'
import { importsTexts } from './texts'
import { codesOf, unanswered, withMeaning } from './wordQuestions'

type Props = CollectionProps & { preview: Preview; choices: Choices; choose: (choices: Choices) => void }

export function Columns({ disabled, ...props }: Props & { disabled: boolean }) {
  const { t } = useWords(importsTexts)
  const { preview, choices, choose } = props
  const orders = [
    { value: '', label: t('sheets.byColumn') },
    ...(['dmy', 'mdy'] as const).map((value) => ({ value, label: t(`sheets.${value}`) })),
  ]
  const columns: Column<PreviewColumn>[] = [
    {
      id: 'column',
      header: t('sheets.column'),
      width: '24%',
      value: ({ heading, letter }) => dotted(heading !== letter && !letter.startsWith('+') && letter, heading),
    },
    {
      id: 'samples',
      header: t('sheets.samples'),
      cell: ({ samples }) => (
        <div className={css.samples}>
          {samples.map((sample, i) => (
            <span key={i}>
              <Converted {...sample} />
            </span>
          ))}
        </div>
      ),
    },
    { id: 'field', header: t('sheets.field'), width: '33%', cell: (column) => <Target {...props} column={column} /> },
  ]
  return (
    <fieldset className={css.card} disabled={disabled}>
      {[...new Set([...preview.lacking, ...Object.keys(choices.values ?? {})])].map((name) => (
        <Lacking key={name} {...props} name={name} />
      ))}
      <Table
        label={t('sheets.column')}
        columns={columns}
        rows={preview.columns}
        rowKey={({ letter }) => letter}
        rowProps={(column) => ({
          tone: column.field === '' ? 'muted' : undefined,
          'data-doubt': isDoubtful(column, choices) || undefined,
        })}
        allRows
      />
      <div className={css.options}>
        <NativeSelect
          label={t('sheets.dates')}
          data={orders}
          value={choices.dates ?? ''}
          onChange={(e) => choose({ ...choices, dates: e.currentTarget.value })}
        />
      </div>
    </fieldset>
  )
}

function useCodes(register: CollectionProps, name: string) {
  const { label } = useWords()
  return codesOf(register, name).map((item) => ({ value: item.code, label: label(item.label) }))
}

/** Whether a column's field was guessed, or some of its words still have no meaning. */
const isDoubtful = (column: PreviewColumn, choices: Choices) =>
  column.by === 'content' || unanswered(column, choices).length > 0

/** The field that a column goes into, and the questions about it. */
function Target({ column, ...props }: Props & { column: PreviewColumn }) {
  const { t } = useWords(importsTexts)
  const { collection, preview, choices, choose } = props
  const { letter, heading, field } = column
  const codes = useCodes(props, field)
  const known = new Map(Object.entries(column.known ?? {}))
  return (
    <>
      <FieldChooser
        collection={collection}
        heading={heading}
        value={choices.columns?.[letter] ?? field}
        onChange={(name) => choose({ ...choices, columns: { ...choices.columns, [letter]: name } })}
      />
      {column.by === 'content' && <small>{t('sheets.guessed')}</small>}
      {field !== '' && preview.columns.some((other) => other !== column && other.field === field) && (
        <small>{t('sheets.joined')}</small>
      )}
      {column.bare === true && <AddAccents {...props} field={field} />}
      {[...column.unknown, ...known.keys()].map((word) => (
        <NativeSelect
          key={word}
          label={t('sheets.means', { word })}
          description={t(known.has(word) ? 'sheets.remembered' : 'sheets.willRemember')}
          data={[
            ...(known.has(word) ? [] : [{ value: word, label: '?' }]),
            ...codes,
            { value: '', label: t('sheets.noValue') },
          ]}
          value={choices.words?.[field]?.[word] ?? known.get(word) ?? word}
          onChange={(e) => choose(withMeaning(choices, field, word, e.currentTarget.value))}
        />
      ))}
    </>
  )
}

function AddAccents({ field, choices, choose }: Props & { field: string }) {
  const { t } = useWords(importsTexts)
  const { accents = [] } = choices
  const checked = accents.includes(field)
  if (!useSuggests('accents') && !checked) return null
  const toggle = () =>
    choose({ ...choices, accents: checked ? accents.filter((other) => other !== field) : [...accents, field] })
  return <Checkbox mt={6} label={t('ai.column')} checked={checked} onChange={toggle} />
}

function Lacking({ name, ...props }: Props & { name: string }) {
  const { t, label } = useWords(importsTexts)
  const { collection, choices, choose } = props
  const codes = useCodes(props, name)
  const field = findField(collection, name)
  const value = choices.values?.[name] ?? ''
  const set = (text: string) => text !== value && choose({ ...choices, values: { ...choices.values, [name]: text } })
  return (
    <Autocomplete
      className={css.lacking}
      label={t('sheets.lacking', { field: field === undefined ? name : label(field.label) })}
      data={[...new Set(codes.map((code) => code.label))]}
      defaultValue={value}
      onBlur={(e) => set(e.currentTarget.value)}
    />
  )
}
