// The preview of the Word file that a record, a form's unsaved values or a list would give.
import { useDebouncedValue } from '@mantine/hooks'
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi } from '../../../base/api/queries'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Reading } from '../../../base/ui/Reading'
import css from './word.module.css'
import { WordSheets } from './WordSheets'
import { type WordSource, templatesCalls } from './calls'
import { templatesFirstTexts } from './texts.first'

/** How long typing must pause before the preview follows it. */
const pauseMs = 300

export function useWordPreview(source: WordSource) {
  const api = useApi(templatesCalls)
  const [settled] = useDebouncedValue(JSON.stringify(source), pauseMs)
  return useQuery({
    queryKey: ['records', source.collection, 'word', settled],
    queryFn: ({ signal }) => api.wordPreview(JSON.parse(settled) as WordSource, signal),
    placeholderData: keepPreviousData,
    gcTime: 0,
  })
}

/** It follows its props, so a form can pass its values at every key press. `useSaveWord` saves the same file. */
export function WordPreview(source: WordSource) {
  return <PreviewOf query={useWordPreview(source)} />
}

export function PreviewOf({ query }: { query: ReturnType<typeof useWordPreview> }) {
  const { t, label } = useWords(templatesFirstTexts)
  const [marked, setMarked] = useState(false)
  const file = query.data
  if (query.isError) return <ProblemNote error={query.error} title={t('word.notMade')} />
  if (file === undefined) return <Reading />
  return (
    <div className={css.preview} aria-busy={query.isFetching} data-word-template={file.template}>
      {file.unknown.length > 0 && (
        <Note tone="wait" title={t('word.unknown')}>
          <Braced names={file.unknown} />
        </Note>
      )}
      {file.changed !== undefined && (
        <Note tone="wait">{t('word.changed', { names: file.changed.map((name) => label(name)).join(', ') })}</Note>
      )}
      <WordSheets content={file.content} onMarked={setMarked} />
      <small>
        {t('word.approximate')} {marked && t('word.marked')}
      </small>
    </div>
  )
}

export function Braced({ names }: { names: string[] }) {
  return <span className={css.names}>{names.map((name) => `{{${name}}}`).join(', ')}</span>
}
