// Asks the hamlets up to eight questions, or sends them a notice.
import { ActionIcon, Button, Checkbox, NativeSelect, Textarea } from '@mantine/core'
import { useState } from 'react'
import { useSendOnce } from '../../../base/api/idempotency'
import { useApi, useSchema, useWrite } from '../../../base/api/queries'
import type { Schemas } from '../../../base/api/calls'
import { useNow } from '../../../base/api/useNow'
import { useKeptDraft } from '../../../base/drafts/useKeptDraft'
import { readMoment, showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { DateField } from '../../../base/ui/DateField'
import { FormDialog } from '../../../base/ui/Form'
import { Icon } from '../../../base/ui/icons'
import { ManyChoices } from '../../../base/ui/ManyChoices'
import { Link, navigate, paths } from '../../../base/ui/router'
import { TextField } from '../../../base/ui/TextField'
import { hamletQuestionsCalls, type Question } from './calls'
import css from './hamletquestions.module.css'
import { hamletQuestionsPaths } from './paths'
import { hamletQuestionsKey } from './queries'
import { hamletQuestionsTexts } from './texts'
import { hamletQuestionsFirstTexts } from './texts.first'

const kinds = ['number', 'yesno', 'text'] as const
const mostQuestions = 8

type Props = {
  /** What the dialog begins with. Without hamlets it asks all. A question with a `place` stays a number. */
  first?: Partial<Schemas['NewHamletRequest']>
  /** Keeps its draft apart from others: the request that is asked again, or else the report. */
  origin?: string | undefined
  close: () => void
}

/** Once the request is saved, it opens its grid. */
export function AskDialog({ first = {}, origin = first.report ?? '', close }: Props) {
  const { t, label } = useWords(hamletQuestionsTexts, hamletQuestionsFirstTexts)
  const api = useApi(hamletQuestionsCalls)
  const now = useNow()
  const once = useSendOnce()
  const items = useSchema().data?.code_lists.Thon?.items ?? []
  const offered = items.filter(({ ended, successor }) => !ended && !successor)
  const isPart = (codes: string[]) => offered.some(({ code }) => !codes.includes(code))
  const [form, setForm, draft] = useKeptDraft(
    {
      title: first.title ?? '',
      text: first.text ?? '',
      due: first.due_ms ? showMoment(first.due_ms) : '',
      hamlets: first.hamlets && isPart(first.hamlets) ? first.hamlets : null,
      questions: (first.questions ?? []).map((question, id) => ({ ...question, id })),
      report: first.report ?? '',
    },
    { name: `hamlet-request.${origin}`, title: t('hamletQuestions.title'), address: hamletQuestionsPaths.requests },
  )
  const set = (change: Partial<typeof form>) => setForm((last) => ({ ...last, ...change }))
  const setQuestion = (id: number, change: Partial<Question>) =>
    setForm((last) => ({ ...last, questions: last.questions.map((q) => (q.id === id ? { ...q, ...change } : q)) }))
  const ask = useWrite(
    hamletQuestionsKey,
    (body: Schemas['NewHamletRequest']) => once(body, (key) => api.askHamlets(body, key)),
    {
      onSuccess: ({ id }) => {
        draft.saved()
        close()
        navigate(hamletQuestionsPaths.request(id), { unguarded: true })
      },
    },
  )
  const [tried, setTried] = useState(false)
  const isNotice = form.questions.length === 0
  const due = now === null ? null : readMoment(form.due, 'deadline', now)
  const lacksDue = due === null && (!isNotice || form.due.trim() !== '')
  const submit = () => {
    setTried(true)
    if (lacksDue) return
    const { title, text, report } = form
    const hamlets = form.hamlets ?? offered.map(({ code }) => code)
    const questions = form.questions.map(({ kind, label: words = '', unit = '', place = '' }) => ({
      kind,
      label: words,
      unit,
      place,
    }))
    ask.mutate({ title, text, report, hamlets, questions, due_ms: due === null ? 0 : Date.parse(due) })
  }
  const [added, setAdded] = useState<number>()
  const add = () => {
    const id = Math.max(-1, ...form.questions.map((q) => q.id)) + 1
    setAdded(id)
    setForm((last) => ({ ...last, questions: [...last.questions, { id, kind: 'number' }] }))
  }
  return (
    <FormDialog
      title={t('hamletQuestions.title')}
      size="lg"
      onClose={close}
      mutation={ask}
      draft={draft}
      enterSubmits={false}
      submitLabel={t(isNotice ? 'askHamlets.sendNotice' : 'askHamlets.send')}
      onSubmit={submit}
    >
      <p>{t('askHamlets.noNames')}</p>
      <TextField
        label={t('askHamlets.title')}
        required
        maxLength={100}
        data-autofocus
        typed={form.title}
        onType={(title) => set({ title })}
      />
      <Textarea
        label={t('askHamlets.text')}
        rows={3}
        value={form.text}
        onChange={(event) => set({ text: event.currentTarget.value })}
      />
      {form.questions.map((q, i) => (
        <div key={q.id} className={css.question}>
          <TextField
            label={t('askHamlets.question', { n: i + 1 })}
            maxLength={200}
            autoFocus={q.id === added}
            typed={q.label ?? ''}
            onType={(words) => setQuestion(q.id, { label: words })}
          />
          <NativeSelect
            label={t('askHamlets.kind')}
            disabled={Boolean(q.place)}
            data={kinds.map((value) => ({ value, label: t(`askHamlets.kinds.${value}`) }))}
            value={q.kind}
            onChange={(event) => setQuestion(q.id, { kind: kinds[event.currentTarget.selectedIndex] ?? 'number' })}
          />
          {q.kind === 'number' && (
            <TextField
              label={t('askHamlets.unit')}
              w={90}
              maxLength={30}
              disabled={Boolean(q.place && q.unit)}
              typed={q.unit ?? ''}
              onType={(unit) => setQuestion(q.id, { unit })}
            />
          )}
          <ActionIcon
            variant="subtle"
            aria-label={t('askHamlets.remove', { n: i + 1 })}
            onClick={() => setForm((last) => ({ ...last, questions: last.questions.filter(({ id }) => id !== q.id) }))}
          >
            <Icon name="cut" />
          </ActionIcon>
        </div>
      ))}
      {form.questions.length < mostQuestions && (
        <div>
          <Button variant="default" leftSection={<Icon name="plus" />} onClick={add}>
            {t('askHamlets.add')}
          </Button>
        </div>
      )}
      <DateField
        label={t('askHamlets.due')}
        kind="deadline"
        required={!isNotice}
        error={tried && lacksDue && t('askHamlets.badDue')}
        typed={form.due}
        onType={(typed) => set({ due: typed })}
      />
      {offered.length === 0 ? (
        <Link to={paths.list('hamlets')}>{t('askHamlets.noHamlets')}</Link>
      ) : (
        <Checkbox
          label={t('askHamlets.everyHamlet', { n: offered.length })}
          checked={form.hamlets === null}
          onChange={(event) => set({ hamlets: event.currentTarget.checked ? null : [] })}
        />
      )}
      {form.hamlets !== null && (
        <ManyChoices
          label={t('askHamlets.hamlets')}
          data={offered.map((item) => ({ value: item.code, label: label(item.label) }))}
          value={form.hamlets}
          onChange={(hamlets) => set({ hamlets })}
        />
      )}
    </FormDialog>
  )
}
