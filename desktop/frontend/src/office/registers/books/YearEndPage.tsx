// All books of a year, with what a leader should know before she closes them together.
import { Checkbox } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Fragment, useState } from 'react'
import { useSearch } from 'wouter/use-browser-location'
import { useApi, useAtProvince, useWrite } from '../../../base/api/queries'
import { useNow } from '../../../base/api/useNow'
import { officeDay, showMoment } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { Chip } from '../../../base/ui/Chip'
import { focusHeading } from '../../../base/ui/focus'
import { Form } from '../../../base/ui/Form'
import { Note } from '../../../base/ui/Note'
import { useNotice } from '../../../base/ui/notices'
import { Page } from '../../../base/ui/Page'
import { Reading } from '../../../base/ui/Reading'
import { Link, paths } from '../../../base/ui/router'
import { Table, type Column } from '../../../base/ui/Table'
import { ShortNote } from '../../dossiers/portal/ShortLists'
import { booksCalls, type YearEnd } from './calls'
import { booksPaths } from './paths'
import { booksTexts } from './texts'

type Book = YearEnd['books'][number]

/** Without a year it shows the last one that has ended. */
export function YearEndPage({ year }: { year: string | undefined }) {
  const { t } = useWords(booksTexts)
  const now = useNow()
  if (useAtProvince())
    return (
      <Page title={t('books.yearEnd')}>
        <p>
          {t('books.atOffices')} <Link to={paths.other}>{t('books.toOther')}</Link>
        </p>
      </Page>
    )
  if (now === null) return <Reading />
  return <Year key={year} year={year === undefined ? Number(officeDay(now).slice(0, 4)) - 1 : Number(year)} />
}

function Year({ year }: { year: number }) {
  const { t } = useWords(booksTexts)
  const api = useApi(booksCalls)
  // The node reads every register for this, so it doesn't follow every save.
  const query = useQuery({ queryKey: ['books', year], queryFn: () => api.yearEnd(year), gcTime: 0 })
  return (
    <Page title={t('books.closeYear', { year })} lead={t('books.closeHint')} width="narrow" query={query}>
      {(end) => <Books year={year} {...end} />}
    </Page>
  )
}

function Books({ year, books, machines, leads, over }: YearEnd & { year: number }) {
  const { t } = useWords(booksTexts)
  const api = useApi(booksCalls)
  const notice = useNotice()
  const only = new URLSearchParams(useSearch()).get('only')
  const [choices, setChoices] = useState<Record<string, boolean>>({})
  const [anyway, setAnyway] = useState(false)
  const open = books.filter(({ closed }) => !closed)
  const chosen = open.filter(({ register }) => choices[register] ?? (only === null || only === register))
  const unsigned = chosen.filter((book) => book.unsigned > 0)
  const leftOut = chosen.reduce((sum, book) => sum + (book.left_out ?? 0), 0)
  const short = chosen.flatMap((book) => book.short_sources ?? [])
  const warns = short.length > 0 || leftOut > 0 || unsigned.length > 0 || machines.some(({ unheard }) => unheard)
  const mayClose = leads && over
  const close = useWrite([], (totals: Record<string, number>) => api.closeBooks(year, totals), {
    onSuccess: () => {
      notice(t('books.closedSome', { n: chosen.length, year }))
      setAnyway(false)
      focusHeading()
    },
  })
  const state = (book: Book) => {
    if (book.closed) return <Chip tone="ok">{t('books.isClosed')}</Chip>
    if (!mayClose) return t('books.isOpen')
    return (
      <Checkbox
        aria-label={book.title}
        checked={chosen.includes(book)}
        onChange={() => setChoices({ ...choices, [book.register]: !chosen.includes(book) })}
      />
    )
  }
  const columns: Column<Book>[] = [
    {
      id: 'book',
      header: t('books.book'),
      value: ({ title }) => title,
      detail: ({ unfinished, uncollected = 0 }) =>
        [
          unfinished > 0 && t('books.unfinished', { n: unfinished }),
          uncollected > 0 && t('books.uncollected', { n: uncollected }),
        ]
          .filter(Boolean)
          .join(' '),
    },
    { id: 'total', header: t('books.entries'), kind: 'number', value: ({ total }) => total },
    { id: 'state', header: t('books.action.close'), kind: 'badge', cell: state },
  ]
  return (
    <>
      <Table
        label={t('books.yearEnd')}
        columns={columns}
        rows={books}
        rowKey={({ register }) => register}
        href={({ register }) => booksPaths.book(register, year)}
        empty={t('books.noBooks', { year })}
      />
      <ShortNote sources={short} />
      {leftOut > 0 && <Note tone="wait">{t('books.leftOut', { n: leftOut })}</Note>}
      {unsigned.length > 0 && <Unsigned books={unsigned} />}
      {open.length > 0 && !mayClose && <p>{t(over ? 'books.open' : 'books.running')}</p>}
      {open.length > 0 && mayClose && (
        <Form
          mutation={close}
          disabled={chosen.length === 0 || (warns && !anyway)}
          submitLabel={t('books.closeSome', { n: chosen.length, year })}
          onSubmit={() => close.mutate(Object.fromEntries(chosen.map(({ register, total }) => [register, total])))}
        >
          <Machines machines={machines} />
          {warns && <Checkbox label={t('books.anyway')} checked={anyway} onChange={() => setAnyway(!anyway)} />}
        </Form>
      )}
    </>
  )
}

function Unsigned({ books }: { books: Book[] }) {
  const { t } = useWords(booksTexts)
  return (
    <Note tone="wait" title={t('books.unsigned')}>
      {books.map(({ register, title, unsigned, first_unsigned: first }) => (
        <p key={register}>
          {t('books.unsignedIn', { title, n: unsigned })}
          {first.map(({ id, number }) => (
            <Fragment key={id}>
              {' · '}
              <Link to={paths.record(register, id)}>{number || t('books.anEntry')}</Link>
            </Fragment>
          ))}
          {first.length < unsigned && ' …'}
        </p>
      ))}
    </Note>
  )
}

function Machines({ machines }: Pick<YearEnd, 'machines'>) {
  const { t } = useWords(booksTexts)
  const lines = (unheard: boolean) =>
    machines
      .filter((machine) => machine.unheard === unheard)
      .map(({ name, last_ms }, i) => (
        <p key={i}>
          {last_ms === 0 ? t('books.neverHeard', { name }) : t('books.heard', { name, at: showMoment(last_ms) })}
        </p>
      ))
  const unheard = lines(true)
  return (
    <>
      {lines(false)}
      {unheard.length > 0 && (
        <Note tone="wait" title={t('books.unheard')}>
          {unheard}
          <p>{t('books.unheardHint')}</p>
        </Note>
      )}
    </>
  )
}
