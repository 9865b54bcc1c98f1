// Types in a hamlet's answer, corrects it, or settles differing ones.
import { Button, NativeSelect } from '@mantine/core'
import { useState } from 'react'
import { useApi, useWrite } from '../../../base/api/queries'
import { useKeptDraft } from '../../../base/drafts/useKeptDraft'
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { readNumber } from '../../../base/schema/numbers'
import { FormDialog } from '../../../base/ui/Form'
import { TextField } from '../../../base/ui/TextField'
import { hamletQuestionsCalls, type Grid, type Question, type Row } from './calls'
import css from './hamletquestions.module.css'
import { hamletQuestionsKey } from './queries'
import { hamletQuestionsTexts } from './texts'
import { hamletQuestionsFirstTexts } from './texts.first'
import { useGridWords } from './words'

export const answerDraft = ({ request }: Grid, { hamlet }: Row) =>
  `hamlet-answer.${request.id}.${request.hamlets.indexOf(hamlet)}`

const fieldOf = ({ unit = '', whole }: Question) =>
  ({ type: unit === 'đồng' ? 'money' : whole ? 'integer' : 'decimal', unit }) as const

/** A fourth decimal keeps three from being taken for thousands. */
const withFourth = (n: number, point: string) =>
  String(n)
    .replace(/\.\d{3}$/, '$&0')
    .replace('.', point)

/** Returns the two readings of a number such as 1,125, since a question may count animals or measure land. */
function readingsOf(q: Question, typed: string) {
  const [, before, after] = /^\D*([1-9]\d{0,2})[.,](\d{3})(?![\d.,])/.exec(typed.normalize('NFKC')) ?? []
  if (after === undefined || fieldOf(q).type !== 'decimal') return undefined
  return { whole: `${before}${after}`, fraction: withFourth(Number(`${before}.${after}`), ',') }
}

/** Returns what was typed as it is stored, or null for a number that can't be read. */
function toStored(q: Question, typed: string): string | null {
  if (q.kind !== 'number' || typed.trim() === '') return typed
  const n = readNumber(fieldOf(q), typed)
  return typeof n === 'number' && n >= 0 && !readingsOf(q, typed) ? withFourth(n, '.') : null
}

export function AnswerDialog({ grid, row, close }: { grid: Grid; row: Row; close: () => void }) {
  const { t } = useWords(hamletQuestionsTexts, hamletQuestionsFirstTexts)
  const words = useGridWords(grid)
  const api = useApi(hamletQuestionsCalls)
  const { id, questions } = grid.request
  // What she has seen stays as it was when she began, so that an answer that arrives meanwhile isn't replaced.
  const [form, setForm, draft] = useKeptDraft(
    {
      typed: row.cells.map(({ number, value = '' }) => (number === undefined ? value : withFourth(number, ','))),
      seen: [...row.answers, ...row.replaced].map((answer) => answer.id),
    },
    { name: answerDraft(grid, row), title: dotted(t('hamletQuestions.title'), row.name) },
  )
  const done = {
    onSuccess: () => {
      draft.saved()
      close()
    },
  }
  const stored = questions.map((q, i) => toStored(q, form.typed[i] ?? ''))
  const values = Object.fromEntries(questions.map(({ key = '' }, i) => [key, stored[i] ?? '']))
  const save = useWrite(
    hamletQuestionsKey,
    () => api.answerForHamlet(id, { hamlet: row.hamlet, values, seen: form.seen }),
    done,
  )
  const takeBack = useWrite(
    hamletQuestionsKey,
    (answer: string) => api.changeHamletRequest(id, { action: 'take_back', answer }),
    done,
  )
  const [tried, setTried] = useState(false)
  const type = (i: number, text: string) => setForm((last) => ({ ...last, typed: last.typed.with(i, text) }))
  return (
    <FormDialog
      title={row.name}
      onClose={close}
      busy={save.isPending || takeBack.isPending}
      error={save.error ?? takeBack.error}
      draft={draft}
      {...(questions.length === 0 && { submitLabel: t('hamletGrid.markRead') })}
      onSubmit={() => (stored.includes(null) ? setTried(true) : save.mutate())}
    >
      {row.answers.map((answer) => (
        <div key={answer.id} className={css.question}>
          <span>
            <b>{words.values(answer)}</b>{' '}
            {dotted(
              words.when(answer.received_ms),
              answer.officer ? t('hamletGrid.typedBy', { officer: answer.officer }) : t('hamletGrid.fromPhone'),
            )}
          </span>
          {answer.officer && (
            <Button variant="default" onClick={() => takeBack.mutate(answer.id)}>
              {t('hamletGrid.takeBack')}
            </Button>
          )}
        </div>
      ))}
      {questions.map((q, i) => {
        const first = Math.max(
          0,
          row.cells.findIndex((cell) => cell.differs),
        )
        const readings = readingsOf(q, form.typed[i] ?? '')
        const problem = readings
          ? t('hamletGrid.whichNumber', readings)
          : t(fieldOf(q).type === 'decimal' ? 'hamletGrid.badNumber' : 'hamletGrid.badCount')
        const field = { label: words.heading(q), 'data-autofocus': i === first || undefined }
        return q.kind === 'yesno' ? (
          <NativeSelect
            key={q.key}
            {...field}
            data={['', 'true', 'false'].map((value) => ({
              value,
              label: value === '' ? t('hamletGrid.blank') : words.value(q, value),
            }))}
            value={form.typed[i]}
            onChange={(event) => type(i, event.currentTarget.value)}
          />
        ) : (
          <TextField
            key={q.key}
            {...field}
            maxLength={200}
            inputMode={q.whole ? 'numeric' : q.kind === 'number' ? 'decimal' : 'text'}
            error={tried && stored[i] === null && problem}
            typed={form.typed[i] ?? ''}
            onType={(text) => type(i, text)}
          />
        )
      })}
      {questions.some(({ kind }) => kind === 'number') && <p className={css.quiet}>{t('hamletGrid.zero')}</p>}
    </FormDialog>
  )
}
