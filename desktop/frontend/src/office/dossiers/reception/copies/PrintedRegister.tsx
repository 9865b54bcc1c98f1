// A book on paper, in the columns that the pack gives it: a day to sign, a month to bind. Paper
// is in Vietnamese, whatever the page speaks.
import { useEffect } from 'react'
import { createPortal } from 'react-dom'
import type { Printout } from '../../../../base/api/sheets'
import type { Collection } from '../../../../base/api/types'
import { showCount } from '../../../../base/format/number'
import { showDate, showMonth } from '../../../../base/format/time'
import { findField } from '../../../../base/schema/fields'
import css from './register.module.css'
import { usePrintOnce } from '../../../../base/ui/Paper'
import { holdsCopies, type CopiesFields } from './count'
import type { Span } from './day'
import { books as knownBooks } from './wording'

const inDong = (amount: number) => `${showCount(amount, 'vi')} đồng`

type Props = {
  collection: Collection
  fields: CopiesFields
  printout: Printout
  span: Span
  office: string
  done: () => void
}

export function PrintedRegister({ done, ...pages }: Props) {
  useEffect(() => {
    document.body.dataset.printing = 'register'
    return () => {
      delete document.body.dataset.printing
    }
  }, [])
  usePrintOnce(done)
  return createPortal(
    <div className={css.register} data-register lang="vi">
      {pages.printout.totals.map((total) => (
        <Book key={total.volume} {...pages} total={total} />
      ))}
    </div>,
    document.body,
  )
}

type BookProps = Omit<Props, 'done'> & { total: Printout['totals'][number] }

function Book({ collection, fields, printout, span, office, total }: BookProps) {
  const book = total.volume
  const rows = printout.rows.filter(({ volume }) => volume === book)
  const columns = printout.columns.map((column) => ({ ...column, type: findField(collection, column.field)?.type }))
  const symbol = knownBooks[collection.id]?.symbol
  const when = span.from === span.to ? `Ngày ${showDate(span.from)}` : `Tháng ${showMonth(span.from.slice(0, 7))}`
  const totals = [
    `${showCount(total.entries, 'vi')} số chứng thực`,
    ...(holdsCopies(fields) ? [`${showCount(total.copies, 'vi')} bản sao`] : []),
    inDong(total.paid),
  ]
  return (
    <section>
      <p className={css.office}>{office}</p>
      <h1>{printout.title.toUpperCase()}</h1>
      <p className={css.when}>
        {book === '' ? 'Chưa có số' : [`Quyển số ${book}`, symbol].filter(Boolean).join(' - ')} · {when}
      </p>
      <table>
        <thead>
          <tr>
            {columns.map(({ field, type, heading }, i) => (
              <th
                key={i}
                scope="col"
                data-figure={type === 'integer' || undefined}
                data-note={field === fields.note || undefined}
              >
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ cells }, row) => (
            <tr key={row}>
              {columns.map(({ type }, i) => (
                <td key={i} data-figure={type === 'integer' || undefined}>
                  {cells[i]}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <p>
        <b>{`Cộng: ${totals.join(', ')}.`}</b>
      </p>
      {total.officers.map(({ officer, paid }) => (
        <p
          key={officer}
        >{`${officer || 'Cán bộ (chưa ghi tên)'} ${paid < 0 ? 'hoàn' : 'thu'} ${inDong(Math.abs(paid))}.`}</p>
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
