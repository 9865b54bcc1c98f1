// One year of a register, in the columns of its book, with its closing and what has happened since.
import { Button, Group, NativeSelect } from '@mantine/core'
import { useElementSize } from '@mantine/hooks'
import { useMutation, useQuery } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { useApi, useNode, useSchema, useWithheld, useWrite } from '../../../base/api/queries'
import { useNow } from '../../../base/api/useNow'
import { officeDay, showDay } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Note } from '../../../base/ui/Note'
import { Card, Loaded, Page } from '../../../base/ui/Page'
import { printHtml } from '../../../base/ui/print'
import { ProblemNote } from '../../../base/ui/ProblemNote'
import { Reading } from '../../../base/ui/Reading'
import { Link, navigate, paths } from '../../../base/ui/router'
import { saveFile } from '../../../base/ui/saveFile'
import { Table } from '../../../base/ui/Table'
import { Pager } from '../../../feature/list/Pager'
import css from './books.module.css'
import { fittingColumns } from './columns'
import { ReasonDialog } from './Dialogs'
import { type YearBook, booksCalls } from './calls'
import { inboxPaths } from '../inbox/paths'
import { ShortMark } from '../../dossiers/portal/ShortLists'
import { booksPaths } from './paths'
import { booksTexts } from './texts'
import { useHasBooks } from './useBookLock'

/** Without a year it shows the present one, and in January the one that has just ended. Without a book, the list. */
export function BookPage({ register, year }: { register: string; year: string | undefined }) {
  const now = useNow()
  const collection = useSchema().data?.collections.find(({ id }) => id === register)
  const isKnown = useNode().data !== undefined && collection !== undefined
  const hasNoBook = !useHasBooks(collection) && isKnown
  useEffect(() => {
    if (hasNoBook) navigate(paths.list(register), { replace: true })
  }, [hasNoBook, register])
  if (now === null || hasNoBook) return <Reading />
  const [thisYear, month] = officeDay(now).split('-')
  const shown = year === undefined ? Number(thisYear) - (month === '01' ? 1 : 0) : Number(year)
  return <Book key={`${register} ${shown}`} register={register} year={shown} />
}

function Book({ register, year }: { register: string; year: number }) {
  const { t } = useWords(booksTexts)
  const api = useApi(booksCalls)
  const [offsets, setOffsets] = useState<string[]>([])
  const offset = Number(offsets.at(-1) ?? 0)
  // The node reads the whole register for this, so it doesn't follow every save.
  const query = useQuery({
    queryKey: ['books', register, year, offset],
    queryFn: () => api.yearBook(register, year, offset),
    gcTime: 0,
  })
  const book = query.data
  const closed = book?.closings !== undefined
  const mayExport = !useWithheld(register, 'export')
  const [reopening, setReopening] = useState(false)
  const print = useMutation({
    mutationFn: () => api.printBook(register, year),
    onSuccess: ({ html }) => printHtml(html),
  })
  const folder = useMutation({
    mutationFn: () => api.bookFolder(register, year),
    onSuccess: ({ file, name }) => saveFile(file, name),
  })
  const actions = book && (
    <>
      <ShortMark sources={book.short_sources} />
      <NativeSelect
        aria-label={t('books.year')}
        data={book.years.map(String)}
        value={year}
        onChange={(event) => navigate(booksPaths.book(register, Number(event.currentTarget.value)))}
      />
      {book.leads && closed && (
        <Button variant="default" onClick={() => setReopening(true)}>
          {t('books.action.reopen')}…
        </Button>
      )}
      {mayExport && book.total > 0 && (
        <Button variant="default" loading={print.isPending} onClick={() => print.mutate()}>
          {t('books.print')}
        </Button>
      )}
      {mayExport && closed && (
        <Button loading={folder.isPending} onClick={() => folder.mutate()}>
          {t('books.folder')}
        </Button>
      )}
      {book.leads && !closed && book.over && book.total > 0 && (
        <Button onClick={() => navigate(`${booksPaths.yearEnd(year)}?only=${register}`)}>
          {t('books.action.close')}…
        </Button>
      )}
    </>
  )
  return (
    <Page
      title={book?.title ?? t('books.title')}
      width="full"
      back={{ to: paths.list(register), label: t('books.back') }}
      caption={
        book &&
        [
          book.total > 0 && t('books.total', { year, n: book.total }),
          !closed && t(book.over ? 'books.open' : 'books.running'),
        ]
          .filter(Boolean)
          .join(' ')
      }
      actions={actions}
    >
      {print.isError && <ProblemNote error={print.error} />}
      {folder.isError && <ProblemNote error={folder.error} />}
      {folder.isSuccess && folder.data.missing > 0 && (
        <Note alert tone="wait">
          {t('books.missing', { n: folder.data.missing })}
        </Note>
      )}
      <Loaded query={query}>
        {(data) => (
          <>
            <Closing register={register} book={data} />
            {data.restricted > 0 && <p>{t('books.restricted', { n: data.restricted })}</p>}
            <Entries register={register} year={year} book={data} />
            {(offset > 0 || data.next !== undefined) && (
              <Pager
                from={offset}
                count={(data.next ?? data.total - data.restricted) - offset}
                total={data.total - data.restricted}
                back={offset === 0 ? null : offsets.slice(0, -1)}
                forth={data.next === undefined ? null : [...offsets, String(data.next)]}
                turn={(to) => to !== null && setOffsets(to)}
              />
            )}
            <Events book={data} />
          </>
        )}
      </Loaded>
      {reopening && (
        <ReasonDialog
          register={register}
          year={year}
          seen={book?.changes_seen}
          reasons={book?.reasons}
          close={() => setReopening(false)}
        />
      )}
    </Page>
  )
}

