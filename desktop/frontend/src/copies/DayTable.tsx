// The copies of a day, newest first, and what they add up to.
import type { Rec } from '../api/types'
import { Link, navigate, paths } from '../app/router'
import { valueText } from '../fields/FieldValue'
import { showDate, showMoment } from '../format/time'
import { useWords } from '../i18n'
import type { CollectionProps } from '../record/RecordPage'
import { findField } from '../schema/fields'
import { Icon } from '../ui/icons'
import css from './copies.module.css'
import { readNumber, shortNumber, sum, sumByOfficer, type CopiesFields } from './count'
import { useMoney } from './money'

type Props = CollectionProps & {
  fields: CopiesFields
  rows: Rec[]
  day: string
  today: string
  /** The book of this machine; another one is named beside its numbers. */
  book: string | undefined
  last: string | undefined
  turn: (days: number) => void
  openWhole: () => void
}

export function DayTable({ schema, collection, fields, rows, day, today, book, last, turn, openWhole }: Props) {
  const { t, language } = useWords()
  const { money, bare } = useMoney()
  const all = sum(fields, rows)
  const officers = sumByOfficer(fields, rows)
  const paper = findField(collection, fields.paper)
  return (
    <section className={css.card}>
      <div className={css.dayHead}>
        <button
          type="button"
          className={css.turn}
          onClick={() => turn(-1)}
          aria-label={t('copies.before')}
          title={t('copies.before')}
        >
          <Icon name="left" />
        </button>
        <h2>{day === today ? t('copies.today') : showDate(day)}</h2>
        <button
          type="button"
          className={css.turn}
          onClick={() => turn(1)}
          disabled={day >= today}
          aria-label={t('copies.after')}
          title={t('copies.after')}
        >
          <Icon name="right" />
        </button>
        <button type="button" className={css.quiet} onClick={openWhole}>
          {t('copies.whole')}
        </button>
        <p className={css.sum} data-sum={all.fee}>
          {rows.length > 0 && t('copies.sum', { papers: all.papers, copies: all.copies, money: money(all.fee) })}
          {officers.length > 1 && (
            <small>
              {officers
                .map(({ officer, fee }) => `${officer === '' ? t('copies.nobody') : officer} ${money(fee)}`)
                .join(' · ')}
            </small>
          )}
        </p>
      </div>
      {rows.length === 0 ? (
        <p className={css.none}>{t('copies.none')}</p>
      ) : (
        <table className={css.table}>
          <thead>
            <tr>
              <th scope="col">{t('copies.number')}</th>
              <th scope="col">{t('copies.time')}</th>
              <th scope="col">{t('copies.name')}</th>
              <th scope="col">{t('copies.paper')}</th>
              <th scope="col" data-figure>
                {t('copies.pages')}
              </th>
              <th scope="col" data-figure>
                {t('copies.copies')}
              </th>
              <th scope="col" data-figure>
                {t('copies.fee')}
              </th>
              <th scope="col">{t('copies.signer')}</th>
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => {
              const { values } = row
              const to = paths.record(collection.id, row.id)
              const number = values[collection.code ?? '']
              const other = readNumber(number)?.book
              return (
                <tr key={row.id} data-new={row.id === last || undefined} onClick={() => navigate(to)}>
                  <th scope="row">
                    <Link to={to} onClick={(event) => event.stopPropagation()}>
                      {shortNumber(number, language)}
                    </Link>
                    {other !== undefined && book !== undefined && other !== book && (
                      <small>{t('copies.bookOf', { book: other })}</small>
                    )}
                  </th>
                  <td>{showMoment(Date.parse(String(values[fields.at]))).slice(11)}</td>
                  <td>{values[fields.name]}</td>
                  <td>{paper === undefined ? null : valueText(schema, paper, values[fields.paper], language, t)}</td>
                  <td data-figure>{values[fields.pages]}</td>
                  <td data-figure>{values[fields.copies]}</td>
                  <td data-figure>{bare(values[fields.fee])}</td>
                  <td>
                    {values[fields.signer] === null ? (
                      <span className={css.unsigned}>{t('copies.unsigned')}</span>
                    ) : (
                      String(values[fields.signer]).replace(/,.*/, '')
                    )}
                  </td>
                </tr>
              )
            })}
          </tbody>
        </table>
      )}
    </section>
  )
}
