// The library: the articles that are nearest to a question, and the list of its texts.
import { Button, Checkbox, FileButton } from '@mantine/core'
import { useDebouncedValue } from '@mantine/hooks'
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useRef, useState } from 'react'
import { useApi, useRights } from '../../base/api/queries'
import { showDate, showDay } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { Chip } from '../../base/ui/Chip'
import type { Column } from '../../base/ui/columns'
import { Note } from '../../base/ui/Note'
import { Loaded, Page } from '../../base/ui/Page'
import { navigate } from '../../base/ui/router'
import { SearchField } from '../../base/ui/SearchField'
import { useShortcuts } from '../../base/ui/shortcuts'
import { Table } from '../../base/ui/Table'
import { TabBar, Tabs } from '../../base/ui/Tabs'
import { useIncoming } from '../../feature/record/useUpload'
import { Adding } from './Adding'
import { lawCalls, lawKey, type LawHit, type LawText } from './calls'
import css from './law.module.css'
import { hitPath } from './hits'
import { lawPaths } from './paths'
import { Proposals } from './Proposals'
import { useCopyCitation, useLibrary } from './queries'
import { Marks, Quotation } from './Quotation'
import { lawTexts } from './texts'
import { lawFirstTexts } from './texts.first'

const views = ['related', 'texts'] as const

/** The question waits in the session's cache while she reads a text. An address would keep it in the history. */
function useQuestion(): [string, (question: string) => void] {
  const client = useQueryClient()
  const [question, setQuestion] = useState(() => client.getQueryData<string>(['law question']) ?? '')
  return [question, (typed) => setQuestion(client.setQueryData<string>(['law question'], typed) ?? '')]
}

export function LawPage() {
  const { t } = useWords(lawTexts, lawFirstTexts)
  const library = useLibrary()
  const manages = useRights().may('manage')
  const input = useRef<HTMLInputElement>(null)
  const forget = useRef<() => void>(null)
  const [question, setQuestion] = useQuestion()
  const [listing, setListing] = useState(false)
  const [withReplaced, setWithReplaced] = useState(false)
  const [files, setFiles] = useState<File[]>([])
  const add = (more: File[]) => {
    setFiles((last) => [...last, ...more])
    forget.current?.() // so that a file can be chosen again
  }
  const api = useApi(lawCalls)
  // Enter asks for itself, because the list may still answer the letters before.
  const openCited = useMutation({
    mutationFn: () => api.searchLaw({ question, limit: 1 }),
    onSuccess: ({ cited, hits: [first, ...others] }) => {
      if (cited && first && others.every(({ number }) => number === first.number)) navigate(hitPath(first))
    },
  })
  useIncoming(manages, add)
  useShortcuts({ '/': () => input.current?.focus() })
  const { texts = [], updated_ms: updated } = library.data ?? {}
  const view = listing || question.trim() === '' ? 'texts' : 'related'
  return (
    <Page
      title={t('law.title')}
      width="full"
      focus={false}
      search={
        <SearchField>
          <input
            ref={input}
            aria-keyshortcuts="/"
            autoFocus
            type="search"
            name="question"
            autoComplete="off"
            maxLength={500}
            aria-label={t('library.question')}
            placeholder={t('library.example')}
            value={question}
            onChange={(event) => {
              setQuestion(event.currentTarget.value)
              setListing(false)
            }}
            onKeyDown={(event) => event.key === 'Enter' && !event.nativeEvent.isComposing && openCited.mutate()}
          />
        </SearchField>
      }
      actions={
        manages && (
          <FileButton multiple resetRef={forget} onChange={add} inputProps={{ 'aria-label': t('library.add') }}>
            {(button) => (
              <Button {...button} variant="default">
                {t('library.add')}
              </Button>
            )}
          </FileButton>
        )
      }
    >
      <TabBar
        end={
          <>
            {view === 'related' && texts.some((text) => hasEnded(text) || hasRepeals(text)) && (
              <Checkbox
                label={t('library.withReplaced')}
                checked={withReplaced}
                onChange={(event) => setWithReplaced(event.currentTarget.checked)}
              />
            )}
            {updated !== undefined && <small>{t('library.updated', { day: showDay(updated) })}</small>}
          </>
        }
      >
        <Tabs
          name={t('law.title')}
          options={views}
          chosen={view}
          words={(option) => t(option === 'related' ? 'library.related' : 'library.texts')}
          count={(option) => (option === 'texts' ? library.data?.texts.length : undefined)}
          choose={(option) => {
            setListing(option === 'texts')
            if (option === 'related') input.current?.focus()
          }}
        />
      </TabBar>
      {manages && view === 'texts' && <Proposals texts={texts} />}
      <Loaded query={library}>
        {() =>
          view === 'related' && texts.length > 0 ? (
            <Related question={question.trim()} replaced={withReplaced} texts={texts} />
          ) : (
            <Texts texts={texts} empty={t(manages ? 'library.drop' : 'library.empty')} />
          )
        }
      </Loaded>
      {files.length > 0 && <Adding files={files} texts={texts} onClose={() => setFiles([])} />}
    </Page>
  )
}

