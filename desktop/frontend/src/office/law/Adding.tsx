// Adding texts to the library: each dropped file in turn, with what the node proposes for it.
import { Button, Checkbox, NativeSelect, Textarea, TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useId, useState } from 'react'
import { base64Of } from '../../base/api/base64'
import type { Schemas } from '../../base/api/calls'
import { useApi, useWrite } from '../../base/api/queries'
import { useNow } from '../../base/api/useNow'
import { folded } from '../../base/format/fold'
import { parseDate, readDay, showDate } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { load } from '../../base/loading'
import { DateField } from '../../base/ui/DateField'
import { FieldGrid, Form } from '../../base/ui/Form'
import { Note } from '../../base/ui/Note'
import { useNotice } from '../../base/ui/notices'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { lawCalls, lawKey, type LawDraft, type LawText } from './calls'
import { Effects, isArticleList, rowOf, Sentence } from './Effects'
import { FactsDialog, useGuarded } from './FactsDialog'
import { closeGaps } from './gaps'
import css from './law.module.css'
import { headingOf } from './Quotation'
import { lawTexts } from './texts'

const largestFile = 20 << 20

/** Returns what the node needs of a file, or why it can't be had. */
async function contentOf(file: File): Promise<Schemas['LawFile'] | 'tooLarge' | 'unreadable'> {
  if (file.size > largestFile) return 'tooLarge'
  if (!(await file.slice(0, 1024).text()).includes('%PDF-')) return { content: await base64Of(file) }
  const { readPages } = await load(() => import('../documents/pdftext/read'))
  return readPages(file).then(
    (pages) => ({ pages }),
    () => 'unreadable' as const,
  )
}

export function Adding({ files, texts, onClose }: { files: File[]; texts: LawText[]; onClose: () => void }) {
  const { t } = useWords(lawTexts)
  const api = useApi(lawCalls)
  const [i, setI] = useState(0)
  const file = files[i]
  const draft = useQuery({
    queryKey: ['law draft', useId(), i],
    queryFn: async () => {
      const content = file === undefined ? 'unreadable' : await contentOf(file)
      return typeof content === 'string' ? content : api.readLaw(content)
    },
    gcTime: 0,
    staleTime: Infinity,
  })
  const next = () => (i + 1 < files.length ? setI(i + 1) : onClose())
  const title = t('library.file', { name: file?.name, i: i + 1, n: files.length })
  return (
    <FactsDialog title={title} onClose={onClose}>
      {draft.isPending && <Reading />}
      {draft.isError && <ProblemNote error={draft.error} />}
      {typeof draft.data === 'string' && (
        <Note tone="bad" alert>
          {t(`library.${draft.data}`)}
        </Note>
      )}
      {typeof draft.data === 'object' ? (
        <FactsForm key={i} proposed={draft.data} draft={draft.data} texts={texts} onSaved={next} onCancel={next} />
      ) : (
        <Button variant="default" mt="sm" onClick={next}>
          {t('library.skip')}
        </Button>
      )}
    </FactsDialog>
  )
}

type Facts = Omit<Schemas['LawProposal'], 'id'>

type FormProps = {
  /** Of the text that is corrected. A new one has a `draft` instead. */
  id?: string
  draft?: LawDraft
  proposed: Facts
  /** What was confirmed before these proposals, which she may keep. */
  before?: Facts | undefined
  texts: LawText[]
  onSaved: () => void
  onCancel: () => void
}

