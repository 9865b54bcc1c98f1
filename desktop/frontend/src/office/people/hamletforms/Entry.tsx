// An officer corrects what a form proposes, and enters it as a new record or into the one that it is already listed as.
import { Button, Radio } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useEffect, useRef, useState, type ReactNode } from 'react'
import { asProblem } from '../../../base/api/problem'
import { useApi, useWrite } from '../../../base/api/queries'
import type { Collection, Field, Rec, Schema, Values } from '../../../base/api/types'
import { useNow } from '../../../base/api/useNow'
import { useKeptDraft } from '../../../base/drafts/useKeptDraft'
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { completeDraft, openDraft, readChanges, typeIn, type Draft } from '../../../base/schema/draft'
import { layout, listOf } from '../../../base/schema/fields'
import { Form } from '../../../base/ui/Form'
import { Table, type Column } from '../../../base/ui/Table'
import { FieldInput, inputId } from '../../../feature/fields/FieldInput'
import { valueText } from '../../../feature/fields/FieldValue'
import { fieldsTexts } from '../../../feature/fields/texts'
import { complaintTexts, placeErrors } from '../../../feature/record/complaints'
import { recordTexts } from '../../../feature/record/texts'
import { useSecondLook } from '../../../feature/record/useSecondLook'
import { useUnitDoubts } from '../../reports/relief/relief'
import { hamletFormsCalls, type HamletFormDetails, type HamletOutcome } from './calls'
import css from './hamletforms.module.css'
import { hamletFormsPaths } from './paths'
import { draftName } from './queries'
import { nameOf } from './Summary'
import { hamletFormsTexts } from './texts'

type Props = {
  form: HamletFormDetails
  schema: Schema
  collection: Collection
  actions: ReactNode
  onEntered: (outcome: HamletOutcome) => void
  close: () => void
  /** The form as it was sent. */
  children: ReactNode
}

/** She is asked for it only if the node refuses the province's, as it does once that year's book is closed. */
const receipt = 'NgayTiepNhan'

/** The program fills these in. */
const unasked = ['Dot', 'HoKhac', 'MaPhanAnh', receipt, 'Kenh']

const casualties = ['Chet', 'MatTich', 'BiThuong']