const wordsOf = ({ excerpt }: LawHit) => excerpt?.map(({ text }) => text).join('') ?? ''

const hasEnded = (text: LawText) => text.replaced === true || text.expired === true

const hasRepeals = (text: LawText) => text.amended_by?.some((link) => link.repeals === true) === true

function Related({ question: typed, replaced, texts }: { question: string; replaced: boolean; texts: LawText[] }) {
  const { t } = useWords(lawTexts)
  const api = useApi(lawCalls)
  const copy = useCopyCitation()
  const [question] = useDebouncedValue(typed, 200)
  const n = texts.filter((text) => text.missing !== true && (replaced || !hasEnded(text))).length
  const missing = texts.filter((text) => text.missing === true).length
  const answer = useQuery({
    queryKey: [...lawKey, 'search', question, replaced, n],
    queryFn: ({ signal }) => api.searchLaw({ question, replaced }, signal),
    placeholderData: (last) => last,
  })
  return (
    <Loaded query={answer}>
      {({ hits, absent }) => (
        <>
          {absent === true && <Note tone="wait">{t('library.absent')}</Note>}
          <ol className={css.hits}>
            {hits.map((hit) => (
              <li key={hitPath(hit)}>
                <Quotation
                  hit={hit}
                  action={
                    <Button variant="subtle" onClick={() => void copy(hit.text, hit, wordsOf(hit))}>
                      {t('library.copy')}
                    </Button>
                  }
                />
              </li>
            ))}
          </ol>
          <p className={css.limit} role="status">
            <small>
              {hits.length === 0 && t('library.nothing')} {t('library.quotesOnly', { n })}{' '}
              {missing > 0 && t('library.onTheWay', { n: missing })}
            </small>
          </p>
        </>
      )}
    </Loaded>
  )
}

function Texts({ texts, empty }: { texts: LawText[]; empty: string }) {
  const { t } = useWords(lawTexts)
  const columns: Column<LawText>[] = [
    { id: 'title', header: t('library.name'), value: ({ title }) => title, sortable: 'asc' },
    { id: 'number', header: t('library.number'), value: ({ number }) => number, sortable: 'asc', width: 'fit' },
    {
      id: 'day',
      header: t('library.day'),
      value: (text) => showDate(text.in_force),
      sortValue: (text) => text.in_force,
      sortable: 'desc',
      width: '10em',
    },
    {
      id: 'state',
      header: t('library.state'),
      cell: (text) => (
        <>
          <Marks text={text} /> {text.missing === true && <Chip tone="plain">{t('library.missing')}</Chip>}
        </>
      ),
    },
  ]
  return (
    <Table
      label={t('library.texts')}
      columns={columns}
      rows={texts}
      rowKey={({ id }) => id}
      href={({ id }) => lawPaths.text(id)}
      empty={empty}
    />
  )
}
