// A book of certification (copies, signatures or transactions): the row that is being taken down, and under it the day.
import { Button, Menu } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { useApi, useReadOnly } from '../../../../base/api/queries'
import type { Printout } from '../../../../base/api/sheets'
import type { CollectionProps, Rec } from '../../../../base/api/types'
import { useNotice } from '../../../../base/ui/notices'
import { navigate, paths } from '../../../../base/ui/router'
import { showCount } from '../../../../base/format/number'
import { officeDay, plusDays } from '../../../../base/format/time'
import { useWords } from '../../../../base/i18n'
import { ListPage } from '../../../../feature/list/ListPage'
import { Tabs } from '../../../../base/ui/Tabs'
import { useNow } from '../../../../base/api/useNow'
import { Icon } from '../../../../base/ui/icons'
import { Note } from '../../../../base/ui/Note'
import { Page } from '../../../../base/ui/Page'
import { ProblemNote } from '../../../../base/ui/ProblemNote'
import css from './copies.module.css'
import { holdsCopies, readNumber, type CopiesFields } from './count'
import { CountDialog } from './CountDialog'
import { monthOf, useDay, type Span } from './day'
import { DayTable } from './DayTable'
import { NewAttestation } from './NewAttestation'
import { NewCopy } from './NewCopy'
import { PrintedRegister } from './PrintedRegister'
import { SignDialog } from './SignDialog'
import { BookButton } from '../../../registers/books/BookLock'
import { type NextCopy, copiesCalls } from './calls'
import { copiesTexts } from './texts'

type Props = CollectionProps & { fields: CopiesFields }

export function CopiesPage(props: Props) {
  const { t } = useWords(copiesTexts)
  const [whole, setWhole] = useState(false)
  if (!whole) return <DayPage {...props} openWhole={() => setWhole(true)} />
  return (
    <div className={css.whole}>
      <button type="button" className={css.quiet} onClick={() => setWhole(false)}>
        <Icon name="left" /> {t('copies.backToDay')}
      </button>
      <ListPage schema={props.schema} collection={props.collection} />
    </div>
  )
}

function DayPage({ schema, collection, fields, openWhole }: Props & { openWhole: () => void }) {
  const { t, label } = useWords(copiesTexts)
  const api = useApi(copiesCalls)
  const now = useNow()
  const today = now === null ? null : officeDay(now)
  const [chosen, setDay] = useState<string | null>(null)
  const day = chosen ?? today
  const rows = useDay(collection, fields, day)
  const next = useQuery({
    queryKey: ['records', collection.id, 'next'],
    queryFn: () => api.nextCopy(collection.id),
  }).data
  const readOnly = useReadOnly(collection)
  const [last, setLast] = useState<Rec | null>(null)
  const [signing, setSigning] = useState(false)
  const print = usePrint(collection)
  const waiting = (rows.data ?? []).filter(({ values }) => values[fields.signer] === null)
  const saved = (record: Rec) => {
    setLast(record)
    setDay(null)
  }
  const actions = (
    <>
      <BookSwitch schema={schema} collection={collection} />
      {!readOnly && (
        <Button variant="default" onClick={() => setSigning(true)} disabled={waiting.length === 0}>
          {t('copies.sign')}
          {waiting.length > 0 && ` (${waiting.length})`}
        </Button>
      )}
      <BookButton collection={collection} />
      {day !== null && <PrintMenu day={day} print={print.ask} />}
    </>
  )
  return (
    <Page
      title={holdsCopies(fields) ? t('copies.title') : label(collection.label)}
      lead={next !== undefined && !readOnly && <NextNumber collection={collection.id} next={next} />}
      actions={actions}
      focus={readOnly || !holdsCopies(fields)}
    >
      {next?.number === '' && !readOnly && (
        <Note tone="wait" title={t('copies.noNumber')}>
          {t('copies.noNumberHint')}
        </Note>
      )}
      {print.error !== null && <ProblemNote error={print.error} />}
      {today !== null && !readOnly && !holdsCopies(fields) && (
        <NewAttestation schema={schema} collection={collection} fields={fields} today={today} onSaved={saved} />
      )}
      {next !== undefined && !readOnly && holdsCopies(fields) && (
        <NewCopy
          schema={schema}
          collection={collection}
          fields={fields}
          next={next}
          rows={rows.data ?? []}
          last={last}
          onSaved={saved}
        />
      )}
      {rows.isError && <ProblemNote error={rows.error} />}
      {rows.data !== undefined && day !== null && today !== null && (
        <DayTable
          schema={schema}
          collection={collection}
          fields={fields}
          rows={rows.data}
          day={day}
          today={today}
          book={readNumber(next?.number)?.book}
          last={last?.id}
          turn={(days) => setDay(plusDays(day, days))}
          openWhole={openWhole}
        />
      )}
      {signing && (
        <SignDialog
          close={() => setSigning(false)}
          collection={collection}
          fields={fields}
          waiting={waiting}
          usual={next?.signer ?? ''}
        />
      )}
      {print.pages !== null && (
        <PrintedRegister
          collection={collection}
          fields={fields}
          {...print.pages}
          office={next?.office ?? ''}
          done={print.done}
        />
      )}
    </Page>
  )
}

