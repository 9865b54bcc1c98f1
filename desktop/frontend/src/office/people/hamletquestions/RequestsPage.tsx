// What the office has asked its hamlets, or one such request.
import { Button } from '@mantine/core'
import { useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import type { Schemas } from '../../../base/api/calls'
import { useApi, useRights } from '../../../base/api/queries'
import { chosenDraft } from '../../../base/drafts/choice'
import { dotted } from '../../../base/format/text'
import { useWords } from '../../../base/i18n'
import { Loaded, Page } from '../../../base/ui/Page'
import { Table, type Column } from '../../../base/ui/Table'
import { AskDialog } from './AskDialog'
import { hamletQuestionsCalls } from './calls'
import { GridPage, Standing } from './GridPage'
import { hamletQuestionsPaths } from './paths'
import { hamletQuestionsKey, readsAnswers } from './queries'
import { hamletQuestionsTexts } from './texts'
import { hamletQuestionsFirstTexts } from './texts.first'

export const RequestsPage = ({ id }: { id: string | undefined }) => (id === undefined ? <All /> : <One id={id} />)

// It is read again at every change, since it also shows what has reached the province.
function One({ id }: { id: string }) {
  const api = useApi(hamletQuestionsCalls)
  const query = useQuery({ queryKey: [...hamletQuestionsKey, id], queryFn: () => api.hamletGrid(id) })
  return <Loaded query={query}>{(grid) => <GridPage key={id} grid={grid} />}</Loaded>
}

function All() {
  const { t } = useWords(hamletQuestionsTexts, hamletQuestionsFirstTexts)
  const api = useApi(hamletQuestionsCalls)
  const writes = useRights().may('write')
  const [origin, ask] = useState(() => /^hamlet-request\.(.*)~/.exec(chosenDraft() ?? '')?.[1])
  const query = useInfiniteQuery({
    queryKey: [...hamletQuestionsKey, 'all'],
    queryFn: ({ pageParam }) => api.hamletRequests(pageParam),
    initialPageParam: '',
    getNextPageParam: ({ next }) => next,
    ...readsAnswers,
  })
  const columns: Column<Schemas['HamletRequestLine']>[] = [
    {
      id: 'title',
      header: t('askHamlets.title'),
      value: ({ title }) => title || t('hamletGrid.erased'),
      detail: ({ notice, differs }) =>
        dotted(notice && t('hamletGrid.notice'), differs && t('hamletQuestions.differs')),
    },
    { id: 'asked', header: t('hamletGrid.asked'), kind: 'moment', value: (line) => line.asked_ms },
    { id: 'answered', header: t('hamletGrid.answered'), value: (line) => t('hamletQuestions.count', line) },
    { id: 'state', header: t('hamletGrid.state'), kind: 'badge', cell: (line) => <Standing {...line} /> },
  ]
  return (
    <Page
      title={t('hamletQuestions.title')}
      width="full"
      actions={writes && <Button onClick={() => ask('')}>{t('askHamlets.begin')}</Button>}
    >
      <Table
        pageKeys
        label={t('hamletQuestions.title')}
        columns={columns}
        rows={query.data?.pages.flatMap(({ items }) => items)}
        error={query.error}
        rowKey={({ id }) => id}
        href={({ id }) => hamletQuestionsPaths.request(id)}
        empty={t('hamletGrid.none')}
        footer={
          query.hasNextPage && (
            <Button variant="default" onClick={() => void query.fetchNextPage()}>
              {t('hamletGrid.older')}
            </Button>
          )
        }
      />
      {origin !== undefined && <AskDialog origin={origin} close={() => ask(undefined)} />}
    </Page>
  )
}
