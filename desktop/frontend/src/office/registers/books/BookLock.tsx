// What a list and a record show of their register's yearly books.
import { Button } from '@mantine/core'
import { useState } from 'react'
import type { Collection, Rec } from '../../../base/api/types'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Link, navigate } from '../../../base/ui/router'
import { useBookLock, useHasBooks } from './useBookLock'
import { ReasonDialog } from './Dialogs'
import { booksPaths } from './paths'
import { booksFirstTexts } from './texts.first'

export function BookButton({ collection }: { collection: Collection }) {
  const { t } = useWords(booksFirstTexts)
  if (!useHasBooks(collection)) return null
  return (
    <Button variant="default" onClick={() => navigate(booksPaths.book(collection.id))}>
      {t('books.title')}
    </Button>
  )
}

export function BookLock({ collection, record }: { collection: Collection; record: Rec }) {
  const { t } = useWords(booksFirstTexts)
  const [asking, setAsking] = useState(false)
  const { data, error } = useBookLock(collection, record)
  if (error !== null) return <ProblemNote error={error} />
  if (data === undefined || data.year === 0) return null
  const { year } = data
  return (
    <Note tone="plain">
      <p>
        <Link to={booksPaths.book(collection.id, year)}>{t('books.closed', { year })}</Link>
        {'. '}
        {t(data.unfinished ? 'books.goesOn' : 'books.locked')}
      </p>
      {data.leads && (
        <div>
          <Button variant="default" onClick={() => setAsking(true)}>
            {t('books.action.unlock')}…
          </Button>
        </div>
      )}
      {asking && <ReasonDialog register={collection.id} year={year} entry={record.id} close={() => setAsking(false)} />}
    </Note>
  )
}
