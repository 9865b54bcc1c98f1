// A register in the columns that the office prints.
import { useMutation } from '@tanstack/react-query'
import type { Api } from '../../base/api/client'
import { useApi } from '../../base/api/queries'
import type { Collection, CollectionProps, Field, Page, Rec, Search } from '../../base/api/types'
import { Link, paths } from '../../base/ui/router'
import { valueOrYear, valueText } from '../fields/FieldValue'
import { showDecimal } from '../../base/format/number'
import { showDay, showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { findField } from '../../base/schema/fields'
import { unitOf } from '../../base/schema/numbers'
import { isNarrowed, tabOf, toSearch, type ListState } from '../../base/schema/search'
import { gather } from '../../office/exports/gather'
import { PrintOnce, Sheet } from '../../base/ui/Paper'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { fieldsTexts } from '../fields/texts'
import { todayTexts } from '../../office/reception/today/texts'
import { listTexts } from './texts'

/** An old PC's browser lays out no more in reasonable time. */
export const mostRows = 3000

export function Register({
  schema,
  collection,
  records,
  below = '',
  skipped = 0,
  restricted = false,
}: CollectionProps & { records: Rec[]; below?: string; skipped?: number; restricted?: boolean }) {
  const { t, label, language } = useWords(fieldsTexts, listTexts)
  const columns = (collection.printed?.columns ?? []).flatMap((column) => {
    const field = findField(collection, column.field)
    return field === undefined && column.field !== '' ? [] : [{ ...column, field }]
  })
  const linked = columns.findIndex(({ field }) => field !== undefined)
  const hasCommunes = records.some(({ commune }) => commune !== undefined)
  // Anyone may pick up a sheet, so a secret record keeps only its number, dates and status, unless it was asked for.
  const hides = ({ secret, locked }: Rec) => secret === true && (!restricted || locked === true)
  const text = (record: Rec, field: Field) => {
    const dated = field.type === 'datetime' || (field.type === 'date' && collection.consecutive !== undefined)
    const harmless = [collection.code, collection.consecutive, collection.status].includes(field.name) || dated
    if (hides(record) && !harmless) return field.name === collection.title ? t('links.secret') : '•••'
    const value = valueOrYear(record, field)
    return field.type === 'datetime' && typeof value === 'string'
      ? showDay(Date.parse(value))
      : typeof value === 'number' && unitOf(field) !== '' // the heading has the unit
        ? showDecimal(value, language)
        : valueText(schema, field, value, language, t)
  }
  const cell = (record: Rec, field: Field, after: string | undefined) => {
    const first = hides(record) ? undefined : findField(collection, after ?? '')
    const both = [first && text(record, first), text(record, field)].filter(Boolean)
    // A book says of a withdrawn document that it is, since its number stays.
    const withdrawn = field.name === collection.title && record.values[collection.status ?? ''] === 'withdrawn'
    const said = both.length === 0 ? null : both.join(field.type === 'list' ? '; ' : ': ')
    return withdrawn && collection.frozen !== undefined ? `${said ?? ''} (${t('outgoing.withdrawnMark')})` : said
  }
  return (
    <Sheet title={label(collection.printed?.title ?? collection.label)} below={below}>
      <table>
        <thead>
          <tr>
            {hasCommunes && <th>{t('list.commune')}</th>}
            {columns.map((column, i) => (
              <th key={i}>{label(column.label)}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {records.map((record, row) => (
            <tr key={record.id}>
              {hasCommunes && <td>{record.commune}</td>}
              {columns.map(({ field, serial, after, text: fixed }, i) => (
                <td key={i} data-type={field?.name === collection.code ? 'number' : field?.type}>
                  {field === undefined ? (
                    serial === true ? (
                      skipped + row + 1
                    ) : (
                      fixed
                    )
                  ) : i !== linked ? (
                    cell(record, field, after)
                  ) : (
                    <Link to={paths.record(collection.id, record.id)} data-row={record.id}>
                      {cell(record, field, after) ?? '–'}
                    </Link>
                  )}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </Sheet>
  )
}

/** All pages of a search as one; null if they are too many. */
export async function readAll(api: Api, collection: string, search: Search): Promise<Page | null> {
  const first = await api.search(collection, search)
  if (first.total > mostRows) return null
  const { items } = await gather(async (cursor?: string) =>
    cursor === undefined ? first : api.search(collection, { ...search, cursor }),
  )
  return { ...first, items }
}

/** The book of outgoing documents has no drafts, and follows the days of issue and the numbers. */
function asIssued({ consecutive = '' }: Collection, records: Rec[]): Rec[] {
  const key = ({ values }: Rec) => [values.NgayBanHanh, values[consecutive]].join(' ')
  const issued = records.filter(({ values }) => values[consecutive] !== null)
  return issued.toSorted((a, b) => key(a).localeCompare(key(b), 'vi', { numeric: true }))
}

/**
 * Prints every row that the list's conditions find, oldest first as a book has them. `scope` says on the sheet what
 * those conditions are. `printing` has to be drawn.
 */
export function usePrintRegister({ schema, collection }: CollectionProps, state: ListState, scope?: string) {
  const { t } = useWords(listTexts, todayTexts)
  const api = useApi()
  const sort = { field: (state.sort ?? collection.sort).field, desc: false }
  const search = { ...toSearch(collection, { ...state, cursors: [], sort }), limit: 200 }
  const { data, error, isPending, mutate, reset } = useMutation({
    mutationFn: async (restricted: boolean) => {
      const page = await readAll(api, collection.id, search)
      if (page === null) return null
      return {
        ...page,
        restricted,
        items: collection.frozen === undefined ? page.items : asIssued(collection, page.items),
      }
    },
  })
  // A sheet with only a part of the register says so.
  const tab = tabOf(collection, state)
  const part = [tab !== 'all' && t(`list.tab.${tab}`), scope ?? (isNarrowed(state) && t('list.filtered'))]
  const below = data && [
    ...part.filter(Boolean),
    t('list.total', { total: data.items.length }),
    t('remind.asOf', { at: showMoment(data.as_of_ms) }),
  ]
  const printing = (
    <>
      {isPending && <span role="status">{t('app.reading')}</span>}
      {data === null && <span role="alert">{t('views.tooLong', { most: mostRows })}</span>}
      {error !== null && <ProblemNote error={error} />}
      {data && (
        <PrintOnce onPrinted={reset}>
          <Register
            schema={schema}
            collection={collection}
            records={data.items}
            restricted={data.restricted}
            below={below?.join(' · ') ?? ''}
          />
        </PrintOnce>
      )}
    </>
  )
  return { print: (restricted = false) => mutate(restricted), printing }
}
