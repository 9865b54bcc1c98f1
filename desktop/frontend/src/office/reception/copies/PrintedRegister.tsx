// A book on paper, in the columns that the pack gives it: a day to sign, a month to bind. Paper
// is in Vietnamese, whatever the page speaks.
import { useEffect } from 'react'
import { createPortal } from 'react-dom'
import type { CollectionProps, Field, Rec } from '../../../base/api/types'
import { valueText } from '../../../feature/fields/FieldValue'
import { showCount } from '../../../base/format/number'
import { showDate, showMoment, showMonth } from '../../../base/format/time'
import { useWords } from '../../../base/i18n'
import { findField } from '../../../base/schema/fields'
import css from './register.module.css'
import { usePrintOnce } from '../../../base/ui/Paper'
import { holdsCopies, readNumber, sum, sumByOfficer, type CopiesFields } from './count'
import type { Span } from './day'
import { books as knownBooks } from './wording'
import { fieldsTexts } from '../../../feature/fields/texts'

const inDong = (amount: number) => `${showCount(amount, 'vi')} đồng`

type Props = CollectionProps & { fields: CopiesFields; rows: Rec[]; span: Span; office: string; done: () => void }

export function PrintedRegister({ done, ...pages }: Props) {
  useEffect(() => {
    document.body.dataset.printing = 'register'
    return () => {
      delete document.body.dataset.printing
    }
  }, [])
  usePrintOnce(done)
  const books = booksOf(pages.collection.code ?? '', pages.rows)
  return createPortal(
    <div className={css.register} data-register lang="vi">
      {books.map(([book, rows]) => (
        <Book key={book} {...pages} book={book} rows={rows} />
      ))}
    </div>,
    document.body,
  )
}

/** Each book with its rows in the order of their numbers; what has a temporary code comes last. */
function booksOf(code: string, rows: Rec[]): [string, Rec[]][] {
  const books = new Map<string, Rec[]>()
  const count = ({ values }: Rec) => readNumber(values[code])?.count ?? 0
  for (const row of rows) {
    const book = readNumber(row.values[code])?.book ?? ''
    books.set(book, [...(books.get(book) ?? []), row])
  }
  return [...books]
    .sort(([a], [b]) => (a === '' ? 1 : b === '' ? -1 : a.localeCompare(b)))
    .map(([book, own]) => [book, own.sort((a, b) => count(a) - count(b))])
}

function Book({ schema, collection, fields, rows, span, office, book }: Omit<Props, 'done'> & { book: string }) {
  const { t } = useWords(fieldsTexts)
  const columns = (collection.printed?.columns ?? []).flatMap(({ field: name, label }) => {
    const field = findField(collection, name)
    return field === undefined ? [] : [{ ...field, label }]
  })
  const symbol = knownBooks[collection.id]?.symbol
  const all = sum(fields, rows)
  const when = span.from === span.to ? `Ngày ${showDate(span.from)}` : `Tháng ${showMonth(span.from.slice(0, 7))}`
  const text = (field: Field, { values }: Rec) => {
    const value = values[field.name]
    if (field.name === collection.code) return readNumber(value)?.count ?? String(value ?? '')
    if (field.name === fields.at) return showMoment(Date.parse(String(value))).slice(0, 10)
    if (field.name === fields.fee) return showCount(Number(value ?? 0), 'vi')
    return valueText(schema, field, value, 'vi', t)
  }
  const totals = [
    `${showCount(all.papers, 'vi')} số chứng thực`,
    ...(holdsCopies(fields) ? [`${showCount(all.copies, 'vi')} bản sao`] : []),
    inDong(all.fee),
  ]
  return (
    <section>
      <p className={css.office}>{office}</p>
      <h1>{(collection.printed?.title ?? collection.label).vi.toUpperCase()}</h1>
      <p className={css.when}>
        {book === '' ? 'Chưa có số' : [`Quyển số ${book}`, symbol].filter(Boolean).join(' - ')} · {when}
      </p>
      <table>
        <thead>
          <tr>
            {columns.map(({ name, type, label }) => (
              <th
                key={name}
                scope="col"
                data-figure={type === 'integer' || undefined}
                data-note={name === fields.note || undefined}
              >
                {label.vi}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.id}>
              {columns.map((field) => (
                <td key={field.name} data-figure={field.type === 'integer' || undefined}>
                  {text(field, row)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p>
        <b>{`Cộng: ${totals.join(', ')}.`}</b>
      </p>
      {sumByOfficer(fields, rows).map(({ officer, fee }) => (
        <p key={officer}>{`${officer === '' ? 'Chưa ghi ai thu' : officer} thu ${inDong(fee)}.`}</p>
      ))}
      <div className={css.signatures}>
        <p>
          Người ghi sổ
          <small>(ký, ghi rõ họ tên)</small>
        </p>
        <p>
          Người ký chứng thực
          <small>(ký, ghi rõ họ tên, đóng dấu)</small>
        </p>
      </div>
    </section>
  )
}
