// The offices that were found, a row each. A column's head sorts by it.
import { useState } from 'react'
import type { Office } from '../api/types'
import { Link, paths } from '../app/router'
import { useWords } from '../i18n'
import type { Shown } from './address'
import { columns } from './columns'
import css from './offices.module.css'
import { heapOf } from './words'

type Props = { offices: Office[]; now: number; shown: Shown; change: (part: Partial<Shown>) => void }

/** Rows drawn at once: more than any province has. */
const page = 200

export function OfficeTable({ offices, now, shown, change }: Props) {
  const { t } = useWords()
  const [most, setMost] = useState(page)
  return (
    <div className={css.scroll}>
      <table className={css.table}>
        <thead>
          <tr>
            {columns.map(({ id, number }) => {
              const current = shown.sort === id
              return (
                <th
                  key={id}
                  scope="col"
                  data-number={number}
                  aria-sort={current ? (shown.desc ? 'descending' : 'ascending') : undefined}
                >
                  <button
                    type="button"
                    onClick={() => change({ sort: id, desc: current ? !shown.desc : number === true })}
                  >
                    {t(`offices.column.${id}`)}
                    {current && <span aria-hidden="true">{shown.desc ? ' ↓' : ' ↑'}</span>}
                  </button>
                </th>
              )
            })}
          </tr>
        </thead>
        <tbody>
          {offices.slice(0, most).map((office, n) => (
            <tr key={office.code} data-heap={heapOf(office)}>
              {columns.map(({ id, number, text }) =>
                id === 'name' ? (
                  <th key={id} scope="row">
                    <Link to={paths.office(office.code)} data-next={n === 0 || undefined}>
                      {office.name}
                    </Link>
                  </th>
                ) : (
                  <td key={id} data-number={number} data-column={id}>
                    {text(office, now, t)}
                  </td>
                ),
              )}
            </tr>
          ))}
        </tbody>
      </table>
      {offices.length > most && (
        <button type="button" className={css.more} onClick={() => setMost(most + page)}>
          {t('watch.showMore', { n: Math.min(page, offices.length - most) })}
        </button>
      )}
    </div>
  )
}
