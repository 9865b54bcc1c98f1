// Adding texts to the library: each dropped file in turn, with what the node proposes for it.
import { Button, Textarea, TextInput } from '@mantine/core'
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
import { Dialog } from '../../base/ui/Dialog'
import { FieldGrid, Form } from '../../base/ui/Form'
import { ManyChoices } from '../../base/ui/ManyChoices'
import { Note } from '../../base/ui/Note'
import { useNotice } from '../../base/ui/notices'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { Reading } from '../../base/ui/Reading'
import { lawCalls, lawKey, type LawDraft, type LawText } from './calls'
import css from './law.module.css'
import { headingOf } from './Quotation'
import { lawTexts } from './texts'

const largestFile = 20 << 20

/** Returns what the node needs of a file, or why it can't be had. */
async function contentOf(file: File): Promise<Schemas['LawFile'] | 'tooLarge' | 'unreadable'> {
  if (file.size > largestFile) return 'tooLarge'
  if (!(await file.slice(0, 1024).text()).includes('%PDF-')) return { content: await base64Of(file) }
  const { readPages } = await load(() => import('../reading/read'))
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
    <Dialog title={title} size="lg" closeOnClickOutside={false} onClose={onClose}>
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
    </Dialog>
  )
}

type FormProps = {
  /** Of the text that is corrected. A new one has a `draft` instead. */
  id?: string
  draft?: LawDraft
  proposed: Pick<LawText, 'number' | 'title' | 'in_force' | 'replaces' | 'amends'>
  texts: LawText[]
  onSaved: () => void
  onCancel: () => void
}

export function FactsForm({ id, draft, proposed, texts, onSaved, onCancel }: FormProps) {
  const { t } = useWords(lawTexts)
  const api = useApi(lawCalls)
  const notice = useNotice()
  const now = useNow()
  const [number, setNumber] = useState(proposed.number)
  const [title, setTitle] = useState(proposed.title)
  const [typedDay, setTypedDay] = useState(proposed.in_force && showDate(proposed.in_force))
  const [replaces, setReplaces] = useState(proposed.replaces ?? [])
  const [amends, setAmends] = useState(proposed.amends ?? [])
  const [tried, setTried] = useState(false)
  const day = now === null ? parseDate(typedDay) : readDay(typedDay, now)
  const facts = { number: number.trim(), title: title.replaceAll(/\s+/g, ' ').trim(), in_force: day ?? '' }
  const save = useWrite(
    lawKey,
    () => api.saveLaw({ ...facts, replaces, amends, ...(draft ? { articles: draft.articles } : { id: id ?? '' }) }),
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
  // A text that it names may be added later.
  const numbers = [...(proposed.replaces ?? []), ...(proposed.amends ?? []), ...texts.map((text) => text.number)]
  const choices = (taken: string[]) =>
    [...new Set(numbers)]
      .filter((one) => ![facts.number, '', ...taken].includes(one))
      .map((value) => ({ value, label: `${value} ${texts.find((text) => text.number === value)?.title ?? ''}`.trim() }))
  const submit = () => {
    setTried(true)
    if (facts.title !== '' && day !== null) save.mutate()
  }
  return (
    <Form mutation={save} onSubmit={submit} onCancel={onCancel} cancelLabel={draft && t('library.skip')}>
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
      </FieldGrid>
      <ManyChoices label={t('library.replaces')} data={choices(amends)} value={replaces} onChange={setReplaces} />
      <ManyChoices label={t('library.amends')} data={choices(replaces)} value={amends} onChange={setAmends} />
      {draft && <Outline draft={draft} />}
      {namesake && <Note tone="wait">{t('library.takesPlace', { title: namesake.title })}</Note>}
    </Form>
  )
}

function Outline({ draft: { articles, gaps } }: { draft: LawDraft }) {
  const { t } = useWords(lawTexts)
  const n = articles.filter(({ number }) => number !== undefined).length
  return (
    <>
      {gaps && <Note tone="wait">{t('library.gaps', { gaps: gaps.join(', ') })}</Note>}
      <details className={css.outline}>
        <summary>{n > 0 ? t('library.articles', { n }) : t('library.parts', { n: articles.length })}</summary>
        <p lang="vi">{articles.map(headingOf).filter(Boolean).join('\n')}</p>
      </details>
    </>
  )
}
