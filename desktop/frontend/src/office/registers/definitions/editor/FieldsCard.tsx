// What a register records: a row for each field.
import { ActionIcon, Checkbox, NativeSelect, TextInput } from '@mantine/core'
import { useApart } from '../../../../base/api/queries'
import { useState } from 'react'
import { useWords } from '../../../../base/i18n'
import { Icon } from '../../../../base/ui/icons'
import { Card } from '../../../../base/ui/Page'
import { Table, type Column } from '../../../../base/ui/Table'
import { Additions } from './Additions'
import css from './editor.module.css'
import { byId, describesPerson, hasChoices, hasRole, isNumber, keepAsText, nextId, put, retypeColumn } from './edits'
import { FieldDialog } from './FieldDialog'
import { Problems } from './Problems'
import { namedRows, type Editing } from './useEditor'
import { dotted } from '../../../../base/format/text'
import type { BuiltInRegister, DefinedField, FieldType } from './calls'
import { editorTexts } from './texts'

const typeGroups = {
  plain: ['text', 'multiline', 'integer', 'decimal', 'money', 'date', 'bool', 'choice', 'choices'],
  person: ['name', 'phone', 'identity', 'address'],
  work: ['hamlet', 'officer', 'status', 'deadline'],
} as const satisfies Record<string, FieldType[]>

type Props = Editing & { builtIn: BuiltInRegister | undefined; guessed: number[]; confirm: (id: number) => void }

export function FieldsCard({ builtIn, guessed, confirm, ...editing }: Props) {
  const apart = useApart()
  const { t, label } = useWords(editorTexts)
  const { definition, sent, change, verdict, dropped } = editing
  const [opened, setOpened] = useState<number>()
  const [added, setAdded] = useState<number>()
  const set = (field: DefinedField) => change({ ...definition, fields: put(definition.fields, field) })
  const problemsOf = ({ id }: DefinedField) => verdict.problems.filter(({ field }) => field === id)
  const named = (field: DefinedField, what: string) => `${field.label || t('editor.newField')}: ${what}`
  const sourceOf = ({ id }: DefinedField) => dropped?.proposal.sources.find((source) => source.field === id)
  const doubtAbout = (field: DefinedField) => {
    const source = sourceOf(field)
    if (source?.question) return dotted(source.sample, field.unit, label(source.question))
    return source ? t('editor.emptyColumn') : field.unit // A draft that was kept has nothing of its list.
  }
  const types = (['plain', 'person', 'work'] as const).map((group) => ({
    group: t(`editor.group.${group}`),
    items: typeGroups[group]
      .filter((type) => builtIn === undefined || (type !== 'status' && type !== 'deadline'))
      .map((type) => ({ value: type, label: t(`editor.type.${type}`) })),
  }))
  const tick = (key: 'required' | 'personal', fixed: (field: DefinedField) => boolean): Column<DefinedField> => ({
    id: key,
    header: t(`editor.${key}`),
    width: 'fit',
    cell: (field) => (
      <Checkbox
        aria-label={named(field, t(`editor.${key}`))}
        title={key === 'personal' ? t('editor.personalHint') : undefined}
        checked={field[key] === true}
        disabled={fixed(field)}
        onChange={(event) => set({ ...field, [key]: event.currentTarget.checked })}
      />
    ),
  })
  const columns: Column<DefinedField>[] = [
    {
      id: 'label',
      header: t('editor.fieldName'),
      cell: (field) => (
        <>
          <TextInput
            aria-label={t('editor.fieldName')}
            placeholder={t('editor.fieldName')}
            title={field.label}
            autoFocus={field.id === added}
            value={field.label}
            error={problemsOf(field).length > 0}
            onChange={(event) => set({ ...field, label: event.currentTarget.value })}
          />
          <Problems of={problemsOf(field)} />
        </>
      ),
    },
    {
      id: 'source',
      header: t(dropped === null ? 'editor.details' : 'editor.inFile'),
      width: '25%',
      cell: (field) =>
        guessed.includes(field.id) ? (
          <button
            type="button"
            className={css.doubt}
            aria-label={named(field, t('editor.keepType'))}
            onClick={({ currentTarget }) => {
              currentTarget.closest('tr')?.querySelector('select')?.focus()
              confirm(field.id)
            }}
          >
            {doubtAbout(field)} <b>{t('editor.keepType')}</b>
          </button>
        ) : (
          <Summary {...editing} field={field} open={() => setOpened(field.id)} />
        ),
    },
    {
      id: 'type',
      header: t('editor.fieldType'),
      width: '142px',
      cell: (field) => (
        <NativeSelect
          aria-label={named(field, t('editor.fieldType'))}
          data={types}
          value={field.type}
          disabled={byId(sent?.fields, field.id) !== undefined}
          onChange={(event) => {
            change(retypeColumn(definition, field, event.currentTarget.value as FieldType, sourceOf(field)))
            confirm(field.id)
          }}
        />
      ),
    },
    tick('required', ({ retired }) => retired === true || builtIn !== undefined),
    tick(
      'personal',
      ({ id, type }) => describesPerson(type) || hasRole(type) || byId(sent?.fields, id)?.personal === true,
    ),
    {
      id: 'more',
      header: '',
      kind: 'actions',
      cell: (field) => (
        <ActionIcon
          aria-label={named(field, t('editor.edit'))}
          title={t('editor.edit')}
          onClick={() => setOpened(field.id)}
        >
          <Icon name="edit" />
        </ActionIcon>
      ),
    },
  ]
  const add = () => {
    // A field that was removed may still have its column in the file, so its id isn't given again.
    const id = nextId([...definition.fields, ...(sent?.fields ?? []), ...(dropped?.proposal.definition.fields ?? [])])
    set({ id, label: '', type: 'text' })
    setAdded(id)
  }
  const open = byId(definition.fields, opened)
  return (
    <Card
      flush
      className={css.fields}
      title={t(builtIn === undefined ? 'editor.fields' : 'editor.addedFields')}
      aside={t(sent !== null ? 'editor.fieldsSent' : dropped !== null ? 'editor.fieldsFromFile' : 'editor.fieldsHint')}
    >
      <Table
        allRows
        label={t('editor.fields')}
        columns={columns}
        rows={definition.fields}
        rowKey={({ id }) => id}
        rowProps={({ id, retired }) => ({ 'data-field': id, tone: retired === true ? 'muted' : undefined })}
        empty={t('editor.noFields')}
      />
      <div className={css.line}>
        <button type="button" className={css.link} onClick={add}>
          {t('editor.addField')}
        </button>
        {builtIn === undefined && !apart && (
          <Checkbox
            label={t('editor.restricted')}
            checked={definition.restricted === true}
            disabled={sent !== null}
            onChange={(event) => change({ ...definition, restricted: event.currentTarget.checked })}
          />
        )}
      </div>
      {builtIn !== undefined && <Additions {...editing} lists={builtIn.lists} />}
      {open && <FieldDialog {...editing} field={open} close={() => setOpened(undefined)} />}
    </Card>
  )
}

