// The register on paper, in the columns of the form SCT/BS: a day to sign, a month to bind. Paper
// is in Vietnamese, whatever the page speaks.
import { useEffect } from 'react'
import { createPortal } from 'react-dom'
import type { Rec } from '../api/types'
import { valueText } from '../fields/FieldValue'
import { showCount } from '../format/number'
import { showDate, showMoment, showMonth } from '../format/time'
import { useWords } from '../i18n'
import type { CollectionProps } from '../record/RecordPage'
import { findField } from '../schema/fields'
import css from './register.module.css'
import { readNumber, sum, sumByOfficer, type CopiesFields } from './count'
import type { Span } from './day'

const heads = [
  'Số chứng thực',
  'Ngày, tháng, năm chứng thực',
  'Họ tên của người yêu cầu chứng thực',
  'Tên của bản chính giấy tờ, văn bản',
  'Họ tên, chức danh người ký chứng thực',
  'Số bản sao đã được chứng thực',
  'Lệ phí/phí chứng thực',
  'Ghi chú',
]

const inDong = (amount: number) => `${showCount(amount, 'vi')} đồng`

type Props = CollectionProps & { fields: CopiesFields; rows: Rec[]; span: Span; office: string; done: () => void }

export function PrintedRegister({ done, ...pages }: Props) {
  useEffect(() => {
    document.body.dataset.printing = 'register'
    window.addEventListener('afterprint', done)
    window.print()
    return () => {
      delete document.body.dataset.printing
      window.removeEventListener('afterprint', done)
    }
    // Printed once, when it is drawn.
    // eslint-disable-next-line react-hooks/exhaustive-deps
  }, [])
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
  const { t } = useWords()
  const paper = findField(collection, fields.paper)
  const all = sum(fields, rows)
  const when = span.from === span.to ? `Ngày ${showDate(span.from)}` : `Tháng ${showMonth(span.from.slice(0, 7))}`
  const text = (name: string, { values }: Rec) => String(values[name] ?? '')
  return (
    <section>
      <p className={css.office}>{office}</p>
      <h1>SỔ CHỨNG THỰC BẢN SAO TỪ BẢN CHÍNH</h1>
      <p className={css.when}>
        {book === '' ? 'Chưa có số' : `Quyển số ${book} - SCT/BS`} · {when}
      </p>
      <table>
        <thead>
          <tr>
            {heads.map((head) => (
              <th key={head} scope="col">
                {head}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.id}>
              <td>{readNumber(row.values[collection.code ?? ''])?.count ?? text(collection.code ?? '', row)}</td>
              <td>{showMoment(Date.parse(text(fields.at, row))).slice(0, 10)}</td>
              <td>{text(fields.name, row)}</td>
              <td>{paper === undefined ? '' : valueText(schema, paper, row.values[fields.paper], 'vi', t)}</td>
              <td>{text(fields.signer, row)}</td>
              <td data-figure>{text(fields.copies, row)}</td>
              <td data-figure>{showCount(Number(row.values[fields.fee] ?? 0), 'vi')}</td>
              <td>{text(fields.note, row)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p>
        <b>{`Cộng: ${showCount(all.papers, 'vi')} số chứng thực, ${showCount(all.copies, 'vi')} bản sao, ${inDong(all.fee)}.`}</b>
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
