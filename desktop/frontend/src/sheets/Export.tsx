// The buttons by which a list goes out to Excel, and comes in from there.
import { Button } from '@mantine/core'
import { useApi, useReadOnly } from '../api/queries'
import type { Table } from '../api/sheets'
import type { Collection, Search } from '../api/types'
import { navigate, paths } from '../app/router'
import { useWords } from '../i18n'
import { ExportMenu, type Offer } from '../ui/ExportMenu'
import css from './sheets.module.css'

type ListProps = { collection: Collection; search: Search; printed: boolean }

/** For a register: all pages of what the search finds. */
export function ListFiles({ collection, search, printed }: ListProps) {
  const { t, label, language } = useWords()
  const api = useApi()
  const readOnly = useReadOnly(collection)
  const columns = printed
    ? (collection.printed?.columns.map(({ field }) => field) ?? collection.columns)
    : collection.columns
  const offer = (name: string, fields: string[]): Offer => ({
    name,
    make: (format, watch) =>
      api.exportList(collection.id, { search, columns: fields, format, english: language === 'en' }, watch),
  })
  return (
    <span className={`${css.buttons} ${css.atEnd}`}>
      {!readOnly && collection.single !== true && (
        <Button variant="default" onClick={() => navigate(paths.import(collection.id))}>
          {t('sheets.import')}
        </Button>
      )}
      <ExportMenu
        title={label(collection.label)}
        offers={[offer(t('sheets.shown'), columns), offer(t('sheets.all'), [])]}
      />
    </span>
  )
}

type Listed = Table & { cut?: boolean }

/** For any other list. The title goes into the log of administration, so it must not name a citizen. */
export function ExportTable({ title, table }: { title: string; table: () => Listed | Promise<Listed> }) {
  const { t } = useWords()
  const api = useApi()
  const make: Offer['make'] = async (format, watch) => {
    const { columns, rows, cut = false } = await table()
    return { ...(await api.exportTable({ columns, rows, title: title.slice(0, 100), format }, watch)), cut }
  }
  return <ExportMenu title={title} offers={[{ name: t('sheets.thisList'), make }]} />
}