/** What the row doesn't show: the field's choices or unit, one of its values, and the rows that don't fit it. */
function Summary({
  field,
  definition,
  change,
  dropped,
  verdict,
  open,
}: Editing & { field: DefinedField; open: () => void }) {
  const { t, label } = useWords(editorTexts)
  if (field.retired === true) return t('editor.retired')
  const choices = (field.choices ?? []).filter(({ retired }) => retired !== true)
  const spellings = choices.reduce((n, { also }) => n + Math.max(1, also?.length ?? 0), 0)
  const sample = dropped?.proposal.sources.find((source) => source.field === field.id)?.sample
  const refusal = verdict.trial?.refusals.find((one) => one.field === field.id)
  if (!hasChoices(field.type) && !sample && !field.unit && !refusal) return null
  const folded = dropped !== null && spellings > choices.length
  return (
    <span className={css.summary}>
      {!hasChoices(field.type) ? (
        <span className={css.clipped}>{dotted(sample, field.unit)}</span>
      ) : folded ? (
        <button type="button" className={css.doubt} onClick={open}>
          {t('editor.folded', { spellings, n: choices.length })} <b>{t('editor.seeFolded')}</b>
        </button>
      ) : (
        <button type="button" className={`${css.link} ${css.clipped}`} onClick={open}>
          {choices.map((choice) => choice.label).join(', ') || t('editor.addChoices')}
        </button>
      )}
      {refusal && (
        <span className={css.doubt}>
          {t('editor.refused', { count: refusal.rows, row: namedRows(refusal), reason: label(refusal.reason) })}{' '}
          {(isNumber(field.type) || field.type === 'date') && (
            <button type="button" className={css.link} onClick={() => change(keepAsText(definition, field))}>
              {t('editor.keepAsText')}
            </button>
          )}
        </span>
      )}
    </span>
  )
}
