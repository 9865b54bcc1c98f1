// The row that is being taken down. Enter goes on to the next field and saves behind the last;
// the next row begins at once, while the node still writes, with the same person.
import { Button, TextInput } from '@mantine/core'
import { useRef, useState, type KeyboardEvent } from 'react'
import { newKey } from '../../../../base/api/idempotency'
import { useAcceptRecord, useApi } from '../../../../base/api/queries'
import type { CollectionProps, Rec, Values } from '../../../../base/api/types'
import { dotted } from '../../../../base/format/text'
import { useKeptDraft } from '../../../../base/drafts/useKeptDraft'
import { useSession } from '../../../../base/ui/session'
import { useWords } from '../../../../base/i18n'
import { findField, listOf } from '../../../../base/schema/fields'
import { Form } from '../../../../base/ui/Form'
import { Card } from '../../../../base/ui/Page'
import { ProblemNote } from '../../../../base/ui/ProblemNote'
import css from './copies.module.css'
import { feeOf, findPapers, onlyDigits, shortNumber, sum, type CopiesFields } from './count'
import { useMoney } from './money'
import type { NextCopy } from './calls'
import { copiesTexts } from './texts'

const order = ['name', 'paper', 'pages', 'copies'] as const
type Part = (typeof order)[number]
/** `key` is the row's idempotency key. `previous` is the name that the last row left behind, which nobody typed. */
type Draft = Record<Part | 'key' | 'previous', string>

const empty: Draft = { name: '', paper: '', pages: '1', copies: '1', key: '', previous: '' }

type Props = CollectionProps & {
  fields: CopiesFields
  next: NextCopy
  rows: Rec[]
  last: Rec | null
  onSaved: (record: Rec) => void
}

