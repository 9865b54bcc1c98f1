// A register in the columns that the office prints. The node makes its rows and cells.
import { keepPreviousData, useMutation, useQuery } from '@tanstack/react-query'
import { readsRegisters } from '../../base/api/changes'
import { useApi } from '../../base/api/queries'
import type { Printout } from '../../base/api/sheets'
import type { Collection, CollectionProps, Search } from '../../base/api/types'
import { Link, paths } from '../../base/ui/router'
import { showMoment } from '../../base/format/time'
import { useWords } from '../../base/i18n'
import { procedureText } from '../../base/i18n/procedures'
import { findField } from '../../base/schema/fields'
import { isNarrowed, tabOf, toSearch, type ListState } from '../../base/schema/search'
import { Loaded } from '../../base/ui/Page'
import { PrintOnce, Sheet } from '../../base/ui/Paper'
import { ProblemNote } from '../../base/ui/ProblemNote'
import { todayTexts } from '../../office/dossiers/reception/today/texts'
import { listTexts } from './texts'

function Register({ collection, printout, below }: { collection: Collection; printout: Printout; below: string }) {
  const fields = printout.columns.map(({ field }) => findField(collection, field))
  const linked = fields.findIndex((field) => field !== undefined)
  return (
    <Sheet title={printout.title} below={below}>
      <table>
        <thead>
          <tr>
            {printout.columns.map(({ heading }, i) => (
              <th key={i}>{heading}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {printout.rows.map(({ id, cells }) => (
            <tr key={id}>
              {cells.map((text, i) => (
                <td key={i} data-type={fields[i]?.name === collection.code ? 'number' : fields[i]?.type}>
                  {i === linked ? (
                    <Link to={paths.record(collection.id, id)} data-row={id}>
                      {text || '–'}
                    </Link>
                  ) : fields[i]?.label_of ? (
                    procedureText(text)
                  ) : (
                    text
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

type ViewProps = { collection: Collection; search: Search; skipped: number }

/** One page of a list, as it would be printed. */
export function RegisterView({ collection, search, skipped }: ViewProps) {
  const { t, language } = useWords(listTexts)
  const api = useApi()
  const request = { search, skipped, english: language === 'en' }
  const query = useQuery({
    queryKey: ['records', collection.id, 'printed', request],
    queryFn: () => api.printedList(collection.id, request),
    ...readsRegisters(({ id }) => id === collection.id),
    placeholderData: keepPreviousData,
  })
  return (
    <Loaded query={query}>
      {(printout) => (
        <Register
          collection={collection}
          printout={printout}
          below={printout.drafts ? t('outgoing.notInBook', { n: printout.drafts }) : ''}
        />
      )}
    </Loaded>
  )
}

/** Every row that the list's conditions find, oldest first as a book has them. */
export const bookSearch = (collection: Collection, state: ListState) =>
  toSearch(collection, { ...state, cursors: [], tab: tabOf(collection, state), view: 'register' })

/** Prints a whole list. `scope` says on the sheet what its conditions are. `printing` has to be drawn. */
export function usePrintRegister({ collection }: CollectionProps, state: ListState, scope?: string) {
  const { t, language } = useWords(listTexts, todayTexts)
  const api = useApi()
  const request = { search: bookSearch(collection, state), whole: true, english: language === 'en' }
  const { data, error, isPending, mutate, reset } = useMutation({
    mutationFn: (restricted: boolean) => api.printedList(collection.id, { ...request, restricted }),
  })
  // A sheet with only a part of the register says so.
  const tab = tabOf(collection, state)
  const part = [tab !== 'all' && t(`list.tab.${tab}`), scope ?? (isNarrowed(state) && t('list.filtered'))]
  const below = data && [
    ...part.filter(Boolean),
    t('list.total', { total: data.rows.length }),
    t('remind.asOf', { at: showMoment(data.as_of_ms) }),
  ]
  const printing = (
    <>
      {isPending && <span role="status">{t('app.reading')}</span>}
      {error !== null && <ProblemNote error={error} />}
      {data && (
        <PrintOnce onPrinted={reset}>
          <Register collection={collection} printout={data} below={below?.join(' · ') ?? ''} />
        </PrintOnce>
      )}
    </>
  )
  return { print: (restricted = false) => mutate(restricted), printing }
}