export function FactsForm({ id, draft, proposed, before, texts, onSaved, onCancel }: FormProps) {
  const { t } = useWords(lawTexts)
  const api = useApi(lawCalls)
  const notice = useNotice()
  const now = useNow()
  const [number, setNumber] = useState(proposed.number)
  const [title, setTitle] = useState(proposed.title)
  const [typedDay, setTypedDay] = useState(proposed.in_force && showDate(proposed.in_force))
  const [typedEnd, setTypedEnd] = useState(proposed.last_day === undefined ? '' : showDate(proposed.last_day))
  const [endedAfter, setEndedAfter] = useState(proposed.ended_after ?? '')
  const [consolidates, setConsolidates] = useState(proposed.consolidates ?? '')
  const [rows, setRows] = useState(() => (proposed.effects ?? []).map(rowOf))
  const [starts, setStarts] = useState<Record<number, string>>({})
  const [tried, setTried] = useState(false)
  const dayOf = (typed: string) => (now === null ? parseDate(typed) : readDay(typed, now))
  const isBadDay = (typed: string) => typed.trim() !== '' && dayOf(typed) === null
  const day = dayOf(typedDay)
  const lastDay = dayOf(typedEnd) ?? ''
  // Only an end that is in doubt is confirmed, and a confirmation holds only for its day.
  const stored = texts.find((text) => text.id === id)
  const asksEnd = stored?.last_day === lastDay && (stored.may_have_ended === true || stored.ended_after === lastDay)
  const facts = { number: number.trim(), title: title.replaceAll(/\s+/g, ' ').trim(), in_force: day ?? '' }
  const outline = draft && closeGaps(draft, starts)
  const save = useWrite(
    lawKey,
    (confirmed: Facts) =>
      api.saveLaw({ ...confirmed, ...(outline ? { articles: outline.articles } : { id: id ?? '' }) }),
    {
      onSuccess: () => {
        notice(t('library.saved', facts))
        onSaved()
      },
    },
  )
  const keyOf = (text: typeof facts) =>
    folded(text.number || text.title) + (/\/\d{4}/.test(text.number) ? '' : text.in_force.slice(0, 4))
  const namesake = draft && texts.find((text) => text.own === true && keyOf(text) === keyOf(facts))
  const [wasSaved] = useState(namesake !== undefined)
  const entered = JSON.stringify([number, title, typedDay, typedEnd, endedAfter, consolidates, rows, starts])
  const leave = useGuarded(entered)
  const [sent, setSent] = useState(entered)
  const send = (confirmed: Facts) => {
    setSent(entered)
    save.mutate(confirmed)
  }
  const submit = () => {
    setTried(true)
    if (facts.title === '' || day === null || [typedEnd, ...rows.map(({ from }) => from)].some(isBadDay)) return
    if (!rows.every(({ articles }) => isArticleList(articles))) return
    const effects = rows
      .filter((row) => (row.number + row.articles).trim() !== '')
      .map((row) => ({ number: row.number, repeals: row.repeals, articles: row.articles, from: dayOf(row.from) ?? '' }))
    send({ ...facts, effects, last_day: lastDay, ended_after: endedAfter, consolidates: consolidates.trim() })
  }
  const keep = before && (
    <Button
      variant="default"
      disabled={save.isPending}
      onClick={() =>
        send({
          number: before.number,
          title: before.title,
          in_force: before.in_force,
          effects: before.effects ?? [],
        })
      }
    >
      {t('library.keep')}
    </Button>
  )
  return (
    <Form
      mutation={save}
      error={sent === entered ? save.error : null}
      onSubmit={submit}
      onCancel={() => leave(onCancel)}
      cancelLabel={draft ? t('library.skip') : before && t('library.putOff')}
      actions={keep}
    >
      {before && <p>{t('library.proposed')}</p>}
      {wasSaved && <Note tone="plain">{t('library.wasSaved')}</Note>}
      <Textarea
        label={t('library.name')}
        autosize
        autoFocus
        data-autofocus
        maxLength={300}
        value={title}
        error={tried && facts.title === '' && t('library.needsName')}
        onChange={(event) => setTitle(event.currentTarget.value)}
      />
      <FieldGrid>
        <TextInput
          label={t('library.number')}
          maxLength={64}
          value={number}
          onChange={(event) => setNumber(event.currentTarget.value)}
        />
        <DateField
          label={t('library.day')}
          typed={typedDay}
          error={tried && day === null && t('library.needsDay')}
          onType={setTypedDay}
        />
        <DateField
          label={t('library.lastDay')}
          typed={typedEnd}
          error={tried && isBadDay(typedEnd) && t('library.badDay')}
          onType={setTypedEnd}
        />
        {(consolidates !== '' || proposed.consolidates !== undefined || /vbhn/i.test(number)) && (
          <TextInput
            label={t('library.consolidates')}
            maxLength={64}
            value={consolidates}
            onChange={(event) => setConsolidates(event.currentTarget.value)}
          />
        )}
      </FieldGrid>
      <Sentence words={proposed.last_day_sentence ?? stored?.end_exceptions} />
      {asksEnd && (
        <Checkbox
          label={t('library.confirmEnd')}
          checked={endedAfter === lastDay}
          onChange={(event) => setEndedAfter(event.currentTarget.checked ? lastDay : '')}
        />
      )}
      <Effects
        rows={rows}
        unsaved={draft?.unsaved ?? []}
        texts={texts}
        tried={tried}
        isBadDay={isBadDay}
        onChange={setRows}
      />
      {outline && <Outline {...outline} starts={starts} onStarts={setStarts} />}
      {namesake && <Note tone="wait">{t('library.takesPlace', { title: namesake.title })}</Note>}
    </Form>
  )
}

type OutlineProps = ReturnType<typeof closeGaps> & {
  starts: Record<number, string>
  onStarts: (starts: Record<number, string>) => void
}

function Outline({ articles, open, choices, starts, onStarts }: OutlineProps) {
  const { t } = useWords(lawTexts)
  const n = articles.filter(({ number }) => number !== undefined).length
  return (
    <>
      {open.length > 0 && <Note tone="wait">{t('library.gaps', { gaps: open.join(', ') })}</Note>}
      {choices.map(({ number, lines }, i) => (
        <NativeSelect
          key={i}
          label={t('library.startsAt', { number })}
          data={[
            { value: '', label: t('library.noStart') },
            ...lines.map((line, at) => ({ value: String(at), label: line.slice(0, 100) })),
          ]}
          value={starts[number] ?? ''}
          // The next article's paragraphs are counted from this one's.
          onChange={(event) => onStarts({ ...starts, [number]: event.currentTarget.value, [number + 1]: '' })}
        />
      ))}
      <details className={css.outline}>
        <summary>{n > 0 ? t('library.articles', { n }) : t('library.parts', { n: articles.length })}</summary>
        <p lang="vi">{articles.map(headingOf).filter(Boolean).join('\n')}</p>
      </details>
    </>
  )
}