/** A narrow screen gives each value a line, so it has room for as many as a small laptop. */
const leastWidthPx = 850

function Entries({ register, year, book }: { register: string; year: number; book: YearBook }) {
  const { t, label } = useWords(booksTexts)
  const collection = useSchema().data?.collections.find(({ id }) => id === register)
  const { ref, width } = useElementSize()
  const latest = Math.max(...book.years)
  const columns = collection && fittingColumns(collection, book, Math.max(width, leastWidthPx))
  return (
    <div ref={ref} className={css.book}>
      <Table
        fixed
        label={book.title}
        rows={columns && (book.rows ?? [])}
        columns={(columns ?? []).map(({ index, px, field, isAmount, wraps }) => ({
          id: String(index),
          // The law's headings take up to three lines.
          header: field === undefined ? (book.headings[index] ?? '') : label(field.label),
          cell: ({ cells }: { cells: string[] }) =>
            cells[index] && (
              <span className={wraps === true ? css.wraps : undefined} title={cells[index]}>
                {cells[index]}
              </span>
            ),
          ...(px !== undefined && { width: `${px}px` }),
          ...(isAmount && { kind: 'number' as const }),
        }))}
        rowKey={({ id, cells }) => [id, ...cells].join()}
        href={({ id }) => paths.record(register, id)}
        empty={
          book.total === 0 ? (
            <>
              {t('books.empty', { year })}{' '}
              {latest > year ? (
                <Link to={booksPaths.book(register, latest)}>{t('books.ofYear', { year: latest })}</Link>
              ) : (
                <Link to={paths.list(register)}>{t('books.enter')}</Link>
              )}
            </>
          ) : (
            t('books.none')
          )
        }
      />
    </div>
  )
}

function Closing({ register, book }: { register: string; book: YearBook }) {
  const { t, label } = useWords(booksTexts)
  const api = useApi(booksCalls)
  const accept = useWrite([], (seen: string) => api.decideBook(register, book.year, { action: 'accept', seen }))
  const seen = book.changes_seen
  return (
    <>
      {accept.isError && <ProblemNote error={accept.error} />}
      {book.closings && (
        <Note tone="plain" title={t('books.closed', { year: book.year })}>
          {book.closings.map(({ leader, at_ms, total, unheard }, i) => (
            <p key={i}>
              {t('books.closedBy', { leader, day: showDay(at_ms), n: total })}{' '}
              {unheard && t('books.wereUnheard', { names: unheard.join(', ') })}
            </p>
          ))}
        </Note>
      )}
      {book.changes && (
        <Note tone="wait" title={t('books.waiting')}>
          {book.changes.map(({ id, number, ...text }, i) => (
            <p key={i}>
              {id === undefined ? (
                t('books.anEntry')
              ) : (
                <Link to={paths.record(register, id)}>{number ?? t('books.anEntry')}</Link>
              )}{' '}
              {label(text)}.
            </p>
          ))}
          {book.leads && (
            <Group gap="sm">
              {seen !== undefined && (
                <Button
                  variant="default"
                  size="compact-sm"
                  loading={accept.isPending}
                  onClick={() => accept.mutate(seen)}
                >
                  {t('books.acceptAll')}
                </Button>
              )}
              <Link to={inboxPaths.inbox}>{t('books.toInbox')}</Link>
            </Group>
          )}
        </Note>
      )}
    </>
  )
}

function Events({ book: { events = [], closings = [] } }: { book: YearBook }) {
  const { t } = useWords(booksTexts)
  if (events.length === closings.length) return null
  return (
    <Card flush title={t('books.events')}>
      <Table
        label={t('books.events')}
        rows={events}
        rowKey={(event) => String(events.indexOf(event))}
        columns={[
          { id: 'at', header: t('books.when'), kind: 'moment', value: ({ at_ms }) => at_ms },
          { id: 'leader', header: t('books.leader'), value: ({ leader }) => leader },
          {
            id: 'action',
            header: t('books.what'),
            value: ({ action, number = '' }) => `${t(`books.action.${action}`)} ${number}`,
          },
          { id: 'reason', header: t('books.reason'), value: ({ reason = '' }) => reason },
        ]}
      />
    </Card>
  )
}
