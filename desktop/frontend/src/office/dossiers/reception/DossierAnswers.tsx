// A saved dossier's answers: what is still open, what was said, and a form to change them.
import { Button } from '@mantine/core'
import { useRef, useState, type KeyboardEvent } from 'react'
import { useSaveValues, useSchema } from '../../../base/api/queries'
import type { Collection, Rec } from '../../../base/api/types'
import { dotted, lowerFirst } from '../../../base/format/text'
import { useKeptDraft } from '../../../base/drafts/useKeptDraft'
import { useNotice } from '../../../base/ui/notices'
import { codeText } from '../../../feature/fields/FieldValue'
import { useWords } from '../../../base/i18n'
import { useNow } from '../../../base/api/useNow'
import { listOf } from '../../../base/schema/fields'
import { Form, FormDialog } from '../../../base/ui/Form'
import { focusHeading } from '../../../base/ui/focus'
import { Card } from '../../../base/ui/Page'
import { isEscapeTaken } from '../../../base/ui/shortcuts'
import { useEditedApart } from '../../../feature/record/Editing'
import { Facts } from '../../../feature/record/Facts'
import { OutstandingItem } from '../../../feature/record/Outstanding'
import view from '../../../feature/record/view.module.css'
import { AnswerInputs, questionInput, useQuestionLabel, whyUnreadable } from './AnswerInputs'
import {
  answerValues,
  openAnswers,
  questionsIn,
  typedAnswer,
  unreadable,
  unreadLines,
  type Question,
  type Said,
} from './answers'
import css from './reception.module.css'
import { usePreview } from './usePreview'
import { titleOf } from '../../../feature/record/naming'
import { receptionTexts } from './texts'

type Props = { collection: Collection; record: Rec; readOnly: boolean }

/** Draws nothing for a dossier without questions or answers. */
export function DossierAnswers({ collection, record, readOnly }: Props) {
  const { t, label, language } = useWords(receptionTexts)
  const labelOf = useQuestionLabel()
  const schema = useSchema().data
  const [editing, setEditing] = useState(false)
  useEditedApart(editing && !readOnly)
  const link = useRef<HTMLButtonElement>(null)
  const questions = questionsIn(collection, record.values)
  const unread = unreadLines(collection, record.values)
  if (schema === undefined || questions.length + unread.length === 0) return null
  const open = openAnswers(collection, record).map(({ field }) => field)
  const isAnswered = ({ field }: Question) => typedAnswer(field, record.values) !== ''
  // Gaps are marked among answers. Without any answer, one line says it for all.
  const isBegun = unread.length > 0 || questions.some(isAnswered)
  const shown = questions.filter((one) => isAnswered(one) || (isBegun && open.includes(one.field)))
  const warningsOn = ({ field }: Question) =>
    record.flags.filter(({ fields }) => fields[0] === field.name || fields[0] === field.year)
  const close = () => {
    setEditing(false)
    setTimeout(() => link.current?.focus())
  }
  if (editing && !readOnly) return <AnswersForm collection={collection} record={record} close={close} inPlace />
  const edit = !readOnly && questions.length > 0 && (
    <button
      ref={link}
      type="button"
      className={view.link}
      aria-label={`${t('record.edit')}: ${t('answers.title')}`}
      onClick={() => setEditing(true)}
    >
      {t('record.edit')}
    </button>
  )
  if (shown.length + unread.length === 0)
    return (
      (edit || open.length > 0) && (
        <Card title={t('answers.title')} aside={edit}>
          <p className={view.quiet}>{t('answers.none')}</p>
        </Card>
      )
    )
  return (
    <>
      <Facts title={t('answers.title')} aside={edit}>
        {shown.map((question) => (
          <div key={question.field.name} data-field={question.field.name}>
            <dt>{labelOf(question)}</dt>
            <dd>
              {codeText(listOf(schema, question.field), typedAnswer(question.field, record.values), language)}
              {open.includes(question.field) && <span className={view.flag}>{t('answers.none')}</span>}
              {warningsOn(question).map(({ check, message }) => (
                <span key={check} className={view.flag}>
                  {label(message)}
                </span>
              ))}
            </dd>
          </div>
        ))}
      </Facts>
      {unread.length > 0 && <AsWritten lines={unread} />}
    </>
  )
}

