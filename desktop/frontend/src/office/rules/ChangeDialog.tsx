// An office changes a setting by a new dated record, and takes a change back by deleting that record.
import { useMemo, useState } from 'react'
import { flushSync } from 'react-dom'
import { useExistence, useRecord, useSearchPage, useWithheld } from '../../base/api/queries'
import { useOfficeDay } from '../../base/api/settings'
import type { Collection, CollectionProps, Field, Rec, Values } from '../../base/api/types'
import { dotted } from '../../base/format/text'
import { showDate } from '../../base/format/time'
import { pick, useWords, type Language } from '../../base/i18n'
import { Dialog } from '../../base/ui/Dialog'
import { FieldRows, FormDialog } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { useNotice } from '../../base/ui/notices'
import { Loaded } from '../../base/ui/Page'
import { inputId } from '../../feature/fields/FieldInput'
import { FormField } from '../../feature/record/FormField'
import { useRecordForm } from '../../feature/record/useRecordForm'
import type { SettingValue } from './calls'
import { CriteriaInput } from './CriteriaInput'
import { withUnit } from './describe'
import { useInForce, useUnchanged } from './inForce'
import css from './setting.module.css'
import { rulesTexts } from './texts'
import { unitAtEnd, useValueWords } from './useValueWords'
import { WordingExample } from './WordingExample'

/** Without `of`, it is a setting for something that has no row yet. */
export type Change = { title: string; of: SettingValue | undefined; whole: boolean; initial: Values }

/** Names a value's row in a draft. */
export const rowOf = (of: SettingValue | undefined) => JSON.stringify([of?.about, of?.field])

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

/** Moves the unit that ends a number's label into its input. An amount in đồng is then typed as money is. */
function withUnitsInInputs(collection: Collection, language: Language): Collection {
  const fields = collection.fields.map((field): Field => {
    const whole = pick(field.label, language)
    const unit = field.type === 'integer' ? unitAtEnd.exec(whole)?.[1] : undefined
    if (unit === undefined) return field
    const label = { ...field.label, [language]: whole.replace(unitAtEnd, '') }
    return unit === 'đồng' ? { ...field, label, type: 'money' } : { ...field, label, unit }
  })
  return { ...collection, fields }
}

function ChangeForm({ schema, title, of, whole, initial, close, ...given }: Props & { record: Rec | null }) {
  const { t, label, language } = useWords(rulesTexts)
  const collection = useMemo(() => withUnitsInInputs(given.collection, language), [given.collection, language])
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
    file: rowOf(of),
  })
  const isAsked = ({ name, type, required }: Field) => {
    if (of === undefined || name === of.field) return true
    return isSingle ? record === null && required : whole && type !== 'multiline'
  }
  const criteria = schema.code_lists['TieuChiChung']
  const isCriteria = ({ name }: Field) => name === 'DiemChung' && criteria !== undefined
  const isWording = collection.id === 'attestation_wordings'
  // The title says which wording it is.
  const named = (field: Field) =>
    isWording && field.name === of?.field ? { ...field, label: collection.label } : field
  const input = (field: Field) => (
    <div key={field.name} ref={field.name === of?.field ? markForFocus : undefined}>
      {isCriteria(field) && criteria !== undefined ? (
        <CriteriaInput field={field} criteria={criteria} form={form} />
      ) : (
        <FormField schema={schema} collection={collection} field={withUnit(named(field), t)} form={form} />
      )}
    </div>
  )
  const asked = collection.fields.filter((field) => !dating.includes(field.name) && isAsked(field))
  const dated = collection.fields.filter(({ name }) => dating.includes(name))
  const isLong = asked.some(({ type }) => type === 'multiline')
  // A slip opens as it is printed. Its template is code, which waits until she asks for it or has changed it.
  const [unfolded, setUnfolded] = useState(of?.slip === undefined)
  if (!unfolded && (form.props.draft.restoredMs !== null || form.props.errors.length > 0)) setUnfolded(true)
  const unfold = () => {
    flushSync(() => setUnfolded(true))
    document.getElementById(inputId(of?.field ?? ''))?.focus()
  }
  return (
    <FormDialog
      {...form.props}
      title={whole && !isLong ? label(collection.label) : dotted(isWording && label(collection.label), title)}
      size={(of?.slip !== undefined && unfolded) || asked.some(isCriteria) ? 1040 : isLong ? 'xl' : 'lg'}
      onClose={close}
      onSubmit={record !== null && !form.props.draft.changed ? close : form.props.onSubmit}
      {...(!unfolded && { submitLabel: t('inForce.editSlip'), onSubmit: unfold })}
    >
      {isLong ? (
        <>
          {unfolded && (
            <div className={css.longLabels}>
              <FieldRows>{dated.map(input)}</FieldRows>
            </div>
          )}
          <div className={css.beside}>
            {of?.slip !== undefined && (
              <figure className={css.example}>
                <figcaption>{t('inForce.slipInForce')}</figcaption>
                <iframe title={t('inForce.slipInForce')} sandbox="" srcDoc={of.slip} />
              </figure>
            )}
            {unfolded && asked.map(input)}
          </div>
        </>
      ) : (
        <>
          {asked.filter(isCriteria).map(input)}
          <div className={css.longLabels}>
            <FieldRows>{[...asked.filter((field) => !isCriteria(field)), ...dated].map(input)}</FieldRows>
          </div>
        </>
      )}
      {isWording && of !== undefined && (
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