export function Entry({ form, schema, collection, actions, onEntered, close, children }: Props) {
  const { t, label } = useWords(hamletFormsTexts, recordTexts)
  const api = useApi(hamletFormsCalls)
  const now = useNow()
  const look = useSecondLook()
  const proposed = form.values as Values
  // The dialog has opened before the form was read, so it couldn't give a field the focus.
  const ref = useRef<HTMLFormElement>(null)
  useEffect(() => ref.current?.querySelector('input')?.focus(), [])
  const listed = useQuery({
    queryKey: ['records', collection.id, 'one', form.listed],
    queryFn: () => api.record(collection.id, form.listed ?? ''),
    enabled: Boolean(form.listed),
  })
  // She updates the version that she has compared, so that a colleague's later change isn't overwritten unseen.
  const [way, setWay] = useState<Rec | 'another' | null>(null)
  // A correction names its record, so she isn't asked.
  if (form.amends && way === null && listed.data && !listed.isFetching) setWay(listed.data)
  const into = way === 'another' ? null : way
  const undecided = Boolean(form.listed) && way === null
  const [typed, setTyped, kept] = useKeptDraft<Draft>(
    {},
    {
      name: draftName(form.id),
      register: collection.id,
      title: dotted(form.title, nameOf(form, t), form.hamlet),
      address: hamletFormsPaths.forms,
    },
  )
  const unitDoubts = useUnitDoubts({ schema, collection })
  const [whole, setWhole] = useState(Boolean(form.unfit))
  const [wrong, setWrong] = useState<Record<string, string>>({})
  const opened = { ...openDraft(collection, into), ...(into ? {} : typeIn(collection, proposed)) }
  const update = (into ? (form.update ?? {}) : {}) as Values
  const draft = { ...opened, ...typeIn(collection, update), ...typed }
  // She has answered a question by typing into its field. An update asks only about what it changes, the casualties,
  // and the day, since the record may be of another disaster.
  const questions = (form.doubts ?? []).filter(
    ({ field }) => !(field in typed) && (!into || field in update || casualties.includes(field) || field === 'Ngay'),
  )
  const enter = useWrite([], async (values: Values) => {
    const namesake = way === 'another' && form.form === 'damage' && { HoKhac: true }
    const body = into ? { values, into: into.id, version: into.version } : { values: { ...values, ...namesake } }
    const outcome = await api.enterHamletForm(form.id, body)
    kept.saved()
    onEntered(outcome)
    close()
  })
  const all = layout(collection)
    .flatMap(({ fields }) => fields)
    .filter(({ name, retired }) => !unasked.includes(name) && retired !== true)
  const submit = () => {
    if (undecided) return setWrong({ _way: t('inbound.choose') })
    const required = into ? [] : all.filter((field) => field.required).map(({ name }) => name)
    const complete = now === null ? draft : { ...draft, ...pick(completeDraft(collection, draft, now), typed) }
    const { values, complaints } = readChanges(schema, collection, opened, complete, required)
    setWrong(complaintTexts(complaints, t))
    if (Object.keys(complaints).length > 0) return
    const doubts = form.house && !draft.Nha ? [{ key: 'Nha', input: inputId('Nha'), says: t('inbound.noGrade') }] : []
    const odd = form.form === 'damage' ? unitDoubts(into ? values : { ...proposed, ...values }) : []
    const asks = questions
      .filter(({ field }) => !odd.some(({ input }) => input === field))
      .map(({ field, text }) => ({ key: `${field} ${text.en}`, input: inputId(field), says: label(text) }))
    void look.passes(() => [...asks, ...doubts, ...odd]).then((passes) => passes && enter.mutate(values))
  }
  const errors = { ...(enter.error && placeErrors(collection, asProblem(enter.error)).fields), ...wrong }
  const isAsked = ({ name, required }: Field) =>
    whole ||
    required ||
    name in proposed ||
    name in update ||
    (casualties.includes(name) && form.doubts?.some(({ field }) => casualties.includes(field))) ||
    name in typed ||
    name in errors ||
    (name === 'Nha' && form.form === 'damage')
  // The grade is what the hamlet couldn't fill in, so it comes first.
  const asked = all.filter(isAsked).toSorted((a, b) => Number(b.name === 'Nha') - Number(a.name === 'Nha'))
  const received = collection.fields.filter(({ name }) => name === receipt && (name in errors || name in typed))
  return (
    <Form
      ref={ref}
      onSubmit={submit}
      mutation={enter}
      doubts={look.doubts}
      error={enter.error ?? listed.error}
      submitLabel={t('inbound.enter')}
      onCancel={close}
      actions={actions}
      draft={kept}
      enterSubmits={false}
    >
      <div className={css.halves}>
        <div className={css.stack}>
          {form.listed && !form.amends && (
            <Radio.Group
              label={t('inbound.which')}
              value={undecided ? '' : into ? 'into' : 'another'}
              onChange={(one) => setWay(one === 'into' ? (listed.data ?? null) : 'another')}
              error={undecided && wrong._way}
            >
              <Radio value="into" label={t('inbound.into')} my="xs" />
              <Radio value="another" label={t('inbound.another')} mb="xs" />
            </Radio.Group>
          )}
          {!undecided && (
            <div className={css.fields}>
              {[...received, ...asked].map((field) => (
                <FieldInput
                  key={field.name}
                  collection={collection}
                  field={{ ...field, hint: null }}
                  list={listOf(schema, field)}
                  typed={draft[field.name] ?? ''}
                  onType={(name, text) => setTyped((last) => ({ ...last, [name]: text }))}
                  error={errors[field.name]}
                />
              ))}
            </div>
          )}
          {!undecided && asked.length < all.length && (
            <div>
              <Button variant="subtle" onClick={() => setWhole(true)}>
                {t('inbound.otherFields')}
              </Button>
            </div>
          )}
        </div>
        <div className={css.stack}>
          {form.listed && listed.data && <Comparison {...{ schema, all, proposed }} listed={listed.data.values} />}
          {children}
        </div>
      </div>
    </Form>
  )
}

const pick = (from: Draft, names: Draft) => Object.fromEntries(Object.entries(from).filter(([name]) => name in names))

type ComparisonProps = { schema: Schema; all: Field[]; proposed: Values; listed: Values }

function Comparison({ schema, all, proposed, listed }: ComparisonProps) {
  const { t, label, language } = useWords(hamletFormsTexts, fieldsTexts)
  const text = (field: Field, values: Values) => valueText(schema, field, values[field.name], language, t)
  const columns: Column<Field>[] = [
    { id: 'field', header: t('inbound.field'), value: (field) => label(field.label) },
    { id: 'listed', header: t('inbound.inRegister'), value: (field) => text(field, listed) },
    {
      id: 'form',
      header: t('inbound.inForm'),
      cell: (field) => {
        const said = text(field, proposed)
        return said === null || said === text(field, listed) ? said : <mark className={css.differs}>{said}</mark>
      },
    },
  ]
  const rows = all.filter((field) => text(field, proposed) !== null || text(field, listed) !== null)
  return <Table label={t('inbound.compare')} columns={columns} rows={rows} rowKey={({ name }) => name} ownKeys />
}
