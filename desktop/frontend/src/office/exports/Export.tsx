// Exports a list whose rows are gathered only when they are asked for.
import { useApi } from '../../base/api/queries'
import type { Table } from '../../base/api/sheets'
import { useWords } from '../../base/i18n'
import { ExportMenu, type Offer } from '../../base/ui/ExportMenu'
import type { Gathered } from './gather'

type Props<Item> = {
  /** It goes into the audit log, so it must not name a citizen. */
  title: string
  read: () => Gathered<Item> | Promise<Gathered<Item>>
  table: (items: Item[]) => Table
  hasRestricted: boolean | undefined
  quiet?: boolean
}

export function ExportTable<Item extends { secret?: boolean }>({ title, read, table, ...menu }: Props<Item>) {
  const { t } = useWords()
  const api = useApi()
  const make: Offer['make'] = async (format, watch, restricted) => {
    const { items, cut } = await read()
    const kept = items.filter(({ secret }) => restricted || secret !== true)
    const { result, file } = await api.exportTable({ ...table(kept), title: title.slice(0, 100), format }, watch)
    return { result: { ...result, secret: items.length - kept.length }, file, cut }
  }
  return <ExportMenu title={title} offers={[{ name: t('sheets.thisList'), make }]} {...menu} />
}
