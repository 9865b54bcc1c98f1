// Exports a list whose rows are gathered only when they are asked for.
import { useApi } from '../../base/api/queries'
import type { Table } from '../../base/api/sheets'
import { useWords } from '../../base/i18n'
import { ExportMenu, type Offer } from '../../base/ui/ExportMenu'

type Listed = Table & { cut?: boolean }

/** The title goes into the audit log, so it must not name a citizen. */
export function ExportTable({ title, table }: { title: string; table: () => Listed | Promise<Listed> }) {
  const { t } = useWords()
  const api = useApi()
  const make: Offer['make'] = async (format, watch) => {
    const { columns, rows, cut = false } = await table()
    return { ...(await api.exportTable({ columns, rows, title: title.slice(0, 100), format }, watch)), cut }
  }
  return <ExportMenu title={title} offers={[{ name: t('sheets.thisList'), make }]} />
}