export function NewCopy({ schema, collection, fields, next, rows, last, onSaved }: Props) {
  const { t, label, language } = useWords(copiesTexts)
  const { money } = useMoney()
  const { officer } = useSession().session
  const [draft, setDraft, kept] = useKeptDraft(empty, {
    name: `copy.${collection.id}`,
    register: collection.id,
    title: ({ name }) => dotted(label(collection.label), name),
    worthKeeping: ({ name, paper, previous }) => paper !== '' || (name !== '' && name !== previous),
  })
  // The paper's name is free text, so no proposal is marked until she goes to it with an arrow key.
  const [marked, setMarked] = useState<number | null>(null)
  const [lacks, setLacks] = useState<Part | null>(null)
  const form = useRef<HTMLFormElement>(null)
  const { save, failed, again, drop } = useSaving(collection.id, onSaved)
  const paper = findField(collection, fields.paper)
  const list = paper === undefined ? null : listOf(schema, paper)
  const papers = findPapers(
    list,
    rows.map(({ values }) => String(values[fields.paper])),
    draft.paper,
    language,
  )
  const exact = papers.find(({ name }) => name === draft.paper.trim())
  const offered = exact === undefined ? papers : []
  const fee = feeOf(next.fee, Number(draft.pages), Number(draft.copies))
  const type = (change: Partial<Draft>) => {
    setLacks(null)
    setDraft((now) => ({ ...now, ...change, key: now.key || newKey() }))
  }
  const goTo = (part: Part) => {
    const input = form.current?.querySelector<HTMLInputElement>(`[name="${part}"]`)
    input?.focus()
    input?.select()
  }
  const choose = (name: string | undefined) => {
    if (name !== undefined) type({ paper: name })
    setMarked(null)
    goTo('pages')
  }
  const isMissing = (part: Part) =>
    part === 'name' || part === 'paper' ? draft[part].trim() === '' : Number(draft[part]) < 1
  const miss = (part: Part) => {
    setLacks(part)
    goTo(part)
  }
  const submit = () => {
    const missing = order.find(isMissing)
    if (missing !== undefined) return miss(missing)
    save(
      {
        [fields.name]: draft.name.trim(),
        [fields.paper]: exact?.code ?? draft.paper.trim(),
        [fields.pages]: Number(draft.pages),
        [fields.copies]: Number(draft.copies),
        [fields.fee]: fee,
        [fields.officer]: officer.name,
      },
      draft.key,
    )
    setMarked(null)
    setDraft({ ...empty, name: draft.name, previous: draft.name })
    goTo('name')
  }
  const onKey = (event: KeyboardEvent) => {
    const at = order.find((part) => event.target instanceof HTMLInputElement && event.target.name === part)
    if (at === undefined || event.nativeEvent.isComposing) return
    if (at === 'paper' && offered.length > 0 && (event.key === 'ArrowDown' || event.key === 'ArrowUp')) {
      event.preventDefault()
      const next = event.key === 'ArrowDown' ? (marked ?? -1) + 1 : (marked ?? 0) - 1 + offered.length
      return setMarked(next % offered.length)
    }
    if (event.key !== 'Enter') return
    event.preventDefault()
    if (event.ctrlKey || at === 'copies') submit()
    else if (isMissing(at)) miss(at)
    else if (at === 'paper') choose(marked === null ? undefined : offered[marked]?.name)
    else goTo(at === 'name' ? 'paper' : 'copies')
  }
  const field = (part: Part) => ({
    name: part,
    label: t(`copies.${part}`),
    value: draft[part],
    autoComplete: 'off',
    error: lacks === part,
    onFocus: (event: { currentTarget: HTMLInputElement }) => event.currentTarget.select(),
  })
  const errors = lacks === null ? [] : [{ key: lacks, input: lacks, says: t(`copies.lacks.${lacks}`) }]
  const digits = (part: 'pages' | 'copies', most: number) => ({
    ...field(part),
    inputMode: 'numeric' as const,
    onChange: (event: { currentTarget: HTMLInputElement }) =>
      type({ [part]: onlyDigits(event.currentTarget.value, most) }),
  })
  return (
    <>
      {failed.map(({ key, values, error }) => (
        <ProblemNote
          key={key}
          error={error}
          title={t('copies.failed', { what: `${String(values[fields.name])}, ${String(values[fields.paper])}` })}
        >
          <div className={css.buttons}>
            <Button onClick={() => again(key)}>{t('copies.again')}</Button>
            <Button variant="default" onClick={() => drop(key)}>
              {t('copies.drop')}
            </Button>
          </div>
        </ProblemNote>
      ))}
      <Card flush>
        <Form
          ref={form}
          onSubmit={submit}
          onKeyDown={onKey}
          draft={kept}
          dirty={failed.length > 0}
          errors={errors}
          submitLabel={null}
          className={css.copy}
        >
          <div className={css.row}>
            <TextInput {...field('name')} autoFocus onChange={(event) => type({ name: event.currentTarget.value })} />
            <TextInput
              {...field('paper')}
              onChange={(event) => {
                setMarked(null)
                type({ paper: event.currentTarget.value })
              }}
            />
            <TextInput {...digits('pages', 4)} />
            <TextInput {...digits('copies', 3)} />
            <div className={css.fee}>
              {t('copies.fee')}
              <output title={next.fee.basis}>{money(fee)}</output>
            </div>
            <Button type="submit" aria-keyshortcuts="Enter" rightSection={<kbd aria-hidden>↵</kbd>}>
              {t('copies.save')}
            </Button>
          </div>
          <div className={css.below}>
            {lacks === null &&
              offered.map(({ code, name }, i) => (
                <button
                  key={code}
                  type="button"
                  tabIndex={-1}
                  data-marked={i === marked || undefined}
                  onClick={() => choose(name)}
                >
                  {name} {i === (marked ?? 0) && <kbd>{marked === null ? '↓' : 'Enter'}</kbd>}
                </button>
              ))}
            {lacks === null && offered.length > 0 && (
              <span>
                {t('copies.asTyped')} <kbd>{marked === null ? 'Enter' : 'Tab'}</kbd>
              </span>
            )}
            {lacks === null && draft.paper === '' && last !== null && (
              <Written code={collection.code ?? ''} fields={fields} rows={rows} last={last} />
            )}
          </div>
        </Form>
      </Card>
    </>
  )
}

type WrittenProps = { code: string; fields: CopiesFields; rows: Rec[]; last: Rec }

/** The number to write on the copies, and what the same person pays for all papers of the day. */
function Written({ code, fields, rows, last }: WrittenProps) {
  const { t, language } = useWords(copiesTexts)
  const { money } = useMoney()
  const name = last.values[fields.name]
  const theirs = sum(fields, [last, ...rows.filter(({ id, values }) => id !== last.id && values[fields.name] === name)])
  return (
    <span role="status">
      <b>{t('copies.written', { number: shortNumber(last.values[code], language) })}</b>{' '}
      {t('copies.together', { name: String(name), papers: theirs.papers, money: money(theirs.fee) })} {t('copies.next')}
    </span>
  )
}

/** `key` is the row's idempotency key, which it keeps when it is saved again. */
type Failed = { key: string; values: Values; error: unknown }

/** Saves one row beside the other. What fails stays, to be saved again. */
function useSaving(collection: string, onSaved: (record: Rec) => void) {
  const api = useApi()
  const accept = useAcceptRecord()
  const [failed, setFailed] = useState<Failed[]>([])
  const drop = (key: string) => setFailed((all) => all.filter((one) => one.key !== key))
  const save = (values: Values, key: string) => {
    api.create(collection, values, key).then(
      (record) => {
        accept(record)
        onSaved(record)
      },
      (error: unknown) => setFailed((all) => [...all.filter((one) => one.key !== key), { key, values, error }]),
    )
  }
  const again = (key: string) => {
    const one = failed.find((known) => known.key === key)
    drop(key)
    if (one !== undefined) save(one.values, key)
  }
  return { save, failed, again, drop }
}