/** The required questions without an answer, as a line of what is outstanding. */
export function OpenAnswers({ collection, record, readOnly }: Props) {
  const { t } = useWords(receptionTexts)
  const labelOf = useQuestionLabel()
  const [editing, setEditing] = useState(false)
  const open = openAnswers(collection, record)
  const close = () => {
    setEditing(false)
    setTimeout(focusHeading) // The button that opened the dialog goes with the last open question.
  }
  const answer = !readOnly && (
    <Button variant="default" onClick={() => setEditing(true)}>
      {t('reception.answer')}
    </Button>
  )
  return (
    <>
      {open.length > 0 && (
        <OutstandingItem title={t('reception.stillOpen')} action={answer} data-open-answers={open.length}>
          {open.map((question) => lowerFirst(labelOf(question))).join('; ')}
        </OutstandingItem>
      )}
      {editing && <AnswersForm collection={collection} record={record} close={close} />}
    </>
  )
}

function AsWritten({ lines }: { lines: string[] }) {
  const { t } = useWords(receptionTexts)
  return (
    <div>
      <p className={css.small}>{t('answers.asWritten')}</p>
      <ul className={css.odd}>
        {lines.map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
    </div>
  )
}

type FormProps = Omit<Props, 'readOnly'> & {
  close: () => void
  /** It stands in place of the answers' section, and not in a dialog. */
  inPlace?: boolean
}

const focusFirst = (form: HTMLFormElement | null) =>
  (form?.querySelector<HTMLElement>('[data-autofocus]') ?? form?.querySelector('input'))?.focus()

/** Saves only the answers that were typed in, on the version that it opened with, so a colleague's answers stay. */
function AnswersForm({ collection, record: current, close, inPlace = false }: FormProps) {
  const { t } = useWords(receptionTexts)
  const notice = useNotice()
  const now = useNow() ?? 0
  const [record] = useState(current)
  const [{ typed, version }, setTyping, draft] = useKeptDraft<{ typed: Said; version: Rec['version'] }>(
    { typed: {}, version: record.version },
    {
      name: `answers.${record.id}`,
      register: collection.id,
      title: dotted(t('answers.title'), titleOf(record, t)),
    },
  )
  const questions = questionsIn(collection, record.values)
  const stored = Object.fromEntries(questions.map(({ field }) => [field.name, typedAnswer(field, record.values)]))
  const changed = questions.filter(({ field }) => field.name in typed && typed[field.name] !== stored[field.name])
  const values = answerValues(changed, typed, now)
  const preview = usePreview(collection.id, { ...record.values, ...values })
  const unread = unreadLines(collection, record.values)
  const save = useSaveValues({ ...record, version }, () => {
    draft.saved()
    notice(t('record.saved'))
    close()
  })
  const labelOf = useQuestionLabel()
  const [tried, setTried] = useState(false)
  const errors = unreadable(changed, typed, now).map((question) => ({
    key: question.id,
    input: questionInput(question.field.name),
    label: labelOf(question),
    says: t(whyUnreadable(question.field.type)),
  }))
  const submit = () => {
    if (errors.length > 0) return setTried(true)
    if (changed.length > 0) return save.mutate(values)
    draft.saved()
    close()
  }
  const fields = (
    <>
      <p className={css.small}>{t('answers.noneHint')}</p>
      <AnswerInputs
        rows={inPlace}
        questions={questions}
        focus={record.unanswered?.[0]}
        said={{ ...stored, ...typed }}
        set={(field, text) => setTyping((last) => ({ ...last, typed: { ...last.typed, [field]: text } }))}
        warnings={preview?.warnings ?? []}
      />
      {unread.length > 0 && <AsWritten lines={unread} />}
    </>
  )
  const form = { mutation: save, draft, errors: tried ? errors : [], onSubmit: submit, children: fields }
  if (!inPlace) return <FormDialog title={t('answers.title')} size="lg" onClose={close} {...form} />
  const closeOnEscape = (event: KeyboardEvent) => {
    if (event.key !== 'Escape' || isEscapeTaken()) return
    event.preventDefault()
    close()
  }
  return (
    <Card title={t('answers.title')}>
      <Form ref={focusFirst} rows onCancel={close} onKeyDown={closeOnEscape} {...form} />
    </Card>
  )
}