function BookSwitch({ schema, collection }: CollectionProps) {
  const { t, label } = useWords(copiesTexts)
  const all = schema.collections.filter(({ copies }) => copies !== null)
  const words = (book: CollectionProps['collection']) => {
    const known = (['copies', 'signatures', 'transactions'] as const).find((id) => id === book.id)
    return known === undefined ? label(book.label) : t(`copies.books.${known}`)
  }
  if (all.length < 2) return null
  return (
    <Tabs
      name={t('copies.books.name')}
      options={all.map(({ id }) => id)}
      chosen={collection.id}
      words={(id) => words(all.find((book) => book.id === id) ?? collection)}
      choose={(id) => navigate(paths.list(id))}
    />
  )
}

/** The number that the next copy gets; a click sets where this year's count goes on. */
function NextNumber({ collection, next }: { collection: string; next: NextCopy }) {
  const { t, language } = useWords(copiesTexts)
  const [asking, setAsking] = useState(false)
  const number = readNumber(next.number)
  if (number === null) return null
  return (
    <div>
      {t('copies.book', { book: number.book })}{' '}
      <button type="button" className={css.number} onClick={() => setAsking(true)} title={t('copies.countTitle')}>
        {showCount(number.count, language)}
      </button>
      {asking && <CountDialog close={() => setAsking(false)} collection={collection} count={number.count} />}
    </div>
  )
}

function PrintMenu({ day, print }: { day: string; print: (span: Span) => void }) {
  const { t } = useWords(copiesTexts)
  return (
    <Menu position="bottom-end">
      <Menu.Target>
        <Button variant="default" rightSection={<Icon name="down" size={12} />}>
          {t('copies.print')}
        </Button>
      </Menu.Target>
      <Menu.Dropdown>
        <Menu.Item onClick={() => print({ from: day, to: day })}>{t('copies.printDay')}</Menu.Item>
        <Menu.Item onClick={() => print(monthOf(day))}>{t('copies.printMonth')}</Menu.Item>
        <Menu.Item onClick={() => print(monthOf(plusDays(`${day.slice(0, 7)}-01`, -1)))}>
          {t('copies.printLastMonth')}
        </Menu.Item>
      </Menu.Dropdown>
    </Menu>
  )
}

function usePrint(collection: Props['collection']) {
  const api = useApi()
  const [pages, setPages] = useState<{ span: Span; printout: Printout } | null>(null)
  const [error, setError] = useState<unknown>(null)
  const { t } = useWords(copiesTexts)
  const notice = useNotice()
  const ask = (span: Span) => {
    setError(null)
    api
      .printedList(collection.id, span)
      .then(
        (printout) => (printout.rows.length === 0 ? notice(t('copies.none')) : setPages({ span, printout })),
        setError,
      )
  }
  return { ask, pages, error, done: () => setPages(null) }
}
