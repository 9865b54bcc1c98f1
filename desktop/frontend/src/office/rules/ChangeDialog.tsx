// An office changes a setting by a new dated record, and takes a change back by deleting that record.
import { useState } from 'react'
import { useExistence, useRecord, useSearchPage, useWithheld } from '../../base/api/queries'
import { useOfficeDay } from '../../base/api/settings'
import type { CollectionProps, Field, Rec, Values } from '../../base/api/types'
import { showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Dialog } from '../../base/ui/Dialog'
import { FieldRows, FormDialog } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { useNotice } from '../../base/ui/notices'
import { Loaded } from '../../base/ui/Page'
import { FormField } from '../../feature/record/FormField'
import { useRecordForm } from '../../feature/record/useRecordForm'
import type { SettingValue } from './calls'
import { withUnit } from './describe'
import { useInForce, useUnchanged } from './inForce'
import { rulesTexts } from './texts'
import { useValueWords } from './useValueWords'
import { WordingExample } from './WordingExample'

/** Without `of`, it is a setting for something that has no row yet. */
export type Change = { title: string; of: SettingValue | undefined; whole: boolean; initial: Values }

type Props = CollectionProps & Change & { close: () => void }

export function ChangeDialog(props: Props) {
  const isSingle = props.collection.single === true
  const only = useSearchPage(props.collection.id, { limit: 1 }, isSingle)
  if (!isSingle) return <ChangeForm {...props} record={null} />
  if (only.data !== undefined) return <ChangeForm {...props} record={only.data.items[0] ?? null} />
  return (
    only.isError && (
      <Dialog title={props.title} onClose={props.close}>
        <Loaded query={only}>{() => null}</Loaded>
      </Dialog>
    )
  )
}

const dating = ['TuNgay', 'CanCu']

function ChangeForm({
  schema,
  collection,
  title,
  of,
  whole,
  initial,
  close,
  ...given
}: Props & { record: Rec | null }) {
  const { t, label } = useWords(rulesTexts)
  const notice = useNotice()
  const [record] = useState(given.record)
  const today = useOfficeDay()
  const unchanged = useUnchanged(collection, useInForce().data)
  const isSingle = collection.single === true
  const onSaved = () => {
    notice(t('officers.saved'))
    close()
  }
  const form = useRecordForm(schema, collection, record, onSaved, {
    ...(record === null && { initial, untouched: (edits) => ({ ...unchanged(edits), TuNgay: today }) }),
    // Some values aren't in sight, so only the draft of this very row may come back.
    file: JSON.stringify([of?.about, of?.field]),
  })
  const isAsked = ({ name, type, required }: Field) => {
    if (of === undefined || name === of.field) return true
    return isSingle ? record === null && required : whole && type !== 'multiline'
  }
  const input = (field: Field) => (
    <div key={field.name} ref={field.name === of?.field ? markForFocus : undefined}>
      <FormField schema={schema} collection={collection} field={withUnit(field, t)} form={form} />
    </div>
  )
  const asked = collection.fields.filter((field) => !dating.includes(field.name) && isAsked(field))
  const dated = collection.fields.filter(({ name }) => dating.includes(name))
  const isLong = asked.some(({ type }) => type === 'multiline')
  return (
    <FormDialog
      {...form.props}
      title={whole && !isLong ? label(collection.label) : title}
      size={isLong ? 'xl' : 'lg'}
      onClose={close}
      onSubmit={record !== null && !form.props.draft.changed ? close : form.props.onSubmit}
    >
      {isLong ? (
        <>
          <FieldRows>{dated.map(input)}</FieldRows>
          {asked.map(input)}
        </>
      ) : (
        <FieldRows>{[...asked, ...dated].map(input)}</FieldRows>
      )}
      {collection.id === 'attestation_wordings' && of !== undefined && (
        <WordingExample schema={schema} field={of.field} wording={form.typed(of.field)} />
      )}
    </FormDialog>
  )
}

/** The dialog gives its first focus to the input with this mark. */
function markForFocus(around: HTMLElement | null) {
  around?.querySelector('input:not([type=hidden]), textarea')?.setAttribute('data-autofocus', 'true')
}

type DropProps = CollectionProps & { record: string; values: SettingValue[]; close: () => void }

/** One record may set several values, so the dialog lists all that go with it. */
export function DropDialog({ record: id, values, close, ...pack }: DropProps) {
  const { t } = useWords(rulesTexts)
  const words = useValueWords(pack)
  const record = useRecord(pack.collection.id, id)
  const existence = useExistence(close)
  const withheld = useWithheld(pack.collection.id, 'delete')
  const today = useOfficeDay()
  const from = values[0]?.from ?? ''
  const isShort = ({ value }: SettingValue) => typeof value === 'number'
  return (
    <FormDialog
      title={t('inForce.dropTitle')}
      onClose={close}
      busy={existence.isPending}
      error={existence.error ?? record.error}
      disabled={record.data === undefined || withheld}
      submitLabel={t('inForce.drop')}
      submitProps={{ color: 'red' }}
      onSubmit={() => record.data !== undefined && existence.mutate({ to: 'remove', of: record.data })}
    >
      <p>{t(withheld ? 'problem.forbidden' : 'inForce.dropHint')}</p>
      <ul>
        {values.map((of, index) => (
          <li key={index}>{isShort(of) ? `${words.name(of)}: ${words.value(of)}` : words.name(of)}</li>
        ))}
      </ul>
      {!withheld && from < today && (
        <Note tone="wait" title={t('inForce.dropsPast', { day: showDate(from) })}>
          {t('inForce.dropsPastHint')}
        </Note>
      )}
    </FormDialog>
  )
}
