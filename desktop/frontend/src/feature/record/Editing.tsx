// A record is edited where it is read. The address says which sections are open, so that a reload or a draft returns
// to them. They share one form, which stands in place of the section that was opened first.
import { createContext, useContext, useEffect, useRef, useState, type ComponentProps, type ReactNode } from 'react'
import { usePathname, useSearch } from 'wouter/use-browser-location'
import type { Collection, CollectionProps, Field, Rec } from '../../base/api/types'
import { useWords } from '../../base/i18n'
import { isEmpty } from '../../base/schema/fields'
import { Note } from '../../base/ui/Note'
import { navigate, paths } from '../../base/ui/router'
import { useShortcuts } from '../../base/ui/shortcuts'
import { inboxFirstTexts } from '../../office/registers/inbox/texts.first'
import { Facts } from './Facts'
import { takePrefill } from './prefill'
import { RecordForm } from './RecordForm'
import { isEditable, type Section } from './shownFields'
import { recordTexts } from './texts'
import { useSavedNotice } from './useSavedNotice'
import css from './view.module.css'

/** Returns the fields at which sections were opened: none for the whole record, and null while it is only read. */
export function useEditedFields(): string[] | null {
  const query = new URLSearchParams(useSearch())
  const names = usePathname().endsWith('/edit') ? (query.get('field') ?? '') : query.get('edit')
  return names?.split(',').filter((name) => name !== '') ?? null
}

type State = {
  sections: Section[]
  /** The sections that are being edited. The form stands in place of the first. */
  open: Section[]
  form: ReactNode
  /** Returns the field at which an edit of the section begins, if it can be edited. */
  firstOf: (section: Section) => string | undefined
  edit: (field: string) => void
  /** Whether a section with a form of its own is being edited. */
  apart: boolean
  setApart: (apart: boolean) => void
}

const nothing = () => undefined
const closed = { sections: [], open: [], form: null, firstOf: nothing, edit: nothing, apart: false, setApart: nothing }
const EditingContext = createContext<State>(closed)

export function useIsEditing(): boolean {
  const { open, apart } = useContext(EditingContext)
  return open.length > 0 || apart
}

/** Tells the page whether a section with a form of its own is being edited. */
export function useEditedApart(edited: boolean): void {
  const { setApart } = useContext(EditingContext)
  useEffect(() => setApart(edited), [edited, setApart])
}

type Props = CollectionProps & { record: Rec; readOnly: boolean; sections: Section[]; children: ReactNode }

/** Each of `sections` has to be drawn by an `EditableFacts` among the children. */
export function Editing({ schema, record, readOnly, sections, children, ...props }: Props) {
  const { t } = useWords(recordTexts, inboxFirstTexts)
  const collection = withoutFrozen(props.collection, record)
  const names = useEditedFields()
  const saved = useSavedNotice()
  const changed = useRef(false)
  const [apart, setApart] = useState(false)
  const [prefill, setPrefill] = useState(() => takePrefill(collection.id, record.id))
  const fixed = readOnly || record.deleted !== undefined || record.locked === true
  const firstOf = (section: Section) => {
    if (fixed || !sections.includes(section)) return undefined
    const fields = section.fields.filter((field) => isEditable(collection, record, field))
    const isUsual = ({ name, generated }: Field) =>
      generated === '' && (!isEmpty(record.values[name]) || section.usual?.includes(name) === true)
    return (fields.find(isUsual) ?? fields[0])?.name
  }
  const editable = sections.filter((section) => firstOf(section) !== undefined)
  const named = (names ?? []).flatMap(
    (name) => editable.find(({ fields }) => fields.some((f) => f.name === name)) ?? [],
  )
  const open = names === null ? [] : named.length > 0 ? named : editable
  const go = (query: string) =>
    navigate(paths.record(collection.id, record.id) + query, { replace: true, unguarded: true })
  useShortcuts(editable.length > 0 && open.length === 0 ? { e: () => go('?edit') } : {})
  // A section with unsaved changes stays open, and the next one joins its form.
  const edit = (field: string) => go(`?edit=${[...(changed.current ? (names ?? []) : []), field].join(',')}`)
  const close = () => {
    const button = `[data-edit="${sections.findIndex((section) => section === named[0])}"]`
    setPrefill(null)
    go('')
    setTimeout(() => (document.querySelector<HTMLElement>(button) ?? document.querySelector('h1'))?.focus())
  }
  const form = (
    <>
      {prefill !== null && (
        <Note tone="wait" title={t('inbox.resend')}>
          {t('inbox.resending')}
        </Note>
      )}
      <RecordForm
        {...{ schema, collection, record }}
        sections={sections.map((section) => ({ ...section, open: open.includes(section) }))}
        focus={named.length > 0 ? names?.at(-1) : collection.person?.name}
        initial={prefill?.values}
        again={prefill?.again}
        begun={prefill !== null}
        changed={changed}
        onSaved={(record) => {
          saved(record)
          close()
        }}
        onCancel={close}
      />
    </>
  )
  return <EditingContext value={{ sections, open, form, firstOf, edit, apart, setApart }}>{children}</EditingContext>
}

/** The register with only those fields that can still be changed in a record. */
function withoutFrozen(collection: Collection, { values }: Rec): Collection {
  const { frozen, status } = collection
  if (frozen === undefined || !frozen.statuses.some((code) => code === values[status ?? ''])) return collection
  return { ...collection, fields: collection.fields.filter(({ name }) => frozen.except.includes(name)) }
}

type FactsProps = Omit<ComponentProps<typeof Facts>, 'title'> & {
  section: Section
  /** It has nothing to read, and is drawn only while it is edited. */
  empty?: boolean
}

/** A section's values with the link "Sửa", or its inputs. */
export function EditableFacts({ section, empty = false, aside, ...facts }: FactsProps) {
  const { t, label } = useWords()
  const { sections, open, form, firstOf, edit } = useContext(EditingContext)
  if (section === open[0]) return form
  if (empty || open.includes(section)) return null
  const title = section.label === null ? '' : label(section.label)
  const first = firstOf(section)
  const links = (
    <span className={css.links}>
      {aside}
      {first !== undefined && (
        <button
          type="button"
          className={css.link}
          aria-label={`${t('record.edit')}: ${title}`}
          data-edit={sections.indexOf(section)}
          onClick={() => edit(first)}
        >
          {t('record.edit')}
        </button>
      )}
    </span>
  )
  return <Facts title={title} aside={links} {...facts} />
}
